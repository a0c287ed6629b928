import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { nameIssuer } from '../../plan/id.ts';
import { findKind } from '../../plan/kind.ts';
import type { Renewal } from '../../plan/types.ts';
import { listRenewalFigures } from '../finder/figures.ts';
import { FictionalNote, listAssumptions } from '../finder/notes.tsx';
import type { Offer } from '../finder/quotes.ts';
import { describeShopper, readShopper } from '../finder/shopper.ts';
import { Metal, toCount, toPremium, toShownId } from '../parts.tsx';
import { type Compared, type Comparison, findNewestQuote, listCaveats, type Row } from './rows.ts';

/** As many as fit on one page with four plans. */
const maxServices = 8;
const brokerKey = 'planbase-broker';

interface ProposalProps {
  readonly query: URLSearchParams;
  readonly plans: readonly Compared[];
  readonly rows: Comparison;
  readonly renewal: Renewal | undefined;
}

/** The comparison as a document for a client, which only paper shows, and the form that prints it. Names are sent nowhere. */
export function Proposal(given: ProposalProps) {
  const [client, setClient] = useState('');
  const [broker, setBroker] = useState(() => localStorage.getItem(brokerKey) ?? '');
  const [isComplete, setComplete] = useState(false);
  return (
    <>
      <form
        class="print card part row"
        aria-label="Proposal"
        onSubmit={(event) => {
          event.preventDefault();
          localStorage.setItem(brokerKey, broker);
          print();
        }}
      >
        <NameField id="client" label="Prepared for" value={client} onInput={setClient} />
        <NameField id="broker" label="Prepared by (broker)" value={broker} onInput={setBroker} />
        <label class="check">
          <input
            type="checkbox"
            id="complete"
            checked={isComplete}
            onChange={() => setComplete(!isComplete)}
          />
          Attach all benefits
        </label>
        <button type="submit" class="go">
          Print proposal
        </button>
      </form>
      <Document {...given} client={client.trim()} broker={broker.trim()} isComplete={isComplete} />
    </>
  );
}

function NameField(given: {
  readonly id: string;
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
}) {
  return (
    <div class="field">
      <label for={given.id}>{given.label}</label>
      <input
        id={given.id}
        maxLength={100}
        autocomplete="off"
        value={given.value}
        onInput={({ currentTarget }) => given.onInput(currentTarget.value)}
      />
    </div>
  );
}

function Document(
  given: ProposalProps & { readonly client: string; readonly broker: string; readonly isComplete: boolean },
) {
  const { query, plans, rows, renewal, client, broker } = given;
  const quote = findNewestQuote(plans);
  const services = [...rows.mainCare, ...rows.otherCare];
  const leftOut = services.length - maxServices;
  const zipCode = query.get('zipCode');
  const place = quote && [quote.countyName, zipCode].filter(Boolean).join(' ');
  const shopper = readShopper(query);
  const covered = shopper.people.filter((_, index) => quote?.people[index]?.isQuoted).map(({ age }) => age);
  // The current plan's own caveat has last year's ages.
  const renewalNotes = (renewal?.notes ?? [])
    .filter(({ code }) => code !== 'year-younger')
    .map(({ text }) => text);
  const about = {
    'Prepared for': client,
    'Prepared by': broker,
    Date: new Date().toLocaleDateString('en-US', { dateStyle: 'long' }),
    Household: place && describeShopper(shopper, place),
    'Ages covered': covered.length < shopper.people.length ? covered.join(', ') : '',
  };
  return (
    <article class="proposal" aria-labelledby="proposal">
      <h1 id="proposal">
        {quote === undefined ? 'Plan comparison' : `Coverage proposal for ${quote.planYear}`}
      </h1>
      <dl class="row">
        {Object.entries(about).map(
          ([name, text]) =>
            text && (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{text}</dd>
              </div>
            ),
        )}
      </dl>
      <FictionalNote plans={plans.map(({ plan }) => plan)} />
      {renewal !== undefined && (
        <p>
          <b>{renewal.detail}</b> {listRenewalFigures(renewal).map(({ name, text }) => `${name}: ${text}. `)}
        </p>
      )}
      <table>
        <thead>
          <tr>
            <td />
            {plans.map(({ id, name, plan }) => (
              <th key={id} scope="col">
                <small>{[plan.planYear, findRole(plan.objectId, renewal)].filter(Boolean).join(' · ')}</small>
                <b>{name}</b> <Metal level={plan.metalLevel} variant={findKind(plan).variant} />
                <small>{[nameIssuer(plan), plan.planType].filter(Boolean).join(' · ')}</small>
                <small>ID {toShownId(plan.objectId)}</small>
              </th>
            ))}
          </tr>
        </thead>
        {quote !== undefined && <Premiums plans={plans} />}
        <Rows of={rows.costs.filter(({ name }) => name !== 'Monthly premium')} />
        <Rows of={services.slice(0, maxServices)} />
        <tbody>
          <PlanRow name="Summary of Benefits and Coverage (SBC)" plans={plans}>
            {({ plan: { documents: { sbc } = {} } }) =>
              sbc === undefined ? 'Ask the insurer' : <a href={sbc}>{sbc}</a>
            }
          </PlanRow>
        </tbody>
      </table>
      <p>
        <b>
          This page shows in-network costs only
          {leftOut > 0 && `, and leaves out ${toCount(leftOut, 'more benefit')}`}.
        </b>{' '}
        {given.isComplete ? 'The complete comparison follows.' : 'Each plan’s SBC has the details.'}
      </p>
      {quote !== undefined && (
        <footer>
          {[...new Set([...renewalNotes, ...listCaveats(plans), ...listAssumptions(query, quote)])].join(' ')}
          <p>
            <b>{quote.disclaimer}</b>
          </p>
        </footer>
      )}
    </article>
  );
}

function findRole(objectId: string, renewal: Renewal | undefined): string | undefined {
  if (objectId === renewal?.previous.objectId) return 'Current plan';
  return objectId === renewal?.objectId ? 'Renewal' : undefined;
}

function Premiums({ plans }: { readonly plans: readonly Compared[] }) {
  const afterCredit = (offer: Offer | undefined, name: 'credit' | 'netPremium') => {
    if (offer === undefined) return '–';
    const { subsidy } = offer.quote;
    return subsidy !== undefined && subsidy.credit === undefined ? 'Unknown' : toPremium(offer.item[name]);
  };
  const hasSubsidy = plans.some(({ offer }) => offer?.quote.subsidy);
  return (
    <tbody class="premiums">
      <PlanRow name={hasSubsidy ? 'Monthly premium before credit' : 'Monthly premium'} plans={plans}>
        {({ offer }) => (offer === undefined ? 'No quote' : toPremium(offer.item.premium))}
      </PlanRow>
      {hasSubsidy && (
        <>
          <PlanRow name="Estimated tax credit" plans={plans}>
            {({ offer }) => afterCredit(offer, 'credit')}
          </PlanRow>
          <PlanRow name="Monthly premium after credit" plans={plans}>
            {({ offer }) => afterCredit(offer, 'netPremium')}
          </PlanRow>
        </>
      )}
    </tbody>
  );
}

function PlanRow(given: {
  readonly name: string;
  readonly plans: readonly Compared[];
  readonly children: (plan: Compared) => ComponentChildren;
}) {
  return (
    <tr>
      <th scope="row">{given.name}</th>
      {given.plans.map((each) => (
        <td key={each.id}>{given.children(each)}</td>
      ))}
    </tr>
  );
}

function Rows({ of: rows }: { readonly of: readonly Row[] }) {
  return (
    <tbody>
      {rows.map(({ name, cells }) => (
        <tr key={name}>
          <th scope="row">{name}</th>
          {cells.map(({ text, notes }, index) => (
            <td key={index}>
              {text} <small>{notes.join('. ')}</small>
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  );
}
