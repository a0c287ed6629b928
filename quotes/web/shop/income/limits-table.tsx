import type { PlanByIncome } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { describeIncomes, describePrices, describeRange } from './range-words.ts';

export function LimitsTable({
  plan,
  ages,
}: {
  readonly plan: PlanByIncome;
  readonly ages: readonly number[];
}) {
  return (
    <section class="card part income-limits" aria-labelledby="limits">
      <h2 id="limits">{t('Every limit, with the monthly price')}</h2>
      <table>
        <thead class="hide">
          <tr>
            <th scope="col">{t('Yearly income')}</th>
            <th scope="col">{t('Monthly price')}</th>
          </tr>
        </thead>
        <tbody>
          {plan.ranges.map((range) => (
            <tr key={range.from} aria-current={range.isCurrent || undefined}>
              <th scope="row">
                {describeIncomes(range)} {range.isCurrent && <span class="tag">{t('You')}</span>}
                {describeRange(range, plan, ages).map((line) => (
                  <small key={line}>{line}</small>
                ))}
              </th>
              <td>{describePrices(range)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
