import { toDollars } from '../../plan/cost-sharing.ts';
import type { Program, Quote } from '../../plan/types.ts';
import { useLoaded } from '../api.ts';
import { Link, toPremium } from '../parts.tsx';
import { noFilters, postQuote, toPublicId, toRequest } from './quotes.ts';
import { changeShopper, type Shopper } from './shopper.ts';

const programNames: Readonly<Record<Exclude<Program, 'none'>, string>> = {
  medicaid: 'Medicaid',
  'medicaid-or-chip': 'Medicaid or CHIP',
  medicare: 'Medicare',
  'state-program': 'a state health program',
};

const list = new Intl.ListFormat('en-US');

/** Says what help with the cost a household may get, or why it gets none. */
export function Savings(given: {
  readonly query: URLSearchParams;
  readonly shopper: Shopper;
  readonly quote: Quote;
  readonly onEdit: () => void;
}) {
  const { query, shopper, quote } = given;
  const { subsidy } = quote;
  const hasCredit = (subsidy?.credit ?? 0) > 0;
  return (
    <section class="savings card" aria-labelledby="savings">
      <div>
        <h2 id="savings">{hasCredit ? subsidy?.detail : 'These are full prices'}</h2>
        {subsidy === undefined && (
          <p>
            Most people get a tax credit that lowers their premium.{' '}
            <button type="button" class="link" onClick={given.onEdit}>
              Add your income
            </button>
          </p>
        )}
        {subsidy !== undefined && (
          <p>{hasCredit ? 'The premiums below already include it.' : subsidy.detail}</p>
        )}
        <Programs shopper={shopper} quote={quote} />
        {subsidy !== undefined && subsidy.steps.length > 0 && (
          <details>
            <summary>How this is calculated</summary>
            <ol class="steps">
              {subsidy.steps.map(({ text, source }) => (
                <li key={text}>
                  {text} <small>{source}</small>
                </li>
              ))}
            </ol>
          </details>
        )}
      </div>
      {subsidy !== undefined && subsidy.silverVariant !== '01' && (
        <ReducedPlan query={query} variant={subsidy.silverVariant} />
      )}
    </section>
  );
}

/** Names the people who probably get a public program instead of a plan. */
function Programs({ shopper, quote }: { readonly shopper: Shopper; readonly quote: Quote }) {
  const { people } = shopper;
  const override = (hasNoProgram: (index: number) => boolean) =>
    changeShopper({
      ...shopper,
      people: people.map((each, index) => ({ ...each, hasNoProgram: hasNoProgram(index) })),
    });
  const isSomebodyLeftOut = quote.people.some(({ isQuoted }) => !isQuoted);
  return (
    <>
      {Object.entries(programNames).map(([program, name]) => {
        const has = (index: number) => quote.people[index]?.program === program;
        const ages = people.filter((_, index) => has(index)).map(({ age }) => age);
        if (ages.length === 0) return null;
        return (
          <p key={program}>
            <b>
              {toSubject(ages, has(0))} for {name}.
            </b>{' '}
            {isSomebodyLeftOut && 'The prices below leave them out. '}
            <button
              type="button"
              class="link"
              onClick={() => override((index) => has(index) || people[index]?.hasNoProgram === true)}
            >
              Recalculate if not eligible<span class="hide"> for {name}</span>
            </button>
          </p>
        );
      })}
      {people.some(({ hasNoProgram }) => hasNoProgram) && (
        <p>
          You said that some people are not eligible for a public program. Anyone who is eligible for one
          cannot get a tax credit.{' '}
          <button type="button" class="link" onClick={() => override(() => false)}>
            Undo
          </button>
        </p>
      )}
    </>
  );
}

function toSubject(ages: readonly number[], includesFirst: boolean): string {
  const isOne = ages.length === 1;
  if (isOne && includesFirst) return 'You probably qualify';
  const numbers = list.format(ages.map(String));
  if (includesFirst || ages.some((age) => age > 18)) {
    return isOne
      ? `The person age ${numbers} probably qualifies`
      : `The people ages ${numbers} probably qualify`;
  }
  return isOne ? `Your child (${numbers}) probably qualifies` : `Your children (${numbers}) probably qualify`;
}

/** The cheapest silver plan with cost-sharing reductions, which a list by premium would hide behind bronze plans. */
function ReducedPlan({ query, variant }: { readonly query: URLSearchParams; readonly variant: string }) {
  const request = {
    ...toRequest(query),
    exchange: 'on' as const,
    filter: { metalLevel: ['Silver'] },
    services: [],
  };
  const found = useLoaded((signal) => postQuote(request, signal), JSON.stringify(request));
  const item = found.value?.items.find((each) => each.variant === variant);
  if (item === undefined || found.isOld) return null;
  return (
    <section class="reduced" aria-labelledby="reduced">
      <h3 id="reduced">You may also get {item.variantLabel} plans</h3>
      <p>You pay less for care than with other silver plans. The one with the lowest premium:</p>
      <p>
        <Link to={{ plan: toPublicId(item) }}>{item.planName ?? item.objectId}</Link>
        <br />
        <b>{toPremium(item.netPremium)} a month</b>
        {item.deductible !== undefined && `, ${toDollars(item.deductible)} deductible`}
      </p>
      <Link to={{ ...noFilters, metalLevel: 'Silver' }} class="button">
        Show only silver plans
      </Link>
    </section>
  );
}
