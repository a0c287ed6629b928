import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { focusContent } from '../../../../web/navigation/focus.ts';
import { navigate, toHref } from '../../../../web/navigation/location.ts';
import { OnDemand } from '../../../../web/ui/on-demand.tsx';
import { Link } from '../../../../web/ui/parts.tsx';
import { openSheet, Sheet } from '../../../../web/ui/sheet.tsx';
import { readShopper } from '../../address/shopper.ts';
import { readKind, toPublicId } from './quotes.ts';
import { useYears } from './years.ts';

const load = () => import('./extras.ts');

/** What shoppers ask next. */
export function Questions({ query, quote }: { readonly query: Query; readonly quote: Quote }) {
  const year = quote.planYear - 1;
  const canRenew = useYears(quote).includes(year);
  // An off-exchange plan costs the same at every income.
  const shown = [quote.renewal?.item, quote.picks?.[0]?.item].find((item) => item && item.variant !== '00');
  const picked = (quote.picks ?? []).map(({ item }) => toPublicId(item));
  const renew = (currentPlan: string) => {
    navigate(toHref({ currentPlan }));
    document.querySelector<HTMLDialogElement>('#current')?.close();
    focusContent();
  };
  return (
    <>
      <nav class="card questions screen" aria-label={t('More questions')}>
        {readKind(query) !== 'dental' && (
          <button type="button" class="onward" aria-haspopup="dialog" onClick={() => openSheet('care')}>
            {t('Add my drugs and care')}
          </button>
        )}
        {quote.subsidy && (
          <Link to={{ view: 'income', plan: shown ? toPublicId(shown) : '' }} class="onward">
            {t('What if my income changes?')}
          </Link>
        )}
        {picked.length > 1 && !quote.renewal && !query.has('compare') && (
          // Cards show no checkboxes until plans are being compared.
          <Link to={{ view: 'compare', plan: picked, compare: picked }} class="onward">
            {t('Compare these {count}', { count: picked.length })}
          </Link>
        )}
        {canRenew && (
          <button type="button" class="onward" aria-haspopup="dialog" onClick={() => openSheet('current')}>
            {t(quote.renewal ? 'I had another plan in {year}' : 'Compare with my {year} plan', { year })}
          </button>
        )}
      </nav>
      <Sheet id="care" label={t('My care and drugs')} done={t('See my plans')} isDoneNext>
        <OnDemand load={load}>
          {({ MyCare }) => <MyCare shopper={readShopper(query)} quote={quote} />}
        </OnDemand>
      </Sheet>
      <Sheet id="current" label={t('Find your {year} plan', { year })}>
        <OnDemand load={load}>
          {({ PlanSearch }) => <PlanSearch query={query} quote={quote} onChoose={renew} />}
        </OnDemand>
      </Sheet>
    </>
  );
}
