/** The figures of the stages. One that is unknown or old says so. */

import { toDuration, toNumber } from './amounts.ts';
import { listPauses } from './delays.ts';
import { countConsumers, oldAfterMs, type Pipeline, toBrokerAgeMs, toMsBetween } from './reading.ts';
import type { Stage } from './trouble.ts';

export interface StageFigure {
  readonly stage: Stage;
  readonly name: string;
  /** What the stage does, or for how long it has been paused. */
  readonly job: string;
  /** Undefined if it is unknown. */
  readonly value: string | undefined;
  readonly unit: string;
  readonly isOld?: boolean;
}

/** Returns the stages before Elasticsearch, in the order in which a write passes them. */
export function listStages(pipeline: Pipeline | undefined): StageFigure[] {
  const { stream, relay, search } = pipeline ?? {};
  const age = describeBrokerAge(pipeline);
  const running = pipeline && countConsumers(pipeline);
  const counted = (number: number | undefined, one: string, rest: string) => ({
    value: number === undefined ? undefined : toNumber(number),
    unit: `${one}${number === 1 ? '' : 's'} ${rest}`,
  });
  const orPause = (stage: Stage, job: string) => {
    // A relay that cannot store dead letters still announces changes.
    const pause = pipeline && listPauses(pipeline, stage).find(({ part }) => part !== 'dead-letters');
    return {
      stage,
      job: pause ? `Paused for ${toSeconds(toMsBetween(pause.since, pipeline.observedAt))}` : job,
    };
  };
  return [
    {
      stage: 'api',
      name: 'API',
      job: 'Checks the write',
      value: pipeline && toLatest(pipeline),
      unit: 'latest write',
    },
    {
      stage: 'redis',
      name: 'Redis',
      job: 'Stores it on disk',
      ...counted(stream?.entries, 'recent change', 'kept'),
    },
    { ...orPause('relay', 'Announces it'), name: 'Relay', ...counted(relay?.waiting, 'change', 'waiting') },
    {
      stage: 'rabbitmq',
      name: 'RabbitMQ',
      job: 'Queues it',
      ...counted(countQueued(pipeline), 'message', age ?? 'waiting'),
      isOld: age !== undefined,
    },
    {
      ...orPause('consumers', running === undefined ? 'Index it' : `Index it · ${running} running`),
      name: 'Consumers',
      ...counted(search?.pending, 'variant', 'waiting'),
    },
  ];
}

/** Such as "as of 45 s ago"; undefined unless RabbitMQ's figures are old. */
export function describeBrokerAge(pipeline: Pipeline | undefined): string | undefined {
  const ageMs = pipeline && toBrokerAgeMs(pipeline);
  return ageMs !== undefined && ageMs > oldAfterMs ? `as of ${toDuration(ageMs)} ago` : undefined;
}

/** Returns the retry queues, the shortest delay first; undefined if they are unknown. */
export function listRetries(pipeline: Pipeline | undefined) {
  return pipeline?.broker?.queues
    .flatMap(({ name, messages }) => {
      const delayMs = /^search\.retry\.(\d+)$/.exec(name)?.[1];
      return delayMs === undefined ? [] : { delayMs: Number(delayMs), messages };
    })
    .toSorted((a, b) => a.delayMs - b.delayMs)
    .map(({ delayMs, messages }) => ({ delay: toDuration(delayMs), messages }));
}

/** A queue that is missing was not counted. */
function countQueued(pipeline: Pipeline | undefined): number | undefined {
  const [quick, bulk] = ['search', 'search.bulk'].map(
    (queue) => pipeline?.broker?.queues.find(({ name }) => name === queue)?.messages,
  );
  return quick === undefined || bulk === undefined ? undefined : quick + bulk;
}

const toSeconds = (ms: number): string => toDuration(Math.max(Math.round(ms / 1_000), 1) * 1_000);

const toLatest = ({ stream: { newestAt }, observedAt }: Pipeline): string =>
  newestAt === undefined ? 'Not recent' : `${toSeconds(toMsBetween(newestAt, observedAt))} ago`;
