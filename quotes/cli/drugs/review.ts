/** Applies the tests of plausibility to an insurer's new lists, and words what they find. */

import { isDeepStrictEqual } from 'node:util';
import { count } from '../../../src/lib/count.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import type { DrugLists } from '../../../src/plan/types.ts';
import type { Catalog } from '../../rules/drugs/catalog.ts';
import {
  commonGenerics,
  dropDoubtfulTiers,
  findLosses,
  findShortLists,
  type Shortfall,
} from '../../rules/drugs/plausibility.ts';
import { makeExampleLists } from '../examples/drugs.ts';
import type { Insurer } from './insurers.ts';

export interface Review {
  readonly insurer: Insurer;
  readonly earlier: DrugLists | undefined;
  readonly catalog: Catalog;
  /** Whether the user vouches that the lists are complete. */
  readonly isConfirmed: boolean;
}

/**
 * Returns the lists to store.
 *
 * @throws {ExplainedError} if the earlier ones must stay
 */
export function reviewLists(
  read: DrugLists,
  { insurer, earlier, catalog, isConfirmed }: Review,
): { readonly lists: DrugLists; readonly warnings: readonly string[] } {
  if (!isConfirmed && earlier !== undefined) refuseLosses(earlier, read, insurer);
  const { lists: readable, dropped } = dropDoubtfulTiers(read);
  const warnings = [...groupBy(dropped, ({ tier }) => tier).values()].flatMap((group) =>
    group
      .slice(0, 1)
      .map(
        ({ tier, drugs, restricted }) =>
          `Warning: in ${nameFirst(group, insurer)}, ${format(restricted)} of ${count(drugs, 'drug')} in the tier ${tier} need prior authorization, so that tier is unlikely to be free. Its drugs get no tier, and their cost is estimated.${countOthers(group)}`,
      ),
  );
  const short = isConfirmed ? [] : findShortLists(readable, catalog);
  if (short[0] !== undefined)
    warnings.push(
      `Warning: ${nameFirst(short, insurer)} seems incomplete. It has ${short[0].shortfalls.map(describe).join(', ')}.${countOthers(short)} Any drug that this insurer's lists lack is "unknown". Give all of its files together, or add --confirm-values if they are complete.`,
    );
  const lists = short.length === 0 ? readable : { ...readable, isPartial: true };
  // The day of reading must not make the same files look new.
  const isSame = lists.isUndated && isDeepStrictEqual({ ...lists, date: earlier?.date }, earlier);
  return { lists: isSame && earlier !== undefined ? earlier : lists, warnings };
}

function refuseLosses(earlier: DrugLists, next: DrugLists, insurer: Insurer): void {
  const losses = findLosses(earlier, next, insurer.planIds);
  const [first] = losses;
  if (first === undefined || isDeepStrictEqual(earlier, makeExampleLists(insurer))) return;
  throw new ExplainedError(
    `These files lack ${format(first.lost)} of the ${count(first.before, 'drug')} in ${nameFirst(losses, insurer)}.${countOthers(losses)} Give all of the insurer's files together, or add --confirm-values to replace its lists.`,
  );
}

const format = (number: number): string => number.toLocaleString('en-US');

const subjects: Readonly<Record<Shortfall['test'], (found: number) => string>> = {
  drugs: (found) => count(found, 'drug'),
  'common-generics': (found) => `${found} of ${commonGenerics.length} common generics`,
  'common-brands': (found) => count(found, 'common brand'),
  'targeted-drugs': (found) => `${count(found, 'drug')} that RxTerms names with -mab or -nib`,
};

const describe = ({ test, found, least }: Shortfall): string =>
  `${subjects[test](found)} (expected: ${format(least)} or more)`;

type Findings = readonly { readonly planIds: readonly string[] }[];

/** An insurer can have hundreds of lists, so only the first finding is spelled out. */
function nameFirst([first]: Findings, { planYear }: Insurer): string {
  const [planId, ...others] = first?.planIds ?? [];
  return `the ${planYear} list of plan ${planId}${others.length === 0 ? '' : ` and ${count(others.length, 'other')}`}`;
}

const countOthers = ({ length }: Findings): string =>
  length < 2 ? '' : ` The insurer has ${count(length - 1, 'more such list')}.`;
