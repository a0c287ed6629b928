# False positives, each with its reason. The rules are in redocly.yaml.
../openapi.yaml:
  no-unused-components:
    # Messages of the broker, which no operation uses. The generator makes validators for them.
    - '#/components/schemas/Announcement'
    - '#/components/schemas/AnnouncementBatch'
    # A type for clients, which switch over the kinds of errors.
    - '#/components/schemas/ProblemType'
    # For boolean fields of the index. The generator refers to them as soon as there are any.
    - '#/components/schemas/MatchFlag'
    - '#/components/schemas/TermFlag'
