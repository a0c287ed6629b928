import { toPriorYearId, withoutVariant } from '../../plan/id.ts';
import { findKind } from '../../plan/kind.ts';
import { listPlans, useLoaded } from '../api.ts';
import { CopyLink } from '../finder/copy-link.tsx';
import { FictionalNote, OfferNotes } from '../finder/notes.tsx';
import { findOffer, findRenewal, isQuoted, listVariantIds } from '../finder/quotes.ts';
import { toHref } from '../location.ts';
import { Link, Loaded, Metal, toCount, useTitle } from '../parts.tsx';
import { toggle } from '../search/search.ts';
import { maxCompared } from './compared.tsx';
import { CostChart } from './cost-chart.tsx';
import { Proposal } from './proposal.tsx';
import { type Cell, type Compared, type Comparison, findNewestQuote, listCaveats, listRows } from './rows.ts';

/** Compares up to four plans, and each with itself a year earlier. It prints as a proposal. */
export function Compare({ query }: { readonly query: URLSearchParams }) {
  const ids = query.getAll('plan').slice(0, maxCompared);
  const found = useLoaded((signal) => load(ids, query, signal), `${query}`);
  const title = `Compare ${toCount(ids.length, 'plan')}`;
  useTitle(title);
  // The current plan is last year's, and cannot be chosen.
  const choices = ids.filter((id) => withoutVariant(id) !== withoutVariant(query.get('currentPlan') ?? ''));
  const back = { view: '', plan: '', compare: choices };
  return (
    <>
      <div class="head screen">
        <p>
          <Link to={back}>← Back to plans</Link>
        </p>
        <h1>{title}</h1>
      </div>
      <Loaded of={found}>
        {({ plans, renewal }) => {
          if (plans.length === 0) return <p class="card part">Select plans in the list to compare them.</p>;
          const rows = listRows(plans);
          const quote = findNewestQuote(plans);
          const hidden = Object.values(rows)
            .flat()
            .filter(({ isSame }) => isSame).length;
          return (
            <>
              <Proposal query={query} plans={plans} rows={rows} renewal={renewal} />
              <div class="screen">
                <FictionalNote plans={plans.map(({ plan }) => plan)} />
                <CostChart plans={plans.filter(({ id }) => choices.includes(id))} />
                <div class="tools row">
                  <span class="row">
                    <input type="checkbox" id="only" defaultChecked />
                    <label for="only">
                      Only differences <small class="wide">(hides {toCount(hidden, 'row')})</small>
                    </label>
                  </span>
                  <span class="row push">
                    {ids.length < maxCompared && (
                      <Link to={back} class="button">
                        Add a plan
                      </Link>
                    )}
                    <CopyLink />
                  </span>
                </div>
              </div>
              <div class="attachment">
                <Table plans={plans} rows={rows} ids={ids} />
                <p>
                  <small>The lowest amount in each row is bold. {listCaveats(plans).join(' ')}</small>
                </p>
              </div>
              <div class="screen">{quote !== undefined && <OfferNotes query={query} quote={quote} />}</div>
            </>
          );
        }}
      </Loaded>
    </>
  );
}

function Table(given: {
  readonly plans: readonly Compared[];
  readonly rows: Comparison;
  readonly ids: readonly string[];
}) {
  const { plans, ids } = given;
  const { costs, mainCare, otherCare, network, about } = given.rows;
  const groups = Object.entries({
    'What it costs': costs,
    'What you pay for care': mainCare,
    'Other care': [...otherCare, ...network],
    'About the plan': about,
  }).filter(([, rows]) => rows.length > 0);
  return (
    <div class="card">
      <table class="compare" aria-label="Plans side by side">
        <thead>
          <tr>
            <th scope="col">
              <span class="hide">Item</span>
            </th>
            {plans.map(({ id, name, plan }) => (
              <th key={id} scope="col">
                <Link to={{ plan: toggle(ids, id) }} class="button plain">
                  <span class="hide">Remove {name}</span>
                  <span aria-hidden="true">×</span>
                </Link>
                <a href={toHref({ view: '', plan: id, compare: ids })}>{name}</a>
                <Metal level={plan.metalLevel} variant={findKind(plan).variant} />{' '}
                <small>{plan.planYear}</small>
              </th>
            ))}
          </tr>
        </thead>
        {groups.map(([group, rows]) => (
          <tbody key={group} class={rows.every(({ isSame }) => isSame) ? 'same' : ''}>
            <tr class="group">
              <th scope="rowgroup" colSpan={plans.length + 1}>
                {group}
              </th>
            </tr>
            {rows.map(({ name, cells, isSame }) => (
              <tr key={name} class={isSame ? 'same' : ''}>
                <th scope="row">{name}</th>
                {cells.map((cell, index) => (
                  <td key={plans[index]?.id}>
                    <CellText of={cell} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </div>
  );
}

function CellText({ of: { text, isLowest, change, notes, outside } }: { readonly of: Cell }) {
  return (
    <>
      {isLowest ? <b>{text}</b> : text}
      {change !== undefined && <small class={change.startsWith('+') ? 'more' : ''}>{change}</small>}
      {notes.map((note) => (
        <small key={note}>{note}</small>
      ))}
      {outside !== undefined && <small>Out of network: {outside}</small>}
    </>
  );
}

async function load(ids: readonly string[], query: URLSearchParams, signal: AbortSignal) {
  const [renewal, ...plans] = await Promise.all([
    query.has('currentPlan') && isQuoted(query) ? findRenewal(query, signal) : undefined,
    ...ids.map((id) => loadPlan(id, ids, query, signal)),
  ]);
  return { renewal, plans: plans.filter((plan) => plan !== undefined) };
}

async function loadPlan(
  id: string,
  ids: readonly string[],
  query: URLSearchParams,
  signal: AbortSignal,
): Promise<Compared | undefined> {
  const offer = await findOffer(query, id, signal, ids);
  const storedId = offer?.item.objectId ?? id;
  const earlierId = toPriorYearId(storedId);
  const wanted = [storedId, earlierId ?? []].flat();
  const objectId = offer === undefined ? wanted : wanted.flatMap(listVariantIds);
  const { items } = await listPlans({ objectId, include: ['plan'] }, signal);
  const find = (id: string | undefined) => items.find((each) => each.objectId === id)?.plan;
  const plan = find(storedId);
  return plan && { id, name: plan.planName ?? storedId, plan, offer, earlier: find(earlierId) };
}
