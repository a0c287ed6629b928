asyncapi: 3.1.0
info:
  title: Planbase announcements
  version: 2.1.0
  description: >-
    Messages from the relay to the search consumers, announcing changes to plans. They carry IDs and revisions, but no
    documents. Messages may be lost, duplicated, delayed, or reordered. A plan stays pending in Redis until it is indexed,
    and search consumers also find it there. The names here have the default prefix `planbase` (`NAME_PREFIX`).
    src/store/PROTOCOL.md describes retry queues and dead letters.
defaultContentType: application/json
channels:
  quickChanges: &changes
    address: plan.changed
    title: Changes to most plans
    messages:
      announcement: { $ref: '#/components/messages/announcement' }
      announcementBatch: { $ref: '#/components/messages/announcementBatch' }
    bindings:
      amqp:
        is: routingKey
        exchange: { name: planbase.changes, type: topic, durable: true, autoDelete: false }
        bindingVersion: 0.3.0
  bulkChanges:
    <<: *changes
    address: plan.changed.bulk
    title: Changes to large plans, and from organizations with many pending plans
  search: &queue
    address: planbase.search
    title: Quick changes
    messages:
      announcement: { $ref: '#/components/messages/announcement' }
      announcementBatch: { $ref: '#/components/messages/announcementBatch' }
    bindings:
      amqp:
        is: queue
        queue: { name: planbase.search, durable: true, exclusive: false, autoDelete: false }
        bindingVersion: 0.3.0
  searchBulk:
    <<: *queue
    address: planbase.search.bulk
    title: Bulk changes
    bindings:
      amqp:
        is: queue
        queue: { name: planbase.search.bulk, durable: true, exclusive: false, autoDelete: false }
        bindingVersion: 0.3.0
operations:
  announceQuick:
    action: send
    channel: { $ref: '#/channels/quickChanges' }
    summary: The relay announces changes, up to 100 per message.
  announceBulk:
    action: send
    channel: { $ref: '#/channels/bulkChanges' }
    summary: The relay announces changes to large plans, and from organizations with a backlog.
  project:
    action: receive
    channel: { $ref: '#/channels/search' }
    summary: A search consumer indexes the plans. It acknowledges a message when all its changes are processed.
  projectBulk:
    action: receive
    channel: { $ref: '#/channels/searchBulk' }
    summary: The same for the bulk lane.
components:
  messages:
    announcement:
      name: Announcement
      title: One change
      contentType: application/json
      payload: { $ref: ../src/consumers/generated/announcement.schema.json }
    announcementBatch:
      name: AnnouncementBatch
      title: Several changes
      contentType: application/json
      payload: { $ref: ../src/consumers/generated/announcementBatch.schema.json }
