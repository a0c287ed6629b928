import { type Bounds, minimal } from './bounds.ts';

const hostile = { hostileQueue: true, crashes: true } as const;

/** What happens in each scenario, and the bounds that are not minimal. All can be explored completely. */
const table: Readonly<Record<string, readonly [about: string, bounds: Partial<Bounds>]>> = {
  'no fault': [
    'one plan is edited while two consumers write it; nothing fails',
    { commits: 3, consumers: 2 },
  ],
  visibility: [
    'one plan; searches see writes only after a refresh',
    { ...hostile, consumers: 2, refreshes: true },
  ],
  'forgotten deletes': [
    'one plan; Elasticsearch forgets deletes at any moment',
    { ...hostile, commits: 3, consumers: 2, forgetsDeletes: true },
  ],
  'forgotten by both': [
    'one plan; the sweeper forgets removals, too; no process dies',
    { commits: 3, consumers: 2, forgetsDeletes: true, sweepForgets: true, hostileQueue: true },
  ],
  'anti-entropy': [
    'one plan; processes die, messages are lost, deletes are forgotten, and anti-entropy repairs the index',
    { ...hostile, consumers: 2, forgetsDeletes: true, sweepForgets: true, antiEntropy: true },
  ],
  'move on one shard': [
    'a child moves between two plans on one shard, where it is one document',
    { plans: 2, commits: 3, consumers: 2, sweepForgets: true },
  ],
  'move on one shard, forgotten': [
    'the same, and Elasticsearch forgets deletes',
    { plans: 2, commits: 3, consumers: 2, forgetsDeletes: true },
  ],
  'move over two shards': [
    'a child moves between two plans on two shards, where it is two documents',
    { plans: 2, shards: 2, commits: 3, consumers: 2, forgetsDeletes: true },
  ],
  'four commits': ['a child moves to another plan and back; one consumer', { plans: 2, commits: 4 }],
  'shared ID on one shard': [
    "a deleted plan's own document passes to another organization, and the plan comes back with another one",
    { plans: 2, sharesId: true, commits: 4, consumers: 2, forgetsDeletes: true },
  ],
  'shared ID over two shards': [
    'the same on two shards, where both plans can have a document with the bare key for a while',
    { plans: 2, shards: 2, sharesId: true, commits: 4, consumers: 2, forgetsDeletes: true },
  ],
  'shared ID, swept and repaired': [
    'the same on one shard with one consumer, while the sweeper forgets deleted plans, and a repair looks for strays',
    { plans: 2, sharesId: true, commits: 5, sweepForgets: true, needlessRepairs: 1 },
  ],
  'two children': [
    'one plan with two children',
    { ...hostile, children: 2, consumers: 2, forgetsDeletes: true },
  ],
  'batch of two': [
    'two plans in one batch, each at its own stage, and a child that moves between them',
    { plans: 2, commits: 3, consumers: 2, batch: 2, forgetsDeletes: true },
  ],
  'batch in parts': [
    'the bulk of one plan of a batch fails or arrives late, while the other plan is marked and acknowledged',
    { plans: 2, consumers: 2, batch: 2, crashes: true, bulkFails: true, refreshes: true },
  ],
  'message of two': [
    'two plans in one message, which is acknowledged or redelivered as a whole, or given up',
    {
      plans: 2,
      children: 0,
      commits: 3,
      consumers: 2,
      jointMessages: 1,
      forgetsDeletes: true,
      crashes: true,
    },
  ],
  'message of two, refused content': [
    'the index rejects one plan of a message and accepts the other',
    { plans: 2, children: 0, batch: 2, jointMessages: 1, crashes: true, refusals: 1 },
  ],
  'bulks that fail': [
    'one plan; bulks are applied but their responses are lost, and Elasticsearch forgets deletes',
    { commits: 3, consumers: 2, forgetsDeletes: true, hostileQueue: true, bulkFails: true },
  ],
  'bulk document by document': [
    'the documents of a bulk are applied one by one, in any order, or only in part',
    {
      ...hostile,
      consumers: 2,
      forgetsDeletes: true,
      bulkFails: true,
      bulkByDocument: true,
      refreshes: true,
    },
  ],
  'needless repairs': [
    'two plans; repairs are requested without a reason',
    { plans: 2, consumers: 2, needlessRepairs: 2 },
  ],
  'refused content': [
    'the index rejects a commit until its mapping is repaired',
    { ...hostile, commits: 3, consumers: 2, refusals: 1 },
  ],
  'refused content, forgotten deletes': [
    'the index rejects a part of a late bulk, and Elasticsearch forgets deletes',
    { consumers: 2, forgetsDeletes: true, crashes: true, refusals: 1 },
  ],
  'batch of two, refused content': [
    'the index rejects one plan of a batch and accepts the other',
    { ...hostile, plans: 2, consumers: 2, batch: 2, refusals: 1 },
  ],
  rewind: [
    'Redis loses its last writes',
    { ...hostile, commits: 3, forgetsDeletes: true, antiEntropy: true, rewinds: true },
  ],
  failover: [
    'a replica takes over from Redis, which has not sent it the last writes',
    { ...hostile, commits: 3, failovers: 1 },
  ],
  'failover, history': [
    'the same for the history and the trimming of the stream',
    { consumers: 0, crashes: true, historyConsumers: 1, failovers: 1 },
  ],
  tampering: [
    'one plan; somebody changes or removes a document in the index',
    { ...hostile, consumers: 2, antiEntropy: true, tampers: 1 },
  ],
  rebuild: ['a rebuild while plans are written', { ...hostile, consumers: 2, rebuilds: 1 }],
  'endless edits': [
    'a plan is edited during each of its writes, also during a repair and a rebuild',
    { commits: 3, rebuilds: 1, needlessRepairs: 1, endlessEdits: true },
  ],
  'endless edits, refused by the next': [
    'a plan that the new index has rejected is corrected, and then edited during each of its writes',
    { commits: 3, rebuilds: 1, nextRefusals: 1, endlessEdits: true },
  ],
  'rebuild of two plans': ['a rebuild while a child moves', { plans: 2, consumers: 2, rebuilds: 1 }],
  'rebuild, refused content': [
    'a rebuild with a plan that the index rejects',
    { ...hostile, rebuilds: 1, refusals: 1 },
  ],
  'rebuild, refused again': [
    'a rebuild with a plan that was rejected before, and is written again',
    { commits: 3, rebuilds: 1, refusals: 1 },
  ],
  'rebuild, refused by the next': [
    'a rebuild with a plan that only the new index rejects',
    { ...hostile, rebuilds: 1, nextRefusals: 1 },
  ],
  'rebuild, refused after a late write': [
    'the new index rejects a plan while another consumer still writes an earlier revision',
    { consumers: 2, rebuilds: 1, nextRefusals: 1 },
  ],
  'abandoned rebuild': [
    'a rebuild may be abandoned at any moment, and another one follows',
    { ...hostile, rebuilds: 2, abandons: true },
  ],
  'abandoned rebuild, forgotten deletes': [
    'the same with one rebuild, and Elasticsearch forgets deletes',
    { consumers: 2, crashes: true, forgetsDeletes: true, rebuilds: 1, abandons: true },
  ],
  'live index removed': [
    'somebody removes the live index while a child moves',
    { plans: 2, consumers: 2, wipes: 1 },
  ],
  'live index removed in a rebuild': [
    'the same during a rebuild, which may be abandoned',
    { ...hostile, rebuilds: 1, abandons: true, wipes: 1 },
  ],
  'Redis comes back empty': [
    'Redis loses everything while plans are written, and the index reconciler starts a new live generation',
    { ...hostile, commits: 3, consumers: 2, empties: 1 },
  ],
  'rebuild, rewind': [
    'Redis loses the beginning or the end of a rebuild',
    { commits: 1, forgetsDeletes: true, antiEntropy: true, rebuilds: 1, rewinds: true },
  ],
  history: [
    'the history and the trimming of the stream, with rejected revisions',
    { consumers: 0, crashes: true, historyConsumers: 2, historyRefusals: 1 },
  ],
  'history, no crashes': [
    'the same, but no consumer dies',
    { consumers: 0, historyConsumers: 2, historyRefusals: 1 },
  ],
  'history removed': [
    'somebody removes the index of the history, even while it is being created again',
    { commits: 1, consumers: 0, crashes: true, historyConsumers: 2, historyRefusals: 1, historyWipes: 2 },
  ],
};

export const scenarios = Object.entries(table).map(([name, [about, bounds]]) => ({
  name,
  about,
  bounds: { ...minimal, ...bounds },
}));
export type Scenario = (typeof scenarios)[number];
