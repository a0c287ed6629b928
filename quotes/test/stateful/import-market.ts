import { runImport } from '../../../test/stateful/imports.ts';
import type { Org } from '../../../test/stateful/org.ts';
import { editedDeductibles, isFiled, isOnExchange, readPremium } from '../../../test/stateful/plans.ts';
import { check } from '../../../test/stateful/properties.ts';
import type { Random } from '../../../test/stateful/random.ts';
import { writeMarket } from '../../plan-files/cms/market.fixture.ts';

/** Returns CMS files with two to four silver plans, and what they say about each variant. */
function makeMarket(org: string, random: Random) {
  const plans = random
    .shuffle([1, 2, 3, 4])
    .slice(random.pick([0, 0, 1, 2]))
    .sort()
    .map((number) => ({
      number,
      variants: number === 1 ? ['00', '01'] : ['01'],
      ratedAreas: [10],
      rate: 400 + 50 * number + random.below(2),
      deductible: random.pick([900, 900, 950]),
    }));
  const filed = plans.flatMap(({ number, variants, rate, deductible }) =>
    // The files add the rating area, and $20 for the age of 40.
    variants.map((variant) => ({
      id: `${org}:11111TX001000${number}-${variant}:2027`,
      premium: rate + 30,
      deductible,
    })),
  );
  return { files: writeMarket(plans, { areas: { 48201: 10 } }), filed };
}

/** A staff member's deletion is an edit, so only `--overwrite` creates the plan again. */
const staysDeleted = ({ state, changeSets }: Org, id: string) =>
  !state.has(id) &&
  changeSets
    .filter((set) => set.id.startsWith('transaction-'))
    .some(({ writes }) => writes.some((write) => write.id === id && write.after === undefined));

export async function importMarket(org: Org) {
  const make = () => ({
    ...makeMarket(org.name, org.random),
    options: [
      org.random.oneIn(4) ? '--extract' : '--remove-missing',
      ...(org.random.oneIn(4) ? ['--overwrite'] : []),
    ],
  });
  const before = org.state;
  const wasDeclared = (await org.readDeclaration()).benchmarkPlans !== undefined;
  const { filed, options, code, isFinished, set, writes } = await runImport(org, 'market', make, 5);
  if (writes.length > 0) set.wasUndeclared ??= !wasDeclared;
  if (!options.includes('--extract') && (isFinished || writes.some(({ id }) => isOnExchange(id))))
    org.required = new Set(filed.map(({ id }) => id).filter(isOnExchange));

  const readDeductible = (state, id) => state.get(id)?.plan.planCostShares.deductible;
  const isProtected = (id) =>
    !options.includes('--overwrite') && editedDeductibles.includes(readDeductible(before, id));
  for (const id of before.keys().filter(isFiled).filter(isProtected))
    check(org, 'edits', readDeductible(org.state, id) === readDeductible(before, id), id);
  for (const { id, premium, deductible } of isFinished ? filed : []) {
    const hasRates = readPremium(org.state.get(id)?.plan) === premium;
    if (code === 0)
      check(org, 'stored', hasRates && (isProtected(id) || readDeductible(org.state, id) === deductible), id);
    if (options.includes('--overwrite') || (org.store.damagedUpTo < 0 && !staysDeleted(org, id)))
      check(org, 'willing', hasRates, id);
  }
}
