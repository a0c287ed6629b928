/** The next step for somebody who keeps their plan, and so need not enroll. */

import type { QuoteItem, Renewal } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import type { Calendar } from '../../../rules/enrollment/calendar.ts';
import { toYear } from '../../../rules/enrollment/days.ts';
import type { DoingNothing } from '../../../rules/renewal/doing-nothing.ts';
import { losesPlan } from '../../../rules/renewal/switching.ts';
import { join } from '../../../rules/sentences.ts';
import { describeOldCredit, urgeToApply } from '../../ui/advice.ts';

export interface Keeping extends Headline {
  /** For the bar with the next step. */
  readonly step: { readonly title: string; readonly action: string };
}

/** Returns undefined unless `chosen` is the plan that the household has without enrolling. */
export function describeKeeping(
  chosen: QuoteItem | undefined,
  renewal: (Renewal & { readonly doingNothing: DoingNothing }) | undefined,
  calendar: Calendar,
): Keeping | undefined {
  if (chosen === undefined || chosen.objectId !== renewal?.objectId) return undefined;
  const needsExemption = renewal.carriedOver?.hasCatastrophicExemption;
  if (losesPlan(renewal) || needsExemption || calendar.status === 'year-over') return undefined;
  const { doingNothing } = renewal;
  const year = renewal.previous.planYear + 1;
  return {
    title:
      toYear(calendar.today) < year
        ? t('Your plan renews by itself for {year}.', { year })
        : t('Your plan has renewed for {year}.', { year }),
    text: join(
      t('You don’t need to enroll. Keep paying your premium.'),
      chosen.variant !== '00' && adviseOnApplication(doingNothing, calendar),
    ),
    step: {
      title: doingNothing.needsUpdate ? t('Update your application') : t('No need to enroll'),
      action: t('How to keep it'),
    },
  };
}

function adviseOnApplication(doingNothing: DoingNothing, calendar: Calendar): string {
  if (doingNothing.isCreditNew) return urgeToApply(calendar);
  if (doingNothing.mayOverpay) return describeOldCredit();
  return t('Check that your application has the right income and household.');
}
