/** What a renewing shopper should know after looking at the plans. */
import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { t } from '../../../../web/language.ts';
import { describeLevel } from '../../../../web/ui/levels.ts';
import type { Change } from '../../../rules/renewal/conclusion.ts';
import { losesPlan } from '../../../rules/renewal/switching.ts';
import { say } from '../../messages/language.ts';
import { describeLoss, describeSaving } from '../../ui/advice.ts';
import { toDayName } from '../../ui/deadline.ts';
import { describeTotal } from '../../ui/period.ts';
import { listDrugChanges } from '../drugs/words.ts';
import type { Renewing } from './renewing.ts';

export function listReminders(renewing: Renewing): string[] {
  const { quote, kind, calendar, changes, option, options, assumed } = renewing;
  const { renewal } = quote;
  const otherDrugs = renewal.drugs?.filter(({ change }) => change !== 'loses-coverage');
  return [
    // A switch has its saving in the headline.
    kind !== 'switch' && describeSaving(renewing, calendar, describeTotal),
    // The note on doctors covers the network.
    ...(option?.losses.map((loss) => loss !== 'network' && describeLoss(loss, option)) ?? []),
    options.length > 0 && describeTiming(renewing),
    ...changes.map((change) => describeChange(change, renewing)),
    ...assumed.map(say.renewalNote),
    ...listDrugChanges({ ...renewal, drugs: otherDrugs }),
  ].flatMap((text) => text || []);
}

function describeTiming({ calendar: { deadline, start }, quote }: Renewing): string | undefined {
  if (losesPlan(quote.renewal) || deadline === undefined || start.endsWith('-01-01')) return undefined;
  return t(
    'You can still switch by {day}, for coverage from {start}. Keep paying for your plan until then.',
    {
      day: toDayName(deadline),
      start: toDayName(start),
    },
  );
}

function describeChange(change: Change, { quote }: Renewing): string | undefined {
  const { renewal, subsidy, planYear: year } = quote;
  switch (change) {
    case 'other-insurer':
      return say.renewal(renewal);
    // The headline, the warnings or the plan's card say these.
    case 'drug-dropped':
    case 'costly-drug':
      return undefined;
    case 'needs-exemption':
    case 'different-people':
    case 'turns-26':
      return renewal.notes.filter(({ code }) => code === change).map(say.renewalNote)[0];
    case 'weaker-reductions':
      return t('You’ll pay more for care in {year}. At this income, your extra savings shrink or end.', {
        year,
      });
    case 'off-exchange':
      return t(
        'Your plan is outside the Marketplace, so it gets no tax credit. With a Marketplace plan, you may get {amount} a month.',
        { amount: toDollars(subsidy?.credit) },
      );
    case 'credit-gained':
      return t(
        'You may now qualify for a tax credit. These prices include up to {amount} a month, but you must apply for it.',
        {
          amount: toDollars(subsidy?.credit),
        },
      );
    case 'unused-reductions':
      return t(
        'You may qualify for extra savings with a {level} plan. It has a much lower deductible and copays than other silver plans.',
        {
          level: describeLevel({ metalLevel: 'Silver', variant: subsidy?.silverVariant }),
        },
      );
  }
}
