/** A calendar in English, for the terminal. */
import { toLongDay, toMonthAndDay } from '../../../src/lib/days.ts';
import { join } from '../sentences.ts';
import { type Calendar, type DatedCalendar, isTimeForNextYear } from './calendar.ts';
import type { Chance } from './chances.ts';
import { type Day, toYear } from './days.ts';

export const toDayName = (day: Day): string => toMonthAndDay(new Date(day), 'en');

const describeChance = ({ deadline, start }: Chance): string =>
  `Enroll by ${toDayName(deadline)} for coverage from ${toDayName(start)}.`;

const lifeEvent =
  'takes a life event, which gives you 60 days to enroll: losing other coverage, moving, marrying, or having or adopting a child. The Marketplace decides who qualifies.';

/** Returns an empty text after the plan year, which has its own warning. */
export const describeCalendar = (calendar: Calendar): string =>
  join(describeStatus(calendar), describeWithoutGap(calendar), describePastLoss(calendar));

export function describeWithoutGap({ loss }: Calendar): string | undefined {
  if (loss?.withoutGap === undefined) return undefined;
  const { opens, deadline, start, isAssumed } = loss.withoutGap;
  const step = isAssumed
    ? `ask the Marketplace whether enrolling by ${toDayName(deadline)} gives`
    : `enroll between ${toDayName(opens)} and ${toDayName(deadline)} for`;
  return `To avoid a gap after ${toDayName(loss.lastCoveredDay)}, ${step} coverage from ${toDayName(start)}.`;
}

function describeStatus(calendar: Calendar): string | undefined {
  switch (calendar.status) {
    case 'open':
    case 'not-begun':
      return describeDated(calendar);
    case 'other-start':
      return join(
        `This start ${lifeEvent}`,
        !calendar.instead.isAssumed && `Without one: ${describeChance(calendar.instead)}`,
      );
    case 'closed':
      return `Enrolling for ${toYear(calendar.start)} now ${lifeEvent} ${describeNextYear(calendar)}`;
    case 'unknown':
      return 'Check the deadline with the Marketplace: we have no confirmed dates for this state and year.';
    case 'year-over':
      return undefined;
  }
}

function describeDated(calendar: DatedCalendar): string {
  const { status, right, opens, deadline, lastDay, loss, isTribal } = calendar;
  return join(
    describeChance(calendar),
    status === 'not-begun' && `You can apply from ${toDayName(opens)}.`,
    right === 'lost-plan' && 'Report that your plan ends when you apply.',
    loss?.hasGapAhead &&
      !loss.withoutGap &&
      `Plans start on the first of a month, so you may be uninsured after ${toDayName(loss.lastCoveredDay)}.`,
    isTribal
      ? 'Tribal members can enroll in any month.'
      : deadline < lastDay &&
          `You can still enroll until ${toLongDay(lastDay)}, but coverage may then start later.`,
    loss?.lastDay === lastDay && 'After Medicaid or CHIP, you may have 90 days instead of 60.',
  );
}

function describeNextYear(calendar: Calendar): string {
  const { nextYear } = calendar;
  const { opens, start, isAssumed } = nextYear;
  if (!isTimeForNextYear(calendar))
    return `Enrollment for ${toYear(start)} ${isAssumed ? 'usually opens by' : 'opens'} ${toDayName(opens)}.`;
  return join(`It is time to enroll for ${toYear(start)}.`, !isAssumed && describeChance(nextYear));
}

function describePastLoss({ loss }: Calendar): string | undefined {
  if (!loss?.isOver) return undefined;
  const ended = `The 60 days to enroll after losing your coverage ended on ${toLongDay(loss.lastDay)}.`;
  return loss.ifMedicaid
    ? `${ended} If it was Medicaid or CHIP, you have 90 days: ${describeChance(loss.ifMedicaid)}`
    : `${ended} After Medicaid or CHIP, you may have 90.`;
}
