import { choice, integer, integers } from './fields.ts';
import { setting } from './setting.ts';

/** Stream, relay and messages. */
export const messageSettings = {
  streamBytes: setting(
    'STREAM_BYTES',
    integer(65_536, 1_099_511_627_776),
    1_073_741_824,
    'approximate maximum size of the change stream in Redis; when it is full, writes are answered 503. Must be the same for all processes',
  ),
  streamKeepMs: setting(
    'STREAM_KEEP_MS',
    integer(0, 604_800_000),
    3_600_000,
    'how long a processed change stays in the stream for clients of the feed, unless the stream needs the room',
  ),
  takeOverAfterMs: setting(
    'TAKE_OVER_AFTER_MS',
    integer(1_000, 600_000),
    10_000,
    'time after which another relay takes over changes that a relay has read but not published',
  ),
  leaseMs: setting(
    'LEASE_MS',
    integer(1_000, 600_000),
    10_000,
    'duration of leases: after a crash, tasks that only one process may do stop for at most this time, and so do the revisions that a history consumer has claimed',
  ),
  sweepEveryMs: setting(
    'SWEEP_EVERY_MS',
    integer(10, 5_000),
    5_000,
    'interval of the sweeper, and maximum time after which an idle search consumer looks for requested writes. Also the interval, of at least 2 s, at which processes check for missing indices, requested rebuilds and a changed store id',
  ),
  sweepAfterMs: setting(
    'SWEEP_AFTER_MS',
    integer(10, 3_600_000),
    8_000,
    'time after which search consumers write pending plans that no message has brought to them',
  ),
  forgetAfterMs: setting(
    'FORGET_AFTER_MS',
    integer(1_000, 86_400_000),
    900_000,
    'how long removed objects and deleted plans are remembered, so that a late write cannot restore them in the index',
  ),
  prefetch: setting(
    'PREFETCH',
    integer(1, 10_000),
    200,
    'unacknowledged messages of each lane that a consumer may hold; 200 take about 20 MB. Lower values distribute a short backlog more evenly among consumers',
  ),
  brokerHeartbeatS: setting(
    'BROKER_HEARTBEAT_S',
    integer(1, 600),
    5,
    'heartbeat interval; the broker requeues the messages of a process that misses two',
  ),
  retryDelaysMs: setting(
    'RETRY_DELAYS_MS',
    integers(10, 3_600_000),
    '1000,10000,60000',
    'delays before the retries of a message whose content was rejected; after the last retry it becomes a dead letter',
  ),
  topologyCheckMs: setting(
    'TOPOLOGY_CHECK_MS',
    integer(100, 3_600_000),
    30_000,
    'interval of routine checks whether the exchange, queues and bindings exist',
  ),
  deadLetterEveryMs: setting(
    'DEAD_LETTER_EVERY_MS',
    integer(10, 5_000),
    5_000,
    'interval at which dead letters are moved from their queues to Redis',
  ),
  deadLetters: setting(
    'DEAD_LETTERS',
    integer(1, 1_000_000),
    10_000,
    'maximum dead letters in Redis; further ones stay in their queues',
  ),
  deadLetterBytes: setting(
    'DEAD_LETTER_BYTES',
    integer(1_024, 17_179_869_184),
    67_108_864,
    'maximum size of the dead letters in Redis',
  ),
};

/** The search index. */
export const indexSettings = {
  batchPlans: setting(
    'BATCH_PLANS',
    integer(1, 5_000),
    250,
    'maximum plans in one bulk request; 250 gave the highest throughput',
  ),
  batchBytes: setting(
    'BATCH_BYTES',
    integer(1_024, 67_108_864),
    8_388_608,
    'maximum size of their bodies; 1 MiB at most in the bulk lane',
  ),
  batchLingerMs: setting(
    'BATCH_LINGER_MS',
    integer(0, 10_000),
    20,
    'how long a batch of more than one plan waits for more messages',
  ),
  refreshMs: setting(
    'REFRESH_MS',
    integer(0, 60_000),
    1_000,
    'interval between refreshes of the index by one lane of a consumer: less often during a backlog, more often if there is little to do',
  ),
  idleRefreshMs: setting(
    'IDLE_REFRESH_MS',
    integer(0, 5_000),
    0,
    'how long search consumers may collect changes while nobody searches through the API. It saves CPU, but whoever queries Elasticsearch directly, as Kibana does, sees writes that much later',
  ),
  indexShards: setting(
    'INDEX_SHARDS',
    integer(1, 1_024),
    1,
    'shards of new search indices; the command `rebuild` applies a change. One takes the least CPU; more distribute an index of many gigabytes over nodes and cores',
  ),
  antiEntropyMs: setting(
    'ANTI_ENTROPY_MS',
    integer(100, 3_600_000),
    60_000,
    'interval of anti-entropy, which finds and repairs external changes to the search index',
  ),
  outdatedIndex: setting(
    'OUTDATED_INDEX',
    choice('wait', 'rebuild'),
    'wait',
    'what search consumers do if the mapping of the search index belongs to another version: `wait` for the command `rebuild`, or `rebuild` it at once. With `rebuild`, processes of different versions must not run at the same time for long: each would replace the index of the other',
  ),
};
