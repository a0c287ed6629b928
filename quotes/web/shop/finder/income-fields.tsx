import { t } from '../../../../web/language.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { Options } from '../../ui/options.tsx';
import type { Answering } from './answers.ts';
import { AmountInput } from './income.tsx';

/** Asks for the year's income, or for its two parts if it has changed. */
export function IncomeFields(
  props: Answering & {
    readonly year: number;
    /** Whether the place is known to have plans for that year. */
    readonly isYearKnown: boolean;
    /** Whether a part of that year has passed. */
    readonly canChange: boolean;
  },
) {
  const { answers, onChange, year, canChange } = props;
  const hasChanged = canChange && answers.hasIncomeChanged;
  const label = props.isYearKnown
    ? t('Household income in {year}', { year })
    : t('Expected household income');
  return (
    <div class="question">
      {hasChanged ? <p>{label}</p> : <label for="income">{label}</label>}
      <small id="which-income">
        {t('Before taxes, after business expenses and pre-tax savings. A guess is fine.')}
      </small>
      {!hasChanged && (
        <div class="per">
          <AmountInput {...props} name="income" describedBy="which-income" />
          <Options
            name="period"
            label={t('Per')}
            texts={{ year: t('Year'), month: t('Month') }}
            value={answers.period}
            onChange={(period) => onChange({ period })}
          />
        </div>
      )}
      {canChange && (
        <label class="check">
          <input
            type="checkbox"
            checked={hasChanged}
            onChange={() => onChange({ hasIncomeChanged: !hasChanged })}
          />
          {t('My income has changed')}
        </label>
      )}
      {hasChanged && (
        <>
          <Field for="earnedIncome" label={t('Earned so far this year')}>
            <AmountInput {...props} name="earnedIncome" />
          </Field>
          <Field for="monthlyIncome" label={t('Monthly income from now on')}>
            <AmountInput {...props} name="monthlyIncome" describedBy="which-monthly" />
            <small id="which-monthly">{t('Include unemployment benefits.')}</small>
          </Field>
        </>
      )}
    </div>
  );
}
