import { t } from '../../../../web/language.ts';
import { Field } from '../../../../web/ui/field.tsx';
import type { Answering } from './answers.ts';

/** What changes a price, but is about no single person. */
export function HouseholdFacts({ answers, onChange, minSize }: Answering & { readonly minSize: number }) {
  return (
    <>
      <Field for="householdSize" label={t('People on your tax return')}>
        <input
          id="householdSize"
          type="number"
          min={minSize}
          max={50}
          aria-describedby="why-size"
          value={answers.householdSize}
          onInput={({ currentTarget }) => onChange({ householdSize: currentTarget.value })}
        />
        <small id="why-size">
          {t('Needed only if your return includes people who are not listed above.')}
        </small>
      </Field>
      <label class="check">
        <input
          type="checkbox"
          checked={answers.hasExemption}
          onChange={() => onChange({ hasExemption: !answers.hasExemption })}
        />
        {t('We have a hardship or affordability exemption, so show catastrophic plans')}
      </label>
    </>
  );
}
