import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { Band } from '../../../../web/ui/band.tsx';
import { useTitle } from '../../../../web/ui/parts.tsx';
import { CostBar } from '../../ui/cost-bar.tsx';
import { HouseholdForm } from './household-form.tsx';

const example = { premiums: 1_800, expected: 3_400, badYear: 6_200, worstCase: 9_000 };

/** The first view, also shown for an invalid link. */
export function Start(props: { readonly query: Query; readonly refusal?: string }) {
  useTitle(t('Find a health plan'));
  return (
    <div class="start">
      <Band
        title={t('See what a health plan will really cost you.')}
        text={t('We add up premiums and care for the whole year. We do not save your answers.')}
      >
        <div class="example wide">
          <p class="tag">{t('An example')}</p>
          <CostBar of={example} scale={example.worstCase} />
        </div>
      </Band>
      <div class="card part">
        <HouseholdForm query={props.query} refusal={props.refusal} />
      </div>
    </div>
  );
}
