import { count } from '../../../../src/lib/count.ts';
import { groupBy } from '../../../../src/lib/group-by.ts';
import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import type { MarketPositions } from '../../../../src/plan/types.ts';
import { toPremium } from '../../../../web/ui/parts.tsx';
import { nameArea, nameOf, type Row } from './rows.ts';

/** Shows each plan of one metal level as a dot on the line of its rating area. All lines have the same scale. */
export function PositionChart(props: {
  readonly title: string;
  readonly subject: string;
  readonly areas: MarketPositions['ratingAreas'];
  readonly rows: readonly Row[];
  /** Whose plans stand out. */
  readonly insurer: string | undefined;
}) {
  const { title, subject, areas, rows, insurer } = props;
  const dots = rows.flatMap(({ plan, position }) =>
    position?.premium === undefined ? [] : { ...position, plan, premium: position.premium },
  );
  if (dots.length === 0) return null;
  const byArea = groupBy(dots, ({ ratingArea }) => ratingArea);
  const lines = areas
    .map(({ ratingArea, benchmarks }) => ({
      ratingArea,
      plans: byArea.get(ratingArea)?.sort((a, b) => a.premium - b.premium) ?? [],
      benchmarks: [...new Set(benchmarks.flatMap(({ premium }) => premium ?? []))],
    }))
    .filter(({ plans }) => plans.length > 0);
  const served = new Set(
    rows.filter(({ plan }) => plan.issuer === insurer).map(({ position }) => position?.ratingArea),
  );
  const benchmarks = lines.flatMap((line) => line.benchmarks);
  const ticks = listTicks([...dots.map(({ premium }) => premium), ...benchmarks]);
  const [low = 0, high = 1] = [ticks[0], ticks.at(-1)];
  const toX = (amount: number) => `${(100 * (amount - low)) / (high - low)}%`;
  return (
    <figure class="strips card part">
      <figcaption>
        <h2>{title}</h2>
        <p class="soft">{subject}</p>
        <p class="row">
          {insurer !== undefined && <Key kind="own" text={insurer} />}
          <Key kind="rival" text={insurer === undefined ? 'One plan' : 'Other insurers'} />
          {benchmarks.length > 0 && <Key kind="benchmark" text="Benchmark (can differ by county)" />}
        </p>
      </figcaption>
      <ol>
        {lines.map(({ ratingArea, plans, benchmarks: marks }) => {
          const own = plans.filter(({ plan }) => insurer !== undefined && plan.issuer === insurer);
          const [best] = insurer === undefined ? plans : own;
          return (
            <li key={ratingArea}>
              <span>{nameArea(ratingArea)}</span>
              <svg aria-hidden="true">
                {ticks.map((tick) => (
                  <line key={tick} class="grid" x1={toX(tick)} x2={toX(tick)} y2="100%" />
                ))}
                {/* The insurer's own plans come last, so that they lie on top. */}
                {[...plans.filter((dot) => !own.includes(dot)), ...own].map((dot) => (
                  <circle
                    key={`${dot.plan.objectId} ${dot.premium}`}
                    class={own.includes(dot) ? 'own' : 'rival'}
                    cx={toX(dot.premium)}
                    cy="50%"
                    r="5"
                  >
                    <title>{`${nameOf(dot.plan)}: ${toPremium(dot.premium)}, rank ${dot.rank}`}</title>
                  </circle>
                ))}
                {marks.map((mark) => (
                  <line key={mark} class="benchmark" x1={toX(mark)} x2={toX(mark)} y1="12%" y2="88%" />
                ))}
              </svg>
              {best === undefined && <small>{served.has(ratingArea) ? 'No rate' : 'No plans'}</small>}
              {best !== undefined && insurer !== undefined && (
                <span>
                  Best <b>{best.rank}</b> of {best.rankedCount}
                </span>
              )}
              {best !== undefined && insurer === undefined && (
                <span>{count(best.rankedCount ?? 0, 'plan')}</span>
              )}
            </li>
          );
        })}
        <li aria-hidden="true">
          <span />
          <svg aria-hidden="true">
            {ticks.map((tick) => (
              <text key={tick} x={toX(tick)} y="75%" text-anchor="middle">
                {toDollars(tick)}
              </text>
            ))}
          </svg>
        </li>
      </ol>
    </figure>
  );
}

function Key({ kind, text }: { readonly kind: 'own' | 'rival' | 'benchmark'; readonly text: string }) {
  return (
    <small class="check">
      <svg viewBox="0 0 16 16" aria-hidden="true">
        {kind === 'benchmark' ? (
          <path class={kind} d="M8 1v14" />
        ) : (
          <circle class={kind} cx="8" cy="8" r="5" />
        )}
      </svg>
      {text}
    </small>
  );
}

const steps = [5, 10, 20, 25, 50, 100, 200, 250, 500, 1_000, 5_000];

/** Returns two to six round amounts that enclose all others. */
function listTicks(amounts: readonly number[]): number[] {
  const low = amounts.reduce((a, b) => Math.min(a, b));
  const high = amounts.reduce((a, b) => Math.max(a, b));
  const step = steps.find((each) => high - low <= 4 * each) ?? 25_000;
  const first = Math.floor(low / step);
  const count = Math.max(Math.ceil(high / step) - first, 1) + 1;
  return Array.from({ length: count }, (_, at) => (first + at) * step);
}
