import { toPriorYearId } from '../plan/id.ts';
import { findKind } from '../plan/kind.ts';
import { listPlans, useLoaded } from './api.ts';
import { type Cell, type Compared, listRows } from './compare-rows.ts';
import { maxCompared } from './compared.tsx';
import { CopyLink } from './finder/copy-link.tsx';
import { CostChart } from './finder/cost-chart.tsx';
import { FictionalNote, OfferNotes } from './finder/notes.tsx';
import { findOffer, toRequest } from './finder/quotes.ts';
import { toHref } from './location.ts';
import { Link, Loaded, Metal, toCount, useTitle } from './parts.tsx';
import { toggle } from './search.ts';

/** Compares up to four plans, and each with itself a year earlier. */
export function Compare({ query }: { readonly query: URLSearchParams }) {
  const ids = query.getAll('plan').slice(0, maxCompared);
  const found = useLoaded((signal) => load(ids, query, signal), JSON.stringify([ids, toRequest(query)]));
  const title = `Compare ${toCount(ids.length, 'plan')}`;
  useTitle(title);
  const back = { view: '', plan: '', compare: ids };
  return (
    <>
      <div class="head">
        <p>
          <Link to={back}>← Back to plans</Link>
        </p>
        <h1>{title}</h1>
      </div>
      <Loaded of={found}>
        {(plans) => {
          if (plans.length === 0) return <p class="card part">Choose plans in the list.</p>;
          const groups = listRows(plans);
          const quote = plans.findLast(({ offer }) => offer)?.offer?.quote;
          const hidden = groups.flatMap(([, rows]) => rows).filter(({ isSame }) => isSame).length;
          return (
            <>
              <FictionalNote plans={plans.map(({ plan }) => plan)} />
              <CostChart plans={plans} />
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
                  <button type="button" class="wide" onClick={() => print()}>
                    Print
                  </button>
                </span>
              </div>
              <div class="card">
                <table class="compare" aria-label="Plans side by side">
                  <thead>
                    <tr>
                      <th scope="col">
                        <span class="hide">What</span>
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
              <p>
                <small>The lowest amount in a row is bold.</small>
              </p>
              {quote !== undefined && <OfferNotes query={query} quote={quote} />}
            </>
          );
        }}
      </Loaded>
    </>
  );
}

function CellText({ of: { text, isLowest, change, notes } }: { readonly of: Cell }) {
  return (
    <>
      {isLowest ? <b>{text}</b> : text}
      {change !== undefined && <small class={change.startsWith('+') ? 'more' : ''}>{change}</small>}
      {notes.map((note) => (
        <small key={note}>{note}</small>
      ))}
    </>
  );
}

async function load(
  ids: readonly string[],
  query: URLSearchParams,
  signal: AbortSignal,
): Promise<Compared[]> {
  if (ids.length === 0) return [];
  const offers = await Promise.all(ids.map((id) => findOffer(query, id, signal)));
  const storedIds = ids.map((id, index) => offers[index]?.item.objectId ?? id);
  const objectId = [...new Set(storedIds.flatMap((id) => [id, toPriorYearId(id) ?? id]))];
  const { items } = await listPlans({ objectId, include: ['plan'] }, signal);
  const find = (id: string | undefined) => items.find((each) => each.objectId === id)?.plan;
  return ids.flatMap((id, index) => {
    const plan = find(storedIds[index]);
    if (plan === undefined) return [];
    const { objectId, planName: name = objectId } = plan;
    return [{ id, name, plan, offer: offers[index], earlier: find(toPriorYearId(objectId)) }];
  });
}
