/** A client's policy for the new year, in words. */

import { count } from '../../../src/lib/count.ts';
import { toLongDay } from '../../../src/lib/days.ts';
import { toDollars } from '../../../src/plan/care/cost-sharing.ts';
import { toDayName } from '../../rules/enrollment/calendar-words.ts';
import type { Chance } from '../../rules/enrollment/chances.ts';
import { splitName } from '../../rules/plan-name.ts';
import type { Lines } from '../../rules/renewal/conclusion-words.ts';
import type { NewPolicy } from './client.ts';

function namePolicy({ planName, planId, insurer = '' }: NewPolicy): string {
  const name = planName ? splitName(planName)[0] : planId || 'a plan';
  const [brand = ''] = insurer.toLowerCase().split(' ');
  return name.toLowerCase().includes(brand) ? name : `${name} from ${insurer}`;
}

/** Returns what is left to do about an active policy. */
function listLooseEnds({ isUnpaid, missingPeople }: NewPolicy): string[] {
  return [
    isUnpaid && 'A premium is unpaid: they must pay it to be covered.',
    missingPeople &&
      `${count(missingPeople, 'person on the current plan is', 'people on the current plan are')} not on the new one.`,
  ].flatMap((text) => text || []);
}

export function describeAutoRenewed(policy: NewPolicy): string {
  const renewed = policy.isAutomatic ? 'Renewed' : 'Probably renewed';
  return [`${renewed} automatically into ${namePolicy(policy)}.`, ...listLooseEnds(policy)].join(' ');
}

export function describeEnrolled(policy: NewPolicy): Lines {
  const { start, netPremium } = policy;
  const terms = [
    netPremium !== undefined && `${toDollars(netPremium)} a month`,
    start !== undefined && `from ${toLongDay(start)}`,
  ].filter(Boolean);
  const gap = start !== undefined && !start.endsWith('-01-01') && 'Check their coverage until then.';
  return {
    title: `Enrolled in ${namePolicy(policy)}.`,
    text: [terms.length > 0 && `${terms.join(', ').replace(/^f/, 'F')}.`, gap, ...listLooseEnds(policy)]
      .filter(Boolean)
      .join(' '),
  };
}

export function describeLateStart(policy: NewPolicy, { deadline, start }: Chance): Lines {
  const { title, text } = describeEnrolled(policy);
  return {
    title: 'They may be uninsured after December 31.',
    text: `Report the end of their plan by ${toDayName(deadline)} for coverage from ${toDayName(start)}. ${title} ${text}`,
  };
}

export const describeCanceled = (policy: NewPolicy): string =>
  `Their enrollment in ${namePolicy(policy)} was canceled.`;
