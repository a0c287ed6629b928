"""
Syncs Planbase with the plans in a set of files, for example every night.

PATH is a file with one JSON plan per line, or a folder of such files (*.ndjson). Plans that are no longer there
are deleted. Plans that someone else changed last are kept and listed. The exit code is 1 if anything still differs.
A plan is identified by its _org and its objectId, so an operator can sync several organizations at once.

You can stop and restart the program at any time, even while another copy is running. It remembers nothing, compares
everything again, and only replaces or deletes the revision that it has compared.
"""
import argparse, json, os, sys, time
from base64 import b64encode, urlsafe_b64decode
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPException
from itertools import count
from pathlib import Path
from urllib.error import HTTPError
from urllib.parse import quote
from urllib.request import Request, urlopen

parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
parser.add_argument("path", type=Path, metavar="PATH")
parser.add_argument("--overwrite", action="store_true", help="also replace and delete plans that someone else changed last")
parser.add_argument("--max-delete", type=int, default=10, help="the most plans to delete, in case PATH is incomplete (default: 10)")
options = parser.parse_args()
names = ("URL", "TOKEN_URL", "TOKEN_REQUEST", "CLIENT_ID", "CLIENT_SECRET")  # docs/store/api.md explains them.
url, token_url, token_request, client_id, client_secret = (os.environ["PLANBASE_" + name] for name in names)
access, deletions = {"until": 0}, count(1)


def get_token():
    """Returns an access token that is valid for another minute."""
    if access["until"] < time.time() + 60:
        basic = {"Authorization": "Basic " + b64encode(f"{client_id}:{client_secret}".encode()).decode()}
        with urlopen(Request(token_url, token_request.encode(), basic), timeout=60) as response:
            answer = json.load(response)
        claims = json.loads(urlsafe_b64decode(answer["access_token"].split(".")[1] + "=="))
        access.update(token=answer["access_token"], until=time.time() + answer["expires_in"], subject=claims["sub"])
    return access["token"]


def call(method, path, body=None, headers={}):
    """Returns the status and the body of the response. Repeats the request if it gets none, or may succeed later."""
    for pause in (0.5, 1, 2, 4, 8, 15, 30, 60, 60, 60):
        try:
            common = {"Authorization": f"Bearer {get_token()}", "Content-Type": "application/json"}
            with urlopen(Request(url + path, body, common | headers, method=method), timeout=60) as response:
                return response.status, response.read()
        except HTTPError as error:
            if error.code not in (408, 429) and error.code < 500:
                return error.code, error.read()
            problem, pause = error, max(pause, int(error.headers.get("Retry-After", 0)))
        except (OSError, HTTPException) as error:  # The connection was lost.
            problem = error
        # One write, so that the lines of several threads stay apart.
        sys.stderr.write(f"{method} {path}: {problem}. Trying again in {pause} s.\n")
        time.sleep(pause)
    sys.exit("Planbase is unavailable. Run the program again later.")


def read_export():
    """Returns the lines of an export. Only its last mark shows that it did not break off."""
    for _ in range(10):
        status, export = call("GET", "/v1/exports?hasRevisions=true&hasMarks=true")
        if status != 200:
            sys.exit(export.decode())
        lines = [json.loads(line) for line in export.split(b"\n")[:-1]]
        if lines and lines[-1].get("complete"):
            return lines
    sys.exit("The export keeps breaking off. Run the program again later.")


def to_key(plan):
    """An ID is unique only within its organization."""
    if "_org" not in plan:
        sys.exit(f"{plan.get('objectId')} has no _org. This program compares whole plans, as an export has them.")
    return plan["_org"], plan["objectId"]


def compare():
    """Returns the key, stored revision and new content of each plan that differs; None for what does not exist."""
    stored = {to_key(line["plan"]): line for line in read_export() if "plan" in line}
    # The files are read after the export, so that no copy of this program replaces newer plans by older ones.
    files = sorted(options.path.glob("*.ndjson")) if options.path.is_dir() else [options.path]
    lines = [line for file in files for line in file.open(encoding="utf-8") if line.strip()]
    plans = {to_key(plan): plan for plan in map(json.loads, lines)}
    states = [(key, stored.get(key, {}), plans.get(key)) for key in stored | plans]
    return [(key, old.get("revision"), new) for key, old, new in states if old.get("plan") != new]


def write(difference):
    """Creates, replaces or deletes a plan. Returns None, or the reason why that is impossible."""
    (org, plan_id), revision, plan = difference
    path = f"/v1/plans/{quote(plan_id, safe='')}"
    if revision and not options.overwrite:
        author = json.loads(call("GET", f"{path}/revisions/{revision}")[1]).get("actor")
        if author != access["subject"]:
            return f"kept, because {author} changed it last"
    if plan is None and next(deletions) > options.max_delete:
        return "kept, because too many plans would be deleted; see --max-delete"
    # The entity tag of a revision is its number in quotes.
    condition = {"If-Match": f'"{revision}"'} if revision else {"If-None-Match": "*"}
    body = plan and json.dumps(plan).encode()
    headers = {**condition, "Organization": quote(org, safe=""), "Prefer": "return=minimal"}
    status, answer = call("PUT" if plan else "DELETE", path, body, headers)
    # With 404 and 412, somebody was faster, perhaps this request itself before its connection was lost.
    return None if status in (204, 404, 412) else answer.decode()


for _ in range(10):  # Until there is nothing left that can be written: usually the second time.
    differences = compare()
    with ThreadPoolExecutor(8) as pool:
        problems = list(pool.map(write, differences))
    if None not in problems:
        break
for ((org, plan_id), *_), problem in zip(differences, problems):
    print(f"{plan_id}: {problem or 'keeps changing'} ({org})")
sys.exit(1 if differences else 0)
