import type { Config } from '../config.ts';
import { SharedLimit } from '../limits/shared-limit.ts';
import { BodyScreen } from './body-screen.ts';
import { Deadlines } from './deadlines.ts';

/** Limits for the bodies of requests. */
export interface RequestLimits {
  /** Maximum size of a request body, in bytes. */
  readonly bodyBytes: number;
  /** The budget for bodies in memory. */
  readonly bodies: SharedLimit;
  /** How long a body may take to arrive. */
  readonly bodyDeadlines: Deadlines;
  readonly bodyScreen: BodyScreen;
}

export function createRequestLimits({
  bodyBytes,
  bodiesBytes,
  orgBodiesBytes,
  bodyTimeoutMs,
}: Pick<Config, 'bodyBytes' | 'bodiesBytes' | 'orgBodiesBytes' | 'bodyTimeoutMs'>): RequestLimits {
  return {
    bodyBytes,
    bodies: new SharedLimit({ maxTotal: bodiesBytes, maxPerCaller: orgBodiesBytes }),
    bodyDeadlines: new Deadlines(bodyTimeoutMs),
    bodyScreen: new BodyScreen(),
  };
}
