# Everything in which this version breaks with the last release. The tests fail for a break that is not listed here, and
# for an exception that is no longer needed. An addition, such as a new property in an answer, needs none. Recording a
# release empties the list.
#
# An entry has one of these reasons:
#
#   step:          The bold opening words of the step in the changelog's "Unreleased" section.
#   neverShown:    Why no program that follows the manual breaks: the manual never showed this as a way to do something.
#
# It also has one or more of these lists. A failing test prints what to put there.
#
#   names:         Commands, flags, settings, and metrics that are gone, such as `import --wait` or `API_PORT`.
#   contract:      Breaking changes of openapi.yaml, as `METHOD PATH RULE`, where RULE is oasdiff's.
#   declarations:  Regular expressions for what a generated client in Go or Java no longer declares.
#   answers:       Differences between the answers to one request. Each property is a regular expression. `request` and
#                  `at` are required, and `sent`, `before`, and `after` narrow the exception.
#   examples:      The edit with which a user follows the step, in a page of the last release's manual. It replaces every
#                  occurrence of a text in the code or in the shown output, where `…` stands for any text. The edited
#                  example must work, and the original must not.
#
# For example:
#
#   - step: The flag `--wait` is now `--until-searchable`.
#     names:
#       - import --wait
#     examples:
#       - page: docs/store/search.md
#         replace: --replace --wait
#         with: --replace --until-searchable
#
#   - step: A search for an unknown field gets 422.
#     answers:
#       - request: ^POST /v1/search$
#         sent: '"planNam"'
#         at: ^/status$
#         after: ^422$

- step: Metrics have only their present names.
  names:
    - planbase_consumer_batch_messages
    - planbase_consumer_inbox_messages
    - planbase_consumer_messages_total
    - planbase_consumer_refused_total
    - planbase_consumer_show_duration_seconds
    - planbase_filled_total
    - planbase_http_breaches_total
    - planbase_http_requests_in_hand

- neverShown: The manual said that the setting has no effect, and that the metric is always 0.
  names:
    - BURST_BYTES_PER_S
    - planbase_dead_letters_redriving

- neverShown: No page of the manual had these flags.
  names:
    - test --browser
    - test --everything

- step: Correct any highlight option that gets a warning at `/v1/elastic`.
  answers:
    - request: ^POST /v1/elastic/plans/_search$
      sent: '"pre_tags"'
      at: ^/status$
      before: ^200$
      after: ^400$

- neverShown: The contract said that the property `cell` of a message is never set.
  declarations:
    - '^model_announcement\.go: .*Cell'
    - '/Announcement\.java: .*(CELL|[cC]ell)'

- step: '`POST /v1/search` finds benefits, and `match` ignores case.'
  answers:
    - request: ^POST /v1/search$
      sent: '^\{"size":0,"query":\{"(has_parent|match)":(?!.*allRelations)'
      at: ^/body/total/value$
    - request: ^POST /v1/search$
      at: ^/headers/omitted-relations$

- step: A misplaced part of a search gets 422.
  answers:
    - request: ^POST /v1/search$
      at: ^/status$
      before: ^200$
      after: ^422$

- step: A plan with `benefits` may have no `planCostShares.copay`.
  contract:
    - GET /v1/changes response-property-became-optional
    - GET /v1/exports response-property-became-optional
    - GET /v1/objects/{objectId} response-property-became-optional
    - GET /v1/plans response-property-became-optional
    - POST /v1/plans response-property-became-optional
    - GET /v1/plans/{objectId} response-property-became-optional
    - PATCH /v1/plans/{objectId} response-property-became-optional
    - PUT /v1/plans/{objectId} response-property-became-optional
    - GET /v1/plans/{objectId}/revisions/{revision} response-property-became-optional
    - GET /v1/plans/{objectId}/revisions/{revision}/base response-property-became-optional
    - POST /v1/plans/{objectId}/revisions/{revision}/undo response-property-became-optional
  declarations:
    - '^model_member_cost_share\.go: .*[Cc]opay float64'
    - '^model_plan_merge_patch_plan_cost_shares\.go: Copay '
    - '/MemberCostShare\.java: .*Nonnull Double copay'
  examples:
    - page: docs/store/import.md
      replace: $\(.planCostShares.copay)
      with: $\(.planCostShares.copay // ([.benefits[].copay] | max))

- step: Remove `REQUIRE_ORG_PREFIX` from your settings.
  names:
    - REQUIRE_ORG_PREFIX

- step: In a regenerated client, convert a plan before you write it back.
  contract:
    # A line is now a PlanInput, which accepts every Plan.
    - POST /v1/imports request-body-any-of-removed
  declarations:
    - '^api_plans\.go: func \(r Api(Create|Replace)PlanRequest\) Plan\('
    - '/PlansApi\.java: .* (create|replace)Plan\(.*Plan plan\)'
    - '^model_transaction_write\.go: .*\bPlan\b'
    - '/TransactionWrite\.java: .*\bPlan\b'
    - '^model_import_plans_request\.go: Plan(AtRevision)? '
    - '/ImportPlansRequest\.java: .* getPlan(AtRevision)?\('
    - '^model_partial_plan_\w+_inner\.go: .*[Oo]bjectId string'
    - '/PartialPlan\w+Inner\.java: .*Nonnull String objectId'

- step: Leave out `--keep-edits` and `--all-variants`.
  names:
    - import --all-variants
    - import --keep-edits

- step: Give the default year with every import.
  examples:
    - page: docs/store/import.md
      replace: --corrections my-columns.json --replace
      with: --corrections my-columns.json --default planYear=2027 --replace
    - page: docs/store/import.md
      replace: 2 plans have no year.
      with: 2 plans have no year. A default year is not saved, so give it with each import.

- step: '`import --replace` keeps edits.'
  examples:
    # The page before each of these edits one of the plans.
    - page: docs/store/changes.md
      replace: two-plans.json --replace --wait
      with: two-plans.json --replace --overwrite --wait
    - page: docs/store/api.md
      replace: two-plans.json --replace --wait
      with: two-plans.json --replace --overwrite --wait

- step: The sample plan and its queries are in `examples/`.
  examples:
    - page: docs/store/eight-queries.md
      replace: test/fixtures/seed-queries.json
      with: examples/seed-queries.json
