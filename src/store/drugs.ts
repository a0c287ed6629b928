/**
 * An organization's drug lists (formularies: which drugs its plans cover) and drug names. Every function throws
 * `Failure`.
 */
import { createHash } from 'node:crypto';
import type { DrugLists, DrugNames } from '../plan/types.ts';
import type { Store } from './connection.ts';
import { mapRedisErrors } from './errors.ts';
import { call } from './library.ts';
import { type MarketName, writeMarketData } from './markets.ts';

const namesField = 'names';
const toPrefix = ({ state, planYear }: MarketName): string => `${state}:${planYear}:`;

const words = {
  what: 'drug lists',
  limit:
    "An organization's drug lists are limited to 256 MiB and 5,000 insurers over all states and years, and to 16 MiB and 100 insurers in one. Remove those of earlier years by sending no lists.",
};

/** Replaces an insurer's drug lists. Returns the write's sequence number, from the same counter as revisions. */
export function writeDrugLists(
  store: Store,
  name: MarketName,
  issuerId: string,
  lists: DrugLists,
): Promise<string> {
  const json = lists.lists.length === 0 ? '' : JSON.stringify(lists);
  return writeMarketData(store, 'write_drugs', name.org, [toPrefix(name) + issuerId, json], words);
}

/** Replaces the drug names. Returns the write's sequence number, from the same counter as revisions. */
export function writeDrugNames(store: Store, org: string, names: DrugNames): Promise<string> {
  const json = names.items.length === 0 ? '' : JSON.stringify(names);
  return writeMarketData(store, 'write_drugs', org, [namesField, json], words);
}

async function read(store: Store, org: string, field: string): Promise<string | undefined> {
  // The Lua function returns JSON or null.
  return ((await mapRedisErrors(call(store, 'read_drugs', org, field))) as string | null) ?? undefined;
}

/** Returns `DrugNames` as JSON. */
export const readDrugNames = (store: Store, org: string) => read(store, org, namesField);

/** Hashes the JSON of `DrugNames`, for its entity tag. */
export const digestDrugNames = (json: string): string =>
  createHash('sha256').update(json).digest('hex').slice(0, 32);

/** Returns `DrugLists` as JSON. */
export const readDrugLists = (store: Store, name: MarketName, issuerId: string) =>
  read(store, name.org, toPrefix(name) + issuerId);

/** Returns the insurers that have drug lists in a market (a state and plan year). */
export async function listDrugInsurers(store: Store, name: MarketName): Promise<string[]> {
  const prefix = toPrefix(name);
  // The Lua function returns hash fields of the form `<state>:<year>:<issuerId>`.
  const fields = (await mapRedisErrors(call(store, 'list_drugs', name.org, prefix))) as string[];
  return fields.map((field) => field.slice(prefix.length));
}
