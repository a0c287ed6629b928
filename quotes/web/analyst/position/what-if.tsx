import type { MarketPositions } from '../../../../src/plan/types.ts';
import { navigate, toHref } from '../../../../web/navigation/location.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { toPremium } from '../../../../web/ui/parts.tsx';
import { type Column, showBoth, Table } from '../../ui/table.tsx';
import type { Choice } from './choice.ts';
import { nameArea, nameOf } from './rows.ts';

/** Asks whose rates to change, and by how much. */
export function WhatIfForm(props: {
  readonly whatIf: Choice['whatIf'];
  readonly insurers: readonly string[];
  /** The insurer that the table is filtered to, if any. */
  readonly shown: string | null;
}) {
  const { whatIf } = props;
  const insurers = [...new Set([...props.insurers, whatIf?.issuer ?? []].flat())].sort((a, b) =>
    a.localeCompare(b),
  );
  const apply = (whatIfIssuer: string, whatIfPercent: string) =>
    navigate(toHref({ whatIfIssuer, whatIfPercent, page: '' }));
  const chosen = whatIf?.issuer ?? props.shown;
  if (insurers.length === 0) return null;
  return (
    <form
      class="choose card what-if"
      aria-label="What if"
      key={JSON.stringify([whatIf, chosen])}
      onSubmit={(event) => {
        event.preventDefault();
        const data = new FormData(event.currentTarget);
        apply(`${data.get('issuer')}`, `${data.get('percent')}`);
      }}
    >
      <Field for="whatIfIssuer" label="What if the rates of">
        <select id="whatIfIssuer" name="issuer">
          {insurers.map((name) => (
            <option key={name} value={name} selected={name === chosen}>
              {name}
            </option>
          ))}
        </select>
      </Field>
      <Field for="whatIfPercent" label="changed by (%)">
        <input
          id="whatIfPercent"
          name="percent"
          type="number"
          required
          min={-99}
          max={200}
          step={0.01}
          placeholder="-5"
          defaultValue={`${whatIf?.percent ?? ''}`}
        />
      </Field>
      <button type="submit">Show the effect</button>
      {whatIf && (
        <button type="button" onClick={() => apply('', '')}>
          Back to stored rates
        </button>
      )}
    </form>
  );
}

type Area = MarketPositions['ratingAreas'][number];

function showBenchmarks({ items }: MarketPositions, { benchmarks = [] }: Partial<Area> = {}) {
  const premiums = benchmarks.flatMap(({ premium }) => premium ?? []);
  if (premiums.length === 0 || premiums.length < benchmarks.length) return 'Unknown';
  const range = new Set([Math.min(...premiums), Math.max(...premiums)]);
  const plans = items.filter(({ objectId }) => benchmarks.some((each) => each.objectId === objectId));
  return showBoth([...range].map(toPremium).join(' to '), plans.map(nameOf).join(', '));
}

/** Each rating area's benchmark with the stored rates and with the changed ones. */
export function BenchmarkChanges({
  stored,
  changed,
}: {
  readonly stored: MarketPositions;
  readonly changed: MarketPositions;
}) {
  const findStored = ({ ratingArea }: Area) =>
    stored.ratingAreas.find((each) => each.ratingArea === ratingArea);
  const areas = changed.ratingAreas.filter(
    (area) => JSON.stringify(area.benchmarks) !== JSON.stringify(findStored(area)?.benchmarks),
  );
  const isKnown = changed.ratingAreas.some(({ benchmarks }) =>
    benchmarks.some(({ premium }) => premium !== undefined),
  );
  if (!isKnown) return null;
  const columns: Column<Area>[] = [
    ['Rating area', ({ ratingArea }) => nameArea(ratingArea)],
    ['Stored benchmark', (area) => showBenchmarks(stored, findStored(area))],
    ['New benchmark', (area) => showBenchmarks(changed, area)],
  ];
  return (
    <section class="result benchmarks" aria-labelledby="benchmarks">
      <h2 id="benchmarks">
        The benchmark changes in {areas.length} of {changed.ratingAreas.length} rating areas
      </h2>
      {areas.length > 0 && <Table columns={columns} items={areas} />}
    </section>
  );
}
