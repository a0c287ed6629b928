import { useMemo, useState } from 'preact/hooks';
import { toDollars, toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import type { PlanByIncome } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { Amounts } from '../../../../web/ui/band.tsx';
import { IncomeChart } from './chart.tsx';
import { describeNoPrice, describeRange } from './range-words.ts';
import { listStops, moveTo } from './stops.ts';

/** The chart with its slider. Trying an income changes neither the household nor the address. */
export function TryIncome(props: {
  readonly plan: PlanByIncome;
  readonly income: number | undefined;
  readonly ages: readonly number[];
}) {
  const { plan, income, ages } = props;
  const stops = useMemo(() => listStops(plan.ranges, income), [plan, income]);
  const [tried, setTried] = useState(income);
  const stop = stops.find((each) => each.income === tried) ?? stops[Math.floor(stops.length / 2)];
  if (stop === undefined) return null;
  const { netPremium, range } = stop;
  const values = { income: toMoney(stop.income), price: toDollars(netPremium) };
  const result =
    netPremium === undefined
      ? t('At {income} a year: {outcome}', { ...values, outcome: describeNoPrice(range).toLowerCase() })
      : t('At {income} a year: {price} a month', values);
  const details = describeRange(range, plan, ages);
  const name = stop.income === income ? t('You') : values.income;
  return (
    <div class="try-income">
      <IncomeChart
        stops={stops}
        ages={ages}
        mark={{ stop, text: netPremium === undefined ? name : `${name}: ${values.price}` }}
        label={t('Chart of the monthly price by yearly income. The table has every limit.')}
      />
      <input
        id="tried-income"
        class="screen"
        type="range"
        min={stops[0]?.at}
        max={stops.at(-1)?.at}
        value={stop.at}
        aria-valuetext={[result, ...details].join('. ')}
        onInput={({ currentTarget }) => {
          const next = moveTo(stops, stop, currentTarget.valueAsNumber);
          // Snaps the thumb by hand: if the stop is unchanged, nothing renders, and it would stay between two stops.
          currentTarget.valueAsNumber = next.at;
          setTried(next.income);
        }}
      />
      {/* The slider says the same to a screen reader. */}
      <p aria-hidden="true">
        <Amounts of={result} />
        <small>{details.join(' · ')}</small>
      </p>
      <label class="screen" for="tried-income">
        <small>
          {income === undefined
            ? t('Slide to try an income.')
            : t('Slide to try another income. Yours is {income}.', { income: toMoney(income) })}
        </small>
      </label>
    </div>
  );
}
