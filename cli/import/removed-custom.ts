import { count } from '../../src/lib/count.ts';
import { toPrintable } from '../../src/lib/printable.ts';
import type { Answer } from './sender.ts';

export const describeRemovedCustom = (plan: string, fields: number): string =>
  toPrintable(`Warning: ${plan} loses ${count(fields, 'custom field')}.`);

/** Warns if a line has removed custom fields. A line replaces the whole plan, so only the API can count them. */
export function warnOfRemovedCustom(
  { objectId = '', removedCustom }: Answer,
  output: { say(text: string): void },
): void {
  if (removedCustom !== undefined) output.say(describeRemovedCustom(objectId, removedCustom));
}
