/** What the page knows of the pipeline. */

import type { components } from '../../../src/routes/generated/types.ts';

export type Pipeline = components['schemas']['Pipeline'] & {
  readonly consumers?: components['schemas']['Consumers'] | undefined;
};
export type SearchNode = NonNullable<Pipeline['elasticsearch']>['nodes'][number];

/** Why there are no figures. `refused`: the API answers, but with another problem than Redis. */
export interface Silence {
  readonly cause: 'api' | 'redis' | 'refused';
  readonly reason: string;
}

export interface Figures {
  readonly pipeline: Pipeline;
  /** The figures of a few seconds before, which show whether a backlog moves. */
  readonly earlier?: Pipeline | undefined;
}

/** The result of one request for the pipeline's status: its figures, or why there are none. */
export type Reading = Figures | Silence;

/** A busy consumer finishes a batch within this time. */
const progressWithinMs = 6_000;

export const toMsBetween = (from: string, to: string): number =>
  Math.max(Date.parse(to) - Date.parse(from), 0);

/** Returns a function that turns each new answer into a reading. It forgets the figures from before an outage. */
export function keepReadings(): (answer: Pipeline | Silence) => Reading {
  let kept: Pipeline[] = [];
  return (answer) => {
    if ('cause' in answer) {
      kept = [];
      return answer;
    }
    const at = kept.findLastIndex(
      ({ observedAt }) => toMsBetween(observedAt, answer.observedAt) >= progressWithinMs,
    );
    const earlier = kept[at];
    kept = [...kept.slice(Math.max(at, 0)), answer];
    return { pipeline: answer, earlier };
  };
}

/** Returns how old RabbitMQ's figures are. A relay counts its messages at least every five seconds. */
export const toBrokerAgeMs = ({ broker, observedAt }: Pipeline): number | undefined =>
  broker && toMsBetween(broker.observedAt, observedAt);

/** Two counts have been missed by then. */
export const oldAfterMs = 12_000;

/** Returns how many search consumers run; undefined without a recent count. */
export const countConsumers = ({ consumers, observedAt }: Pipeline): number | undefined =>
  consumers?.observedAt !== undefined && toMsBetween(consumers.observedAt, observedAt) <= oldAfterMs
    ? consumers.search
    : undefined;

/** Whether no history consumer has reported lately. False if that is unknown. */
export function lacksHistoryConsumer({ consumers, observedAt }: Pipeline): boolean {
  if (consumers === undefined) return false;
  return (
    consumers.historySeenAt === undefined || toMsBetween(consumers.historySeenAt, observedAt) > oldAfterMs
  );
}

/** Whether a node that is not up may only be overloaded. */
export const isSilent = ({ reason }: SearchNode): boolean => reason === 'Request timed out';
