# openapi-python-client knows no NDJSON. A body or an answer of one line is JSON, and that is what it makes of them.
content_type_overrides:
  application/x-ndjson: application/json
  application/vnd.elasticsearch+x-ndjson: application/json
