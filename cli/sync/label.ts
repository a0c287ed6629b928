/** Makes and checks the labels that `sync-label.ts` describes. */
import { crc32 } from 'node:zlib';
import { type Label, readLabel } from '../../src/plan/sync-label.ts';
import type { Plan } from '../../src/plan/types.ts';
import { toCanonicalText } from '../import/plan-text.ts';

/** A checksum is enough, because a label protects only against mistakes. */
const digest = (text: string): string => crc32(text).toString(16).padStart(8, '0');

/** @param filed the plan as the file alone states it. Without a date in the file, its `creationDate` is today */
export const makeLabel = (source: string, filed: Plan): Label => [
  source,
  digest(filed.objectId),
  digest(toCanonicalText({ ...filed, creationDate: '' })),
];

/** Returns the name of a plan's source; undefined if it has none, or is a copy of a plan that has. */
export function findSource(plan: Plan): string | undefined {
  const [source, idDigest] = readLabel(plan) ?? [];
  return idDigest === digest(plan.objectId) ? source : undefined;
}
