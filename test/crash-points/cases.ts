import { rejectIndexContent } from '../support/indices.ts';
import type { Role } from '../support/role.ts';
import {
  addForeignDocument,
  addOrphanToNext,
  blockUntilPaused,
  blockWrites,
  changeDocument,
  deleteQueue,
  forgetLiveIndex,
  indexNewerVersions,
  moveAliasToCopy,
  type Provocation,
  rejectRevisions,
  removeAlias,
  removeDocument,
  removeHistory,
  removeLiveIndex,
  removeNext,
  requestPlanRepairs,
  requestRebuild,
  sendInvalidMessage,
  sendRequeuedMessage,
  whenIdle,
} from './provocations.ts';
import { source } from './source.ts';

/** A step at which a process is killed or frozen. */
export interface Case extends Provocation {
  readonly step: string;
  readonly role: Role;
  /** The steps of a flow are tested in order. Each process continues from the state of the previous one. */
  readonly flow: string;
}

/** The flow in which the alias belongs to a generation that Redis does not know. */
const adoption = 'an alias on another generation';
const externalWrites = 'external writes';
/** Flows after which anti-entropy still repairs plans. */
export const repairedLater: ReadonlySet<string> = new Set([adoption, externalWrites]);

const rejectContent: Provocation = { before: ({ names }) => rejectIndexContent(names.plans) };
const addDeadLetter: Provocation = { after: sendInvalidMessage };
const requeueMessage: Provocation = { before: sendRequeuedMessage };
const loseQueue: Provocation = { before: deleteQueue };
const removeLive: Provocation = { before: removeLiveIndex };
const loseHistory: Provocation = { before: removeHistory };
const runRebuild: Provocation = { before: requestRebuild };

/** Steps that normal writes do not reach, grouped by flow and in order. */
const flows: Readonly<Record<string, Readonly<Record<string, Provocation>>>> = {
  'rejected documents': {
    'dead-letter.fail': rejectContent,
    'retry.forward': rejectContent,
    'retry.acknowledge': rejectContent,
    'history.fail': { before: rejectRevisions },
  },
  'a read-only index': {
    'pause.note': { before: ({ names }) => blockWrites(names.plans) },
    'pause.end': blockUntilPaused(),
    'consumer.backlog': { before: ({ names }) => blockWrites(names.plans) },
    // After a failed write, the consumer checks its index.
    'history.index': { before: ({ names }) => blockWrites(names.history) },
  },
  repairs: {
    'consumer.find': { after: requestPlanRepairs },
    'consumer.refresh': { after: requestPlanRepairs },
    'consumer.touch': { after: indexNewerVersions },
  },
  'dead letters': {
    'dead-letter.store': addDeadLetter,
    'dead-letter.acknowledge': addDeadLetter,
  },
  'a repeatedly requeued message': { 'consumer.giveUp': requeueMessage },
  'lost queues': {
    'topology.claim': loseQueue,
    'topology.lost': loseQueue,
    'topology.assert': loseQueue,
  },
  'a rebuild': {
    'rebuild.read': runRebuild,
    'rebuild.lease': runRebuild,
    'rebuild.create': runRebuild,
    'rebuild.begin': runRebuild,
    'rebuild.list': runRebuild,
    'rebuild.health': runRebuild,
    'rebuild.copy': runRebuild,
    'rebuild.audit': runRebuild,
    'rebuild.close': runRebuild,
    'rebuild.swapAlias': runRebuild,
    'rebuild.show': runRebuild,
    'rebuild.finish': runRebuild,
    'rebuild.drop': runRebuild,
  },
  'a rebuild with differences': {
    'rebuild.round': { before: addOrphanToNext },
    'rebuild.repair': { before: addOrphanToNext },
  },
  'a failing rebuild': {
    'rebuild.abandon': { before: removeNext },
    'rebuild.clear': { before: removeNext },
  },
  [adoption]: { 'rebuild.adopt': { before: moveAliasToCopy } },
  'a removed index': {
    // First, because there is no index while processes are frozen before the others.
    'indices.alias': { before: removeAlias },
    'indices.replaceLive': removeLive,
    'indices.create': removeLive,
    'indices.noteLive': removeLive,
    'indices.health': removeLive,
    'indices.copy': removeLive,
    'indices.drop': removeLive,
    'indices.forgetLost': removeLive,
  },
  'a Redis without a live generation': { 'indices.begin': { before: forgetLiveIndex } },
  'a removed history': {
    'indices.replaceHistory': loseHistory,
    'indices.createHistory': loseHistory,
    'indices.noteHistory': loseHistory,
    'indices.restoreHistory': loseHistory,
  },
  [externalWrites]: {
    'antiEntropy.plans': { after: whenIdle(changeDocument) },
    'antiEntropy.remove': { after: whenIdle(addForeignDocument) },
    'antiEntropy.compare': { after: whenIdle(removeDocument) },
  },
};

const roles: readonly (readonly [RegExp, Role])[] = [
  [/^(relay|trim|sweep|topology)\b/, 'relay'],
  [/^dead-letter\.(?!fail)/, 'relay'],
  [/^(consumer|dead-letter|retry|pause|rebuild|antiEntropy|indices|identity|drift)\b/, 'search-consumer'],
  [/^history\b/, 'history-consumer'],
  [/^commit$/, 'api'],
];

function toCase(flow: string, step: string, provocation: Provocation): Case {
  const role = roles.find(([pattern]) => pattern.test(step))?.[1];
  if (role === undefined)
    throw new Error(`the role of the step ${step} is unknown: add it to ${import.meta.path}`);
  return { flow, step, role, ...provocation };
}

const provoked = Object.entries(flows).flatMap(([flow, steps]) =>
  Object.entries(steps).map(([step, provocation]) => toCase(flow, step, provocation)),
);
/** Steps that `test/upgrade`, `test/operations` and `test/engine-faults` interrupt. */
const elsewhere = [
  'identity.upgrade',
  ...['get', 'store', 'ack', 'delete'].map((step) => `historyQueues.${step}`),
  'rebuild.request',
  'rebuild.watch',
  'backup.complete',
  'restore.finish',
  'indices.dropCopies',
];
const others = [...new Set(source.steps.map(({ name }) => name))].filter(
  (name) => !elsewhere.includes(name) && !provoked.some(({ step }) => step === name),
);

/** All steps of the source, except those that other tests interrupt. */
export const cases: readonly Case[] = [
  ...others.toSorted().map((step) => toCase('writes', step, {})),
  ...provoked,
];
