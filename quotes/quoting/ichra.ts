import { Failure } from '../../src/lib/failure.ts';
import { groupBy } from '../../src/lib/group-by.ts';
import { type County, toCounties } from '../../src/plan/places/counties.ts';
import type { Person } from '../../src/plan/rating/household.ts';
import type { GroupEmployee, GroupQuote, GroupQuoteRequest, Note, PlanSource } from '../../src/plan/types.ts';
import { locate } from '../places/locate.ts';
import { findIchraFault, toFamily } from '../rules/group/group-faults.ts';
import { type Home, noteAge, noteHome, testEmployee, toIchraQuote } from '../rules/group/ichra-quote.ts';
import { withoutMixing } from '../rules/quote/fictional.ts';
import { findSource } from '../rules/rating/source.ts';
import type { GroupMarkets } from './group-markets.ts';
import type { Markets } from './markets.ts';

/** Each may have to be loaded. */
const maxCounties = 1_000;
const addressesPerTurn = 100;

interface Member {
  readonly index: number;
  readonly row: GroupEmployee;
  readonly employee: Person;
}

/** The employees who have one address. */
interface Neighbors {
  readonly members: readonly Member[];
  readonly counties: readonly County[];
  readonly isAssumed: boolean;
  readonly otherCounties?: readonly string[] | undefined;
}

type Results = GroupQuote['employees'][number][];

const nextTurn = (markets: Markets) => markets.inTurns([].values());

/**
 * Finds everyone's county first, so that too many are refused before any is loaded. Then it takes one county at a time:
 * other quotes wait for at most one of its loads, and a census may be larger than the memory for markets.
 */
export async function quoteIchra(
  markets: Markets,
  request: GroupQuoteRequest,
  group: GroupMarkets,
): Promise<GroupQuote> {
  const results: Results = request.employees.map(() => ({}));
  const byAddress = await markets.inTurns(groupByAddress(request.employees, results));
  const places = await locateAll(byAddress, markets, results);
  if (new Set(places.flatMap(({ counties }) => counties)).size > maxCounties)
    throw new Failure('invalid-body', 'This census is in more than 1,000 counties. Send it in parts.');

  const notes = new Map<string, Note>();
  const sources = new Map<string, PlanSource | undefined>();
  const toKey = ({ counties, isAssumed, otherCounties }: Neighbors) =>
    `${counties.map(({ county }) => county)} ${isAssumed} ${otherCounties === undefined}`;
  for (const [, alike] of [...groupBy(places, toKey)].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const members = alike.flatMap((each) => each.members);
    const { counties = [], isAssumed = false, otherCounties } = alike[0] ?? {};
    const homes: Home[] = [];
    for (const county of counties)
      homes.push({
        ...county,
        isAssumed,
        otherCounties,
        market: await group.charge(county, members.length),
      });
    for (const note of homes.flatMap(noteHome)) notes.set(note.code, note);
    for (const note of members.flatMap(({ employee }) => noteAge(employee.age))) notes.set(note.code, note);
    for (const { name, market } of homes) sources.set(name, findSource(withoutMixing(market)));
    await markets.inTurns(testAll(request, members, homes, results));
  }
  await nextTurn(markets);
  return toIchraQuote(group.planYear, results, [...notes.values()], sources);
}

function* groupByAddress(rows: readonly GroupEmployee[], results: Results) {
  const byAddress = new Map<string, Member[]>();
  for (const [index, row] of rows.entries()) {
    const family = findIchraFault(row) ?? toFamily(row);
    if ('code' in family) results[index] = { error: family };
    else {
      const key = `${row.county} ${row.zipCode}`;
      const members = byAddress.get(key) ?? [];
      members.push({ index, row, employee: family.employee });
      byAddress.set(key, members);
    }
    yield;
  }
  return [...byAddress.values()];
}

async function locateAll(
  byAddress: readonly (readonly Member[])[],
  markets: Markets,
  results: Results,
): Promise<Neighbors[]> {
  const places: Neighbors[] = [];
  for (const [at, members] of byAddress.entries()) {
    if (at % addressesPerTurn === 0) await nextTurn(markets);
    const location = await locate(members[0]?.row ?? {}, markets);
    if (location.kind === 'refused') {
      for (const { index } of members)
        results[index] = { error: { code: 'unknown-place', text: location.detail } };
    } else if (location.kind === 'ambiguous')
      places.push({ members, counties: location.counties, isAssumed: false });
    else places.push({ ...location, members, counties: toCounties(location.county) });
  }
  return places;
}

function* testAll(
  request: GroupQuoteRequest,
  members: readonly Member[],
  [home, ...others]: readonly Home[],
  results: Results,
) {
  if (home === undefined) return;
  for (const { index, row, employee } of members) {
    results[index] = testEmployee(request, row, employee, [home, ...others]);
    yield;
  }
}
