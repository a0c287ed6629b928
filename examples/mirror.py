"""Mirrors all plans in plans.db: reads an export once, then applies new changes each time it runs.

docs/store/api.md explains the settings.
"""
import json, os, sqlite3
from base64 import b64encode
from urllib.error import HTTPError
from urllib.request import Request, urlopen

client = f"{os.environ['PLANBASE_CLIENT_ID']}:{os.environ['PLANBASE_CLIENT_SECRET']}"
form = os.environ["PLANBASE_TOKEN_REQUEST"].encode()
basic = {"Authorization": "Basic " + b64encode(client.encode()).decode()}
token = json.load(urlopen(Request(os.environ["PLANBASE_TOKEN_URL"], form, basic)))["access_token"]

def get(path):
    return urlopen(Request(os.environ["PLANBASE_URL"] + path, headers={"Authorization": f"Bearer {token}"}))

def read_export(response):
    for line in map(json.loads, response):
        if "objectId" in line:
            yield {"_org": line["_org"], "objectId": line["objectId"], "plan": line}
        elif line.get("complete"):
            return
    raise SystemExit("The export broke off. Run the program again.")

copy = sqlite3.connect("plans.db")
# An ID is unique only within its organization, and an operator's token sees all organizations.
copy.execute("create table if not exists plans (id, plan, org, primary key (id, org))")
copy.execute("create table if not exists position (since)")
changes = True
while changes:
    with copy:  # Stores the plans together with the position, or neither.
        since = copy.execute("select since from position").fetchone()
        try:
            response = get("/v1/changes?since=" + since[0]) if since else get("/v1/exports?hasMarks=true")
        except HTTPError as error:
            if error.code != 410:
                raise
            # The position is too old, so start over.
            since, response = None, get("/v1/exports?hasMarks=true")
        if since:
            changes = json.load(response)["items"]
        else:
            copy.execute("delete from plans")
            changes = read_export(response)
        for change in changes:
            key = [change["objectId"], change["_org"]]
            copy.execute("delete from plans where id = ? and org = ?", key)
            if change["plan"]:
                copy.execute("insert into plans (id, org, plan) values (?, ?, ?)", [*key, json.dumps(change["plan"])])
        copy.execute("delete from position")
        copy.execute("insert into position values (?)", [response.headers["Change-Token"]])
