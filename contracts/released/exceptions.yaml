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

- step: "`custom` can have objects, once your organization stores them."
  contract:
    - GET /v1/changes response-property-list-of-types-widened
    - GET /v1/exports response-property-list-of-types-widened
    - GET /v1/objects/{objectId} response-property-list-of-types-widened
    - GET /v1/plans response-property-list-of-types-widened
    - GET /v1/plans/{objectId} response-property-list-of-types-widened
    - GET /v1/plans/{objectId}/revisions/{revision} response-property-list-of-types-widened
    - GET /v1/plans/{objectId}/revisions/{revision}/base response-property-list-of-types-widened
    - PATCH /v1/plans/{objectId} response-property-list-of-types-widened
    - POST /v1/plans response-property-list-of-types-widened
    - POST /v1/plans/{objectId}/revisions/{revision}/undo response-property-list-of-types-widened
    - PUT /v1/plans/{objectId} response-property-list-of-types-widened

- step: Remove `allRelations` from your searches.
  contract:
    - POST /v1/search request-property-removed
  declarations:
    - ^model_search_request\.go:.*AllRelations
    - /SearchRequest\.java:.*([aA]llRelations|ALL_RELATIONS)
  answers:
    - request: ^POST /v1/search$
      sent: '"allRelations"'
      at: ^/status$
      after: ^422$
