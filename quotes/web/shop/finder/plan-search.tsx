import { useEffect, useState } from 'preact/hooks';
import { groupBy } from '../../../../src/lib/group-by.ts';
import { toShownId, withoutVariant } from '../../../../src/plan/id.ts';
import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { useLoaded } from '../../../../web/api.ts';
import { t } from '../../../../web/language.ts';
import { describeLevel } from '../../../../web/ui/levels.ts';
import { Failure } from '../../../../web/ui/parts.tsx';
import { Slow } from '../../../../web/ui/slow.tsx';
import { splitName } from '../../../rules/plan-name.ts';
import { type NamedPlan, searchByName } from '../../../rules/renewal/name-search.ts';
import { findPlaces } from '../../find-places.ts';
import { countPlans } from '../../messages/language.ts';
import { SearchField } from '../../ui/search-field.tsx';
import { postQuote, toRequest } from './quotes.ts';

const typingPauseMs = 500;
/** A ZIP code may lie in several counties. */
const maxCounties = 4;

interface Props {
  readonly query: Query;
  /** Where to look, unless there is a `place`. */
  readonly quote?: Quote | undefined;
  /** As the shopper has typed it. */
  readonly place?: string | undefined;
  readonly chosen?: string;
  readonly onChoose: (objectId: string) => void;
}

/** Asks for the insurer and then the plan that a shopper has now. Last year's plans are loaded only for those who renew. */
export function PlanSearch(props: Props) {
  const { query, quote, chosen, onChoose } = props;
  const place = useFinished(props.place);
  const found = useLoaded(
    (signal) => loadPlans({ ...props, place }, signal),
    JSON.stringify([place ?? quote?.county, query.get('kind')]),
  );
  const all = found.isOld ? undefined : found.value;
  const [text, setText] = useState('');
  const [tapped, setTapped] = useState<string>();
  if (chosen) {
    const plan = all?.find(({ objectId }) => objectId === chosen || objectId === withoutVariant(chosen));
    return (
      <p class="chosen row">
        {plan === undefined && all?.length ? (
          <span>
            {toShownId(chosen)} <small>{t('Not sold at this address')}</small>
          </span>
        ) : (
          <PlanName plan={plan ?? { objectId: chosen }} hasInsurer />
        )}
        <button type="button" class="link" onClick={() => onChoose('')}>
          {t('Change')}
        </button>
      </p>
    );
  }
  const insurers = groupBy(all ?? [], ({ issuer }) => issuer?.trim() ?? '');
  const own = tapped === undefined ? undefined : insurers.get(tapped);
  const asksInsurer = own === undefined && text.trim() === '' && insurers.size > 1;
  const matches = searchByName(own ?? all ?? [], text);
  return (
    <div class="choices">
      <SearchField
        id="currentPlan"
        label={t('Your current plan')}
        placeholder={t('Insurer, plan name or ID')}
        maxLength={200}
        value={text}
        onInput={setText}
      />
      <Failure of={found} />
      {found.isOld && found.error === undefined && <Slow />}
      <small role="status">
        {all === undefined
          ? found.error === undefined && t('Loading…')
          : all.length === 0
            ? t(
                place === ''
                  ? 'Enter your ZIP code first.'
                  : 'We do not have last year’s plans for this place.',
              )
            : asksInsurer
              ? t('Choose your insurer.')
              : describeMatches(matches)}
      </small>
      {/* The chosen insurer's button stays, so that it keeps the focus. */}
      {[...insurers]
        .filter(([, plans]) => asksInsurer || plans === own)
        .sort(([a], [b]) => a.localeCompare(b))
        .map(([name, plans]) => (
          <button
            key={name}
            type="button"
            class={own ? 'chosen' : undefined}
            aria-expanded={own !== undefined}
            onClick={({ currentTarget }) => {
              setTapped(own ? undefined : name);
              setText('');
              // The other insurers disappear, which may move this button off the screen.
              requestAnimationFrame(() => currentTarget.parentElement?.scrollIntoView({ block: 'nearest' }));
            }}
          >
            <span translate={false}>{name || t('Other')}</span>{' '}
            <small>{own ? t('Change') : countPlans(plans.length)}</small>
          </button>
        ))}
      {!asksInsurer && (
        <div key={text} class="plan-names">
          {matches.plans.map((plan) => (
            <button key={plan.objectId} type="button" onClick={() => onChoose(plan.objectId)}>
              <PlanName plan={plan} hasInsurer={own === undefined} />
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

/** Debounces the place, so that no plans are loaded for its first letters. A partial ZIP code counts as empty. */
function useFinished(place: string | undefined): string | undefined {
  const [paused, setPaused] = useState(place);
  useEffect(() => {
    const timer = setTimeout(() => setPaused(place), typingPauseMs);
    return () => clearTimeout(timer);
  }, [place]);
  if (place === undefined || /^\d{5}/.test(place)) return place;
  return /^\d*$/.test(place) || /^\d*$/.test(paused ?? '') ? '' : paused;
}

/** Names are often alike; the ID is on the renewal notice. */
function PlanName({ plan, hasInsurer }: { readonly plan: NamedPlan; readonly hasInsurer: boolean }) {
  const id = toShownId(plan.objectId);
  const [name, extra] = splitName(plan.planName ?? id);
  const level = describeLevel(plan);
  return (
    <span translate={false}>
      {name}{' '}
      <small>
        {[extra, hasInsurer && plan.issuer, !name.includes(level) && level, id].filter(Boolean).join(' · ')}
      </small>
    </span>
  );
}

function describeMatches({ plans, isInexact }: ReturnType<typeof searchByName>): string {
  if (plans.length === 0) return t('No plan matches. Try fewer words, or the ID on your renewal notice.');
  return isInexact
    ? t('No plan has exactly this name. These come closest.')
    : t('Choose your plan, or type the name on your card.');
}

async function loadPlans({ query, quote, place }: Props, signal: AbortSignal) {
  const counties = place === undefined ? [quote] : place === '' ? [] : await findPlaces(place);
  const { coverage = 'medical', market = 'individual', planYear = quote?.planYear } = toRequest(query);
  const request = { coverage, market, ...(planYear && { planYear }), people: [{ age: 40 }], limit: 0 };
  const quotes = await Promise.all(
    counties
      .flatMap((each) => each?.county ?? [])
      .slice(0, maxCounties)
      .map((county) => postQuote({ ...request, county, include: ['previousPlans'] }, signal)),
  );
  const plans = new Map(
    quotes.flatMap(({ previousPlans = [] }) => previousPlans.map((each) => [each.objectId, each])),
  );
  return [...plans.values()].sort((a, b) =>
    (a.planName ?? '').localeCompare(b.planName ?? '', 'en', { numeric: true }),
  );
}
