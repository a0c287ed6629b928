import { count } from '../../../../src/lib/count.ts';
import { toMetal } from '../../../../src/plan/kind.ts';
import type { MarketPositions } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { useLoaded } from '../../../../web/api.ts';
import { Loaded, useTitle } from '../../../../web/ui/parts.tsx';
import { toStateName } from '../../../../web/ui/state-name.ts';
import { catastrophicAgeLimit } from '../../../rules/rating/eligibility.ts';
import { describeSource } from '../../../rules/rating/source.ts';
import { readPage } from '../../address/page-number.ts';
import { DownloadButton } from '../../ui/download.tsx';
import { PositionChart } from './chart.tsx';
import {
  allLevels,
  type Choice,
  loadOptions,
  loadPositions,
  markets,
  type Options,
  readChoice,
  readSort,
} from './choice.ts';
import { PositionForm } from './form.tsx';
import { Pages } from './pages.tsx';
import { listRows, sortRows, sorts } from './rows.ts';
import { SortBy } from './sort-by.tsx';
import { PositionTable } from './table.tsx';
import { BenchmarkChanges, WhatIfForm } from './what-if.tsx';
import { listWarnings, method, toPositionSheets } from './workbook.ts';

const pageSize = 100;

/** The analyst's view: where each plan ranks in each rating area of a state. */
export function PositionView({ query }: { readonly query: Query }) {
  useTitle('Market position');
  const choice = readChoice(query);
  const options = useLoaded((signal) => loadOptions(choice.state, signal), `${choice.state}`);
  return (
    <>
      <div class="head">
        <h1>Market position</h1>
        <p>Where plans rank in each rating area, by monthly premium before any tax credit.</p>
      </div>
      <Loaded of={options}>{(loaded) => <Market query={query} choice={choice} options={loaded} />}</Loaded>
    </>
  );
}

interface Chosen {
  readonly query: Query;
  readonly choice: Choice;
  readonly options: Options;
}

function Market({ query, choice, options }: Chosen) {
  // The previous table stays visible while the next one loads, so each result carries its own description.
  const found = useLoaded(
    async (signal) => {
      const [positions, stored] = await Promise.all([
        loadPositions(choice, options, signal),
        choice.whatIf && loadPositions({ ...choice, whatIf: undefined }, options, signal),
      ]);
      return { positions, stored, choice, options };
    },
    JSON.stringify({ ...choice, state: options.state }),
  );
  const insurers = found.value?.positions.items.flatMap(({ issuer }) => issuer ?? []) ?? [];
  return (
    <>
      <PositionForm query={query} choice={choice} options={options} insurers={insurers} />
      <WhatIfForm whatIf={choice.whatIf} insurers={insurers} shown={query.get('insurer')} />
      <Loaded of={found}>{(shown) => <Results query={query} {...shown} />}</Loaded>
    </>
  );
}

interface Found {
  readonly positions: MarketPositions;
  /** The positions with the stored rates, if a what-if is active. */
  readonly stored: MarketPositions | undefined;
}

function Results({ query, choice, options, positions, stored }: Chosen & Found) {
  const { state, planYear, age, source } = positions;
  const warnings = listWarnings(positions);
  const insurer = query.get('insurer') ?? undefined;
  const sort = readSort(query);
  const all = listRows(positions, stored);
  const rows = sortRows(
    all.filter(({ plan }) => insurer === undefined || plan.issuer === insurer),
    sort,
  );
  const lastPage = Math.max(Math.ceil(rows.length / pageSize), 1);
  const page = Math.min(readPage(query), lastPage);
  const level = choice.metal === allLevels ? '' : `${toMetal(choice.metal)} `;
  const county = options.counties.get(choice.county);
  const place = county === undefined ? toStateName(state) : `${county}, ${state}`;
  const subject = `${place}, ${planYear} · ${markets[choice.market]} · Age ${age}`;
  const planCount = new Set(rows.map(({ plan }) => plan)).size;
  const toSheets = () =>
    toPositionSheets(positions, rows, options.counties, [
      ['Place', place],
      ['Plan year', planYear],
      ['Market', markets[choice.market]],
      ['Age', age],
      ['Metal level', choice.metal === allLevels ? 'All' : choice.metal],
      ['Insurer', insurer ?? 'All'],
      ['Off-exchange plans', choice.hasOffExchange ? 'Included' : 'Not included'],
      ['Sorted by', sorts[sort]],
    ]);
  if (all.length === 0 && source === undefined && !options.storedStates.includes(state))
    return <p class="card part">No plans are loaded for {place}, although insurers may sell them there.</p>;
  if (all.length === 0 && toMetal(choice.metal) === 'catastrophic' && age >= catastrophicAgeLimit)
    return (
      <p class="card part">
        Catastrophic plans are for people under {catastrophicAgeLimit}, unless they have an exemption. Choose
        a younger age to compare them.
      </p>
    );
  if (all.length === 0) {
    return (
      <p class="card part">
        No {choice.hasOffExchange ? '' : 'on-exchange '}
        {level}plans are stored for {subject}.
      </p>
    );
  }
  return (
    <>
      {warnings.length > 0 && (
        <ul class="note banner">
          {warnings.map((text) => (
            <li key={text}>{text}</li>
          ))}
        </ul>
      )}
      {stored && <BenchmarkChanges stored={stored} changed={positions} />}
      {level !== '' && (
        <PositionChart
          title={`${choice.metal} premiums by rating area`}
          subject={subject}
          areas={positions.ratingAreas}
          rows={all}
          insurer={insurer}
        />
      )}
      <div class="tools row">
        <h2 id="count" aria-live="polite">
          {count(planCount, `${level}plan`)} {insurer !== undefined && `from ${insurer}`}
        </h2>
        <SortBy sorts={sorts} value={sort} />
        <DownloadButton fileName={`market-position-${state}-${planYear}`} toSheets={toSheets} />
      </div>
      {rows.length > 0 && (
        <PositionTable rows={rows.slice((page - 1) * pageSize, page * pageSize)} positions={positions} />
      )}
      <Pages page={page} last={lastPage} />
      <section class="assumptions" aria-labelledby="method">
        <h2 id="method">How to read this</h2>
        {Object.entries(method).map(([term, text]) => (
          <p key={term}>
            <b>{term}.</b> {text}
          </p>
        ))}
        <p>{describeSource(source)}</p>
      </section>
    </>
  );
}
