# Where the released paths of the package are today. `npm run generate` writes `exports` in package.json from this table.
# A move may lead to a path that has moved again.

folders:
  # The paths of 1.0.0
  src/plan: src/insurance/rules
  src/markets: src/insurance/markets
  src/people-files: src/insurance/people-files
  src/places: src/insurance/places
  src/plan-files: src/insurance/plan-files
  src/published: src/insurance/published
  src/quoting: src/insurance/quoting
  src/sheets: src/insurance/sheets
  # The paths up to 1.2.0
  src/insurance: insurance
  src/handlers/insurance: insurance/handlers
  src/web: web
  src/relay: src/consumers/relay
  src/dead-letters: src/consumers/dead-letters
  src/change-sets: src/client/change-sets
  src/files: src/client/files
  src/writes: src/client/writes
  src/json: src/lib/json
  src/terminal: src/lib/terminal

files:
  cli/console/parse.ts: src/lib/kibana-console.ts
  src/handlers/lists/by-cost.ts: insurance/handlers/lists/by-cost.ts
  src/handlers/lists/card-filter.ts: insurance/handlers/lists/card-filter.ts
  src/handlers/operations/create-group-quote.ts: insurance/handlers/create-group-quote.ts
  src/handlers/operations/create-quote.ts: insurance/handlers/create-quote.ts
  src/handlers/operations/drugs.ts: insurance/handlers/drugs.ts
  src/handlers/operations/find-places.ts: insurance/handlers/find-places.ts
  src/handlers/operations/get-findings.ts: insurance/handlers/get-findings.ts
  src/handlers/operations/list-positions.ts: insurance/handlers/list-positions.ts
  src/handlers/patch/rate-values.ts: insurance/handlers/writes/rate-values.ts
  src/handlers/search/hit-size.ts: src/es/cost/hit-size.ts
  src/insurance/plan-files/change-sets/history.ts: src/client/change-sets/history.ts
  src/insurance/plan-files/change-sets/names.ts: src/client/change-sets/names.ts
  src/insurance/plan-files/json/plan-file.ts: src/client/files/plan-file.ts
  src/insurance/plan-files/json/split-json.ts: src/client/files/split-json.ts
  src/insurance/sheets/decode.ts: src/client/files/decode.ts
  src/routes/search-spellings.ts: src/handlers/search/spellings.ts
  src/web/admin/search/workbook.ts: web/admin/search/download.tsx
  src/web/shop/enroll/loss.ts: web/ui/deadline.ts
  docs/api.md: docs/store/api.md
  docs/audit.md: docs/operate/troubleshoot.md
  docs/backup.md: docs/operate/backup.md
  docs/brokers.md: docs/brokers/renew.md
  docs/chaos.md: docs/develop/testing.md
  docs/containers.md: docs/operate/compose.md
  docs/dependencies.md: docs/develop/dependencies.md
  docs/drugs.md: docs/rules/drugs.md
  docs/expected-cost.md: docs/rules/expected-cost.md
  docs/finder.md: docs/site/finder.md
  docs/import-export.md: docs/store/import.md
  docs/kubernetes.md: docs/operate/kubernetes.md
  docs/limits.md: docs/reference/limits.md
  docs/load.md: docs/develop/testing.md
  docs/messages.md: docs/operate/troubleshoot.md
  docs/metrics.md: docs/reference/metrics.md
  docs/model.md: src/store/PROTOCOL.md
  docs/operations.md: docs/operate/troubleshoot.md
  docs/performance.md: docs/develop/performance.md
  docs/plans.md: docs/rules/plans.md
  docs/production.md: docs/operate/systemd.md
  docs/protocol.md: src/store/PROTOCOL.md
  docs/publish.md: docs/site/publish.md
  docs/quotes.md: docs/site/quote-api.md
  docs/search.md: docs/store/search.md
  docs/settings.md: docs/reference/settings.md
  docs/sign-in.md: docs/operate/sign-in.md
  docs/testing.md: docs/develop/testing.md
  docs/tutorial.md: docs/store/tutorial.md
  docs/update.md: docs/site/update.md
  docs/upgrade.md: docs/operate/upgrade.md
