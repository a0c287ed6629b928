#!/bin/sh
# Part of `npm run pacts`: writes the pact for a quote.
set -eu
export PACT_DO_NOT_TRACK=true PACT_FOLDER=quotes/test/pacts/written
rm -f "$PACT_FOLDER"/*.json
bun test --path-ignore-patterns=none ./quotes/test/pacts/consumers/member-portal.pact.ts
