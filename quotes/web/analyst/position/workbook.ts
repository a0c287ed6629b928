import {
  type Facts,
  type ItemColumn,
  type Sheet,
  toAboutSheet,
  toSheet,
} from '../../../../files/sheets/sheet.ts';
import { findNow } from '../../../../src/lib/days.ts';
import { toShownId } from '../../../../src/plan/id.ts';
import type { MarketPositions } from '../../../../src/plan/types.ts';
import { toPremium } from '../../../../web/ui/parts.tsx';
import { describeSource, warnIfYearIsOver } from '../../../rules/rating/source.ts';
import { describeGap, describeReach, nameOf, type Row } from './rows.ts';

/** How to read the columns. The page shows the same below its table. */
export const method = {
  Rank: 'Among all plans of the metal level that are sold anywhere in the rating area, or in the chosen county. 1 is the lowest premium, and ties share a rank. Bronze includes Expanded Bronze.',
  Benchmark:
    'The part of the second-lowest silver premium that pays for essential health benefits, so even its own plan can be above it. A range means that it differs among the counties or ZIP codes that the plan serves.',
  Change:
    'At the same age, in the same places, and through the Plan ID Crosswalk if one is stored. A plan that kept its ID is compared with itself, and any other with each plan that was moved into it.',
} as const;

/** Returns what must be read before the ranks. */
export const listWarnings = ({ planYear, assumptions }: MarketPositions): string[] =>
  [warnIfYearIsOver(planYear, findNow()) ?? [], assumptions.map(({ text }) => text)].flat();

/** Returns last year's plan, if there is only one. */
const toFormer = ({ position }: Row) => (position?.previous?.length === 1 ? position.previous[0] : undefined);

function listNotes(row: Row): string | undefined {
  const { noBenchmark, previous = [] } = row.position ?? {};
  const premiums = previous.map(({ premium }) => (premium === undefined ? 'unknown' : toPremium(premium)));
  const notes = [
    describeReach(row),
    describeGap(row),
    noBenchmark && 'The benchmark is unknown',
    previous.length > 1 && `Replaces ${previous.length} plans (${premiums.join(', ')})`,
  ];
  return notes.filter(Boolean).join('. ') || undefined;
}

const rankColumns: readonly ItemColumn<Row>[] = [
  { title: 'Plan', value: ({ plan }) => nameOf(plan) },
  { title: 'Plan ID', value: ({ plan }) => toShownId(plan.objectId) },
  { title: 'Insurer', value: ({ plan }) => plan.issuer },
  { title: 'Metal level', value: ({ plan }) => plan.metalLevel },
  { title: 'Plan type', value: ({ plan }) => plan.planType },
  { title: 'Rating area', value: ({ position }) => position?.ratingArea },
  { title: 'Premium', format: 'money', value: ({ position }) => position?.premium },
  { title: 'Rank', value: ({ position }) => position?.rank },
  { title: 'Plans ranked', value: ({ position }) => position?.rankedCount },
  { title: 'vs. lowest', format: 'money', value: ({ position }) => position?.aboveLowest },
];

const storedColumns: readonly ItemColumn<Row>[] = [
  { title: 'Stored premium', format: 'money', value: ({ stored }) => stored?.premium },
  { title: 'Rank with stored rates', value: ({ stored }) => stored?.rank },
];

const benchmarkColumns: readonly ItemColumn<Row>[] = [
  { title: 'vs. benchmark, min', format: 'money', value: ({ position }) => position?.aboveBenchmark?.min },
  { title: 'vs. benchmark, max', format: 'money', value: ({ position }) => position?.aboveBenchmark?.max },
];

const changeColumns: readonly ItemColumn<Row>[] = [
  {
    title: "Last year's plan ID",
    value: ({ position }) =>
      position?.previous?.map(({ objectId }) => toShownId(objectId)).join(', ') || undefined,
  },
  { title: "Last year's premium", format: 'money', value: (row) => toFormer(row)?.premium },
  { title: 'Change', format: 'money', value: (row) => toFormer(row)?.change },
  {
    title: 'Change, %',
    format: 'percent',
    value: (row) => {
      const percent = toFormer(row)?.changePercent;
      return percent && Math.round(100 * percent) / 10_000;
    },
  },
  { title: 'Notes', value: listNotes },
];

/** @param rows all that the page shows, in its order */
export function toPositionSheets(
  positions: MarketPositions,
  rows: readonly Row[],
  countyNames: ReadonlyMap<string, string>,
  choices: Facts,
): Sheet[] {
  const { market, ratingAreas, source } = positions;
  const notes = [listWarnings(positions), describeSource(source) ?? []].flat();
  const hasBenchmark = market === 'individual';
  const columns = [
    ...rankColumns,
    ...(rows.some(({ stored }) => stored) ? storedColumns : []),
    ...(hasBenchmark ? benchmarkColumns : []),
    ...changeColumns,
  ];
  const benchmarks = ratingAreas.flatMap(({ ratingArea, benchmarks: all }) =>
    all.flatMap(({ counties, ...benchmark }) =>
      counties.map((county) => ({ ...benchmark, ratingArea, county })),
    ),
  );
  const benchmarkSheet = toSheet(
    'Benchmarks',
    [
      { title: 'Rating area', value: ({ ratingArea }) => ratingArea },
      { title: 'County', value: ({ county }) => countyNames.get(county) },
      { title: 'FIPS code', value: ({ county }) => county },
      { title: 'Benchmark', format: 'money', value: ({ premium }) => premium },
      {
        title: 'Plan ID',
        value: ({ objectId, reason }) => (reason ? undefined : objectId && toShownId(objectId)),
      },
      { title: 'Why it is unknown', value: ({ reason }) => reason?.replaceAll('-', ' ') },
    ],
    benchmarks,
  );
  return [
    toSheet('Positions', columns, rows),
    ...(hasBenchmark ? [benchmarkSheet] : []),
    toAboutSheet([...choices, ...notes.map((text) => ['Note', text] as const), ...Object.entries(method)]),
  ];
}
