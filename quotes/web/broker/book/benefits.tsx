/** The small table of a proposal. */
import { type Price, toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { splitVariant, toShownId } from '../../../../src/plan/id.ts';
import type { QuoteItem } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { isCovered } from '../../../rules/drugs/coverage.ts';
import { say } from '../../messages/language.ts';
import { doctorVisit } from '../../ui/plan-row.tsx';
import { nameItem, type Shown } from './letter.ts';

/** A family may have only an amount for each person. */
function describeLimit(all: number | undefined, perPerson: number | undefined): string {
  if (all !== undefined) return toDollars(all);
  return perPerson === undefined ? t('Unknown') : t('{amount} per person', { amount: toDollars(perPerson) });
}

function describeVisit({ services = [] }: QuoteItem, code: string): string {
  const visit = services.find(({ service }) => service === code);
  // A quoted service has the properties of a price once `covered` is there.
  return visit?.covered === undefined ? t('Not listed') : say.price(visit as Price);
}

function describeDrugs({ drugs = [] }: QuoteItem): string {
  if (drugs.some(({ coverage }) => coverage === 'unknown')) return t('Coverage unknown');
  return t('{covered} of {all} covered', { covered: drugs.filter(isCovered).length, all: drugs.length });
}

export function Benefits({ plans }: { readonly plans: readonly Shown[] }) {
  const has = (test: (item: QuoteItem) => unknown) => plans.some(({ item }) => test(item));
  const rows: readonly (false | readonly [string, (item: QuoteItem) => string])[] = [
    [t('Deductible'), (item) => describeLimit(item.deductible, item.deductiblePerPerson)],
    has((item) => item.drugDeductible || item.drugDeductiblePerPerson) && [
      t('Drug deductible'),
      ({ drugDeductible: all, drugDeductiblePerPerson: each }) =>
        all || each ? describeLimit(all, each) : '–',
    ],
    [
      t('Out-of-pocket maximum'),
      (item) => describeLimit(item.outOfPocketLimit, item.outOfPocketLimitPerPerson),
    ],
    [t('Doctor visit'), (item) => describeVisit(item, doctorVisit)],
    [t('Specialist'), (item) => describeVisit(item, 'specialist')],
    has((item) => item.drugs?.length) && [t('Your drugs'), describeDrugs],
    [t('Plan ID'), (item) => splitVariant(toShownId(item.objectId)).standardId],
  ];
  return (
    <table class="in-brief">
      <thead>
        <tr>
          <td />
          {plans.map(({ item, tag, isOwn }) => (
            <th key={item.objectId} scope="col">
              {isOwn ? tag : nameItem(item)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(
          (row) =>
            row && (
              <tr key={row[0]}>
                <th scope="row">{row[0]}</th>
                {plans.map(({ item }) => (
                  <td key={item.objectId}>{row[1](item)}</td>
                ))}
              </tr>
            ),
        )}
      </tbody>
    </table>
  );
}
