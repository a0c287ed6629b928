"""Creates the sample plan with a generated client, and prints how many hits each of its queries has."""

import json
import os
import sys

from planbase_client import AuthenticatedClient
from planbase_client.api.plans import create_plan
from planbase_client.api.search import search_plans
from planbase_client.models import PlanInput, SearchRequest

sample = json.loads(sys.argv[1])
counts = []
with AuthenticatedClient(os.environ["PLANBASE_URL"], os.environ["PLANBASE_TOKEN"]) as client:
    created = create_plan.sync_detailed(client=client, body=PlanInput.from_dict(sample["plan"]))
    for query in sample["queries"]:
        request = SearchRequest.from_dict(query["body"])
        if request.to_dict()["query"] != query["body"]["query"]:
            raise SystemExit(f"The client has changed the query: {query['title']}")
        found = search_plans.sync(client=client, body=request, change_token=created.headers["Change-Token"])
        counts.append(len(found.hits))
print(json.dumps(counts))
