import type { Plan } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { isMinor } from '../../../rules/expected/notes.ts';
import { toYearCosts } from '../../../rules/expected/year-costs.ts';
import { hasDeductible } from '../../../rules/quote/has-deductible.ts';
import { say } from '../../messages/language.ts';
import { Axis, BarKey, CostBar, toScale } from '../../ui/cost-bar.tsx';
import { type Figure, Figures } from '../../ui/figures.tsx';
import { titleCosts } from '../../ui/period.ts';
import type { QuotedPlan } from '../finder/quotes.ts';
import { listFigures, noteCovered } from './figures.ts';

const inBar: readonly Figure['term'][] = ['expectedCost', 'badYear', 'worstCase'];

/** A plan's main amounts, and its cost bar. */
export function Costs(props: {
  readonly query: Query;
  readonly plan: Plan;
  readonly offer: QuotedPlan | undefined;
}) {
  const { query, plan, offer } = props;
  const costs = offer && toYearCosts(offer.item);
  const covered = offer ? noteCovered(offer.quote) : [];
  const figures = listFigures(query, plan, offer)
    .filter(({ term }) => costs === undefined || !inBar.includes(term))
    .map((each) => (each.term === 'premium' ? { ...each, notes: [...each.notes, ...covered] } : each));
  return (
    <section class="costs" aria-label={t('What it costs')}>
      <Figures of={figures} />
      {offer && costs && (
        <div class="year part">
          <h2>{titleCosts(costs.months)}</h2>
          <CostBar of={costs} scale={toScale([offer.item])} />
          <Axis scale={toScale([offer.item])} />
          <BarKey />
          {(costs.months ?? 12) < 12 && hasDeductible(offer.item) && (
            <small>{t('The whole deductible applies, and starts over in January.')}</small>
          )}
          {offer.item.notes?.filter(isMinor).map((note) => (
            <small key={note.code}>{say.planNote(note)}</small>
          ))}
        </div>
      )}
    </section>
  );
}
