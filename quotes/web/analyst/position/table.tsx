import type { MarketPositions, Position } from '../../../../src/plan/types.ts';
import { parseQuery } from '../../../../web/address/query.ts';
import { toHref } from '../../../../web/navigation/location.ts';
import { isPublished } from '../../../../web/session.ts';
import { Metal, toPremium } from '../../../../web/ui/parts.tsx';
import { describeGap, describeReach, listChanges, nameArea, nameOf, type Row } from './rows.ts';

const signDisplay = 'exceptZero';
const toDistance = (amount: number) =>
  amount.toLocaleString('en-US', { style: 'currency', currency: 'USD', signDisplay });
const toPercent = (percent: number) =>
  (percent / 100).toLocaleString('en-US', { style: 'percent', minimumFractionDigits: 1, signDisplay });

const toRange = (min: string, max: string) => (min === max ? min : `${min} to ${max}`);

/** A published site shows a plan only in a quote, which needs a county in which the plan is certainly sold. */
function toPlanHref(
  { plan, position }: Row,
  { market, planYear, age, ratingAreas }: MarketPositions,
): string | undefined {
  if (!isPublished) return toHref({ list: 'all', plan: plan.objectId }, parseQuery());
  const [county] = ratingAreas.find(({ ratingArea }) => ratingArea === position?.ratingArea)?.counties ?? [];
  if (county === undefined || !position?.isWholeArea || market !== 'individual') return undefined;
  const exchange = plan.variant === '00' ? 'any' : '';
  return toHref(
    { county, age: `${age}`, planYear: `${planYear}`, exchange, plan: plan.objectId },
    parseQuery(),
  );
}

export function PositionTable(props: { readonly rows: readonly Row[]; readonly positions: MarketPositions }) {
  const { market, planYear } = props.positions;
  const hasBenchmark = market === 'individual';
  const since = `Since ${planYear - 1}`;
  return (
    <div class="card">
      <table class="plans positions" aria-labelledby="count">
        <thead>
          <tr>
            <th scope="col">Plan</th>
            <th scope="col">Rating area</th>
            <th scope="col">Premium</th>
            <th scope="col">Rank</th>
            <th scope="col">vs. lowest</th>
            {hasBenchmark && <th scope="col">vs. benchmark</th>}
            <th scope="col">{since}</th>
          </tr>
        </thead>
        <tbody>
          {props.rows.map((row) => {
            const { plan, position, stored } = row;
            const { premium, rank, rankedCount, aboveLowest, aboveBenchmark: above } = position ?? {};
            const href = toPlanHref(row, props.positions);
            const unknown = premium === undefined ? '–' : 'Unknown';
            return (
              <tr key={`${plan.objectId} ${position?.ratingArea} ${premium}`}>
                <th scope="row">
                  {href === undefined ? nameOf(plan) : <a href={href}>{nameOf(plan)}</a>}
                  <span class="about row">
                    <Metal level={plan.metalLevel} variant={plan.variant} />
                    <small>{[plan.issuer, plan.planType].filter(Boolean).join(' · ')}</small>
                  </span>
                </th>
                <td data-label="Rating area">
                  {position === undefined ? '–' : nameArea(position.ratingArea)}
                  <small>{describeReach(row)}</small>
                </td>
                <td data-label="Premium">
                  {premium === undefined ? 'Unknown' : toPremium(premium)}
                  {stored?.premium !== undefined && stored.premium !== premium && (
                    <small>was {toPremium(stored.premium)}</small>
                  )}
                </td>
                <td data-label="Rank">
                  {rank === undefined ? (
                    '–'
                  ) : (
                    <>
                      <b>{rank}</b> of {rankedCount}
                    </>
                  )}
                  {stored?.rank !== undefined && stored.rank !== rank && (
                    <small class="moved">was {stored.rank}</small>
                  )}
                  <small>{describeGap(row)}</small>
                </td>
                <td data-label="vs. lowest">{aboveLowest === undefined ? '–' : toDistance(aboveLowest)}</td>
                {hasBenchmark && (
                  <td data-label="vs. benchmark">
                    {above === undefined ? unknown : toRange(toDistance(above.min), toDistance(above.max))}
                  </td>
                )}
                <td data-label={since}>
                  <Change position={position} />
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

function Change({ position }: { readonly position: Position | undefined }) {
  const { previous } = position ?? {};
  if (previous === undefined) return <>–</>;
  const [first] = previous;
  if (first === undefined) return <span class="soft">No match</span>;
  const changes = listChanges(position);
  if (changes.length < previous.length) return <>Unknown</>;
  return (
    <>
      {toRange(toPercent(Math.min(...changes)), toPercent(Math.max(...changes)))}
      <small>from {previous.length > 1 ? `${previous.length} plans` : toPremium(first.premium ?? 0)}</small>
    </>
  );
}
