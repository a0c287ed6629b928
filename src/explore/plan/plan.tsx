import { nameIssuer, toPriorYearId } from '../../plan/id.ts';
import { findKind } from '../../plan/kind.ts';
import { listPlans, useLoaded } from '../api.ts';
import { maxCompared } from '../compare/compared.tsx';
import { CopyLink } from '../finder/copy-link.tsx';
import { listOfferFigures, listPlanFigures } from '../finder/figures.ts';
import { FictionalNote, OfferNotes } from '../finder/notes.tsx';
import { Figures, listTraits } from '../finder/offer-card.tsx';
import { findOffer, isQuoted, type Offer, readShopperPlan, toRequest } from '../finder/quotes.ts';
import { DocumentLinks, Link, Loaded, Metal, useTitle } from '../parts.tsx';
import { toStateName } from '../search/search.ts';
import { readToken } from '../session.ts';
import { readStored } from './edit-price.tsx';
import { History } from './history.tsx';
import { Prices } from './prices.tsx';

/** Changes of others appear within this time. */
const refreshMs = 2_000;

interface PlanProps {
  readonly query: URLSearchParams;
  readonly id: string;
}

/** One plan with its prices, documents and changes. A shopper sees the variant that they would get. */
export function PlanView({ query, id }: PlanProps) {
  const found = useLoaded(
    async (signal) => ({ offer: await findOffer(query, id, signal) }),
    JSON.stringify(toRequest(query)),
  );
  return (
    <Loaded of={found}>
      {({ offer }) => <StoredPlan query={query} id={id} offer={offer} onChanged={found.retry} />}
    </Loaded>
  );
}

function StoredPlan(
  given: PlanProps & { readonly offer: Offer | undefined; readonly onChanged: () => void },
) {
  const { query, id, offer } = given;
  const storedId = offer?.item.objectId ?? id;
  const isSignedIn = readToken() !== null;
  const found = useLoaded(
    // Only editing and the history need the entity tag, and with it a request that names the variant.
    async (signal) =>
      isSignedIn ? readStored(storedId, signal) : { plan: await readShopperPlan(storedId, signal), etag: '' },
    storedId,
    isSignedIn ? refreshMs : undefined,
  );
  const reload = () => {
    found.retry();
    given.onChanged();
  };
  const { planName = id, planYear } = found.value?.plan ?? {};
  useTitle([planName, planYear].filter(Boolean).join(', '));
  const compared = query.getAll('compare');
  return (
    <Loaded of={found}>
      {({ plan, etag }) => {
        const { variant, isDental } = findKind(plan);
        const about = [
          nameIssuer(plan),
          plan.planType,
          toStateName(plan.state),
          planYear,
          storedId.split(':').at(-2) ?? storedId,
        ];
        return (
          <>
            <div class="head">
              <p>
                <Link to={{ plan: '', view: '' }}>← Back to plans</Link>
              </p>
              <div class="row">
                <h1>{planName}</h1> <Metal level={plan.metalLevel} variant={variant} />
                <span class="row push">
                  {compared.length < maxCompared && !compared.includes(id) && (
                    <Link to={{ plan: '', view: '', compare: [...compared, id] }} class="button">
                      Add to comparison
                    </Link>
                  )}
                  <LastYear id={id} />
                  <CopyLink />
                  <button type="button" class="wide" onClick={() => print()}>
                    Print
                  </button>
                </span>
              </div>
              <p>{[...about, ...(offer ? listTraits(offer.item) : [])].filter(Boolean).join(' · ')}</p>
            </div>
            <FictionalNote plans={[plan]} />
            {offer === undefined && isQuoted(query) && (
              <p class="note banner">
                We have no premium for your household in this plan. It may not be offered to you.
              </p>
            )}
            {offer?.item.notes?.map(({ code, text }) => (
              <p key={code} class="note banner">
                {text}
              </p>
            ))}
            <Figures
              class="card"
              of={offer ? listOfferFigures(offer.item, isDental) : listPlanFigures(plan)}
            />
            <div class="two">
              <Prices plan={plan} onSaved={reload} />
              <div>
                {Object.keys(plan.documents ?? {}).length > 0 && (
                  <section class="card part side" aria-labelledby="documents">
                    <h2 id="documents">Documents</h2>
                    <DocumentLinks documents={plan.documents} />
                  </section>
                )}
                {isSignedIn && <History plan={plan} etag={etag} onUndone={reload} />}
                {offer !== undefined && <OfferNotes query={query} quote={offer.quote} />}
              </div>
            </div>
          </>
        );
      }}
    </Loaded>
  );
}

/** A link to the comparison with the plan of last year, if there is one. */
function LastYear({ id }: { readonly id: string }) {
  const earlier = toPriorYearId(id);
  const found = useLoaded(
    async (signal) => (earlier === undefined ? [] : (await listPlans({ objectId: [earlier] }, signal)).items),
    id,
  );
  const [last] = found.value ?? [];
  if (last === undefined) return null;
  return (
    <Link to={{ view: 'compare', plan: [last.objectId, id] }} class="button">
      Compare with {last.planYear}
    </Link>
  );
}
