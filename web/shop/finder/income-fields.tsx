import { useState } from 'preact/hooks';
import { fromCents, toCents } from '../../../insurance/rules/money.ts';
import { canIncomeHaveChanged, findChangedIncome } from '../../../insurance/rules/subsidy/changed-income.ts';
import type { Shopper } from '../../address/shopper.ts';
import { t } from '../../messages/language.ts';
import { Field } from '../../ui/field.tsx';
import { Options } from '../../ui/options.tsx';
import { IncomeInput, readIncome } from './income.tsx';

type Incomes = Pick<Shopper, 'income' | 'earnedIncome' | 'monthlyIncome' | 'confirmedIncome'>;

/** Reads `IncomeFields`. Returns undefined if a changed income lacks one of its two amounts. */
export function readIncomes(form: HTMLFormElement, shopper: Shopper): Incomes | undefined {
  const [income, earnedIncome, monthlyIncome] = (['income', 'earnedIncome', 'monthlyIncome'] as const).map(
    (name) => readIncome(form, name),
  );
  const data = new FormData(form);
  if (data.has('hasChanged'))
    return earnedIncome === undefined || monthlyIncome === undefined
      ? undefined
      : { earnedIncome, ...findChangedIncome(earnedIncome, monthlyIncome, new Date()) };
  const isMonthly = income !== undefined && data.get('period') === 'month';
  const yearly = isMonthly ? fromCents(12 * toCents(income)) : income;
  return {
    income: yearly,
    earnedIncome,
    monthlyIncome,
    confirmedIncome: isMonthly ? yearly : shopper.confirmedIncome,
  };
}

/** Asks for the year's income, or for its two parts if it has changed. */
export function IncomeFields(props: {
  readonly shopper: Shopper;
  readonly year: number;
  /** Whether the place is known to have plans for that year. */
  readonly isYearKnown: boolean;
}) {
  const { shopper, year } = props;
  const [period, setPeriod] = useState<'year' | 'month'>('year');
  const [isChecked, setChecked] = useState(shopper.monthlyIncome !== undefined);
  const canChange = canIncomeHaveChanged(year, new Date());
  const hasChanged = canChange && isChecked;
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
          <IncomeInput id="income" name="income" amount={shopper.income} describedBy="which-income" />
          <Options
            name="period"
            label={t('Per')}
            texts={{ year: t('Year'), month: t('Month') }}
            value={period}
            onChange={setPeriod}
          />
        </div>
      )}
      {canChange && (
        <label class="check">
          <input
            type="checkbox"
            name="hasChanged"
            checked={isChecked}
            onChange={() => setChecked(!isChecked)}
          />
          {t('My income has changed')}
        </label>
      )}
      {hasChanged && (
        <>
          <Field for="earnedIncome" label={t('Earned so far this year')}>
            <IncomeInput id="earnedIncome" name="earnedIncome" amount={shopper.earnedIncome} />
          </Field>
          <Field for="monthlyIncome" label={t('Monthly income from now on')}>
            <IncomeInput
              id="monthlyIncome"
              name="monthlyIncome"
              amount={shopper.monthlyIncome}
              describedBy="which-monthly"
            />
            <small id="which-monthly">{t('Include unemployment benefits.')}</small>
          </Field>
        </>
      )}
    </div>
  );
}
