import { Failure } from '../lib/failure.ts';
import type { MarketDeclaration } from '../plan/types.ts';
import type { Store } from './connection.ts';
import { asFailure, isConnectionFault, mapRedisErrors, outcomeUnknown, wasNeverSent } from './errors.ts';
import { call } from './library.ts';

export type Declaration = MarketDeclaration;

export interface MarketName {
  readonly org: string;
  readonly state: string;
  readonly planYear: number;
}

const parts = ['benchmarkPlans', 'zipCodes', 'crosswalk'] as const satisfies readonly (keyof Declaration)[];

const toField = ({ state, planYear }: MarketName, part: string): string => `${state}:${planYear}:${part}`;

/** Replaces the given parts, and returns the number of the write. Throws `Failure`. */
export async function writeDeclaration(store: Store, name: MarketName, given: Declaration): Promise<string> {
  const args = parts.flatMap((part) =>
    given[part] === undefined ? [] : [toField(name, part), JSON.stringify(given[part])],
  );
  const number = await call(store, 'declare_market', name.org, ...args).catch((error: unknown) => {
    if (!isConnectionFault(error) || wasNeverSent(error)) throw asFailure(error);
    throw outcomeUnknown('It is safe to send the declaration again.', error);
  });
  if (number !== '') return String(number);
  throw new Failure(
    'body-too-large',
    "An organization's market declarations are limited to 1,000 lists and 64 MiB. Remove those of earlier years by sending empty lists.",
  );
}

/** Returns the parts that are declared. Throws `Failure('unavailable')`. */
export async function readDeclaration(store: Store, name: MarketName): Promise<Declaration> {
  const fields = parts.map((part) => toField(name, part));
  // The function returns JSON or null for each field.
  const texts = (await mapRedisErrors(call(store, 'read_market', name.org, ...fields))) as (string | null)[];
  return Object.fromEntries(
    parts.flatMap((part, index) => {
      const text = texts[index];
      return text ? [[part, JSON.parse(text)]] : [];
    }),
  );
}
