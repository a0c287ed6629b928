/** The people who probably get a public program instead of a plan. */
import { useState } from 'preact/hooks';
import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { OnDemand } from '../../../../web/ui/on-demand.tsx';
import { OutLink } from '../../../../web/ui/parts.tsx';
import type { Situation } from '../../../rules/quote/situation.ts';
import { join } from '../../../rules/sentences.ts';
import { programNames } from '../../../rules/subsidy/program-names.ts';
import { pediatricAgeLimit } from '../../../rules/subsidy/programs.ts';
import { readShopper, type Shopper, type ShopperPerson } from '../../address/shopper.ts';
import { toList } from '../../messages/language.ts';
import { toDayName } from '../../ui/deadline.ts';
import { Note } from '../../ui/note.tsx';
import { findApplication } from '../enroll/exchanges.ts';
import { changePeople } from './change-shopper.ts';
import { findNoPlans } from './notes.tsx';

const load = () => import('./extras.ts');

/** What each group of people with a public program should do, and by when. */
export function ProgramSteps(props: {
  readonly query: Query;
  readonly quote: Quote;
  readonly situation: Situation;
  readonly isInHeadline?: boolean;
}) {
  const { query, quote, situation, isInHeadline = false } = props;
  const shopper = readShopper(query);
  return (
    <>
      {situation.programs.map((code) => (
        <ProgramNote key={code} {...{ code, shopper, quote, situation, isInHeadline }} />
      ))}
    </>
  );
}

function ProgramNote(props: {
  readonly code: keyof typeof programNames;
  readonly shopper: Shopper;
  readonly quote: Quote;
  readonly situation: Situation;
  /** Whether the headline already names the only program. */
  readonly isInHeadline: boolean;
}) {
  const { code, shopper, quote, situation, isInHeadline } = props;
  const [isAsking, setAsking] = useState(false);
  const has = (index: number) => quote.people[index]?.program === code;
  const members = shopper.people.filter((_, index) => has(index));
  const program = t(programNames[code]);
  const isLeftOut = quote.people.some(({ isQuoted }, index) => has(index) && !isQuoted);
  const leave = (withoutCredit: readonly ShopperPerson[]) => {
    setAsking(false);
    changePeople(
      shopper,
      (each, at) =>
        has(at) && {
          hasNoProgram: true,
          ...(withoutCredit.includes(each) && !each.getsNoCredit && { getsNoCredit: true, wasDenied: true }),
        },
    );
  };
  return (
    <Note {...(!isInHeadline && { text: describeMembers(members, has(0), program) })}>
      {describeTiming(code, situation)}{' '}
      {/* Where a household splits up, another note says whom the prices are for. */}
      {isLeftOut && !situation.split && !findNoPlans(quote) && t('Prices are only for the others.')}{' '}
      {isInHeadline ? (
        t('The program decides who qualifies.')
      ) : (
        <>
          <OutLink href={findApplication(code, quote)}>
            {t('Apply')}
            <span class="hide">: {program}</span>
          </OutLink>
          <span class="screen">{' ·'}</span>
        </>
      )}{' '}
      {/* Only adult Medicaid has a work requirement, so other programs need no reason. */}
      <button
        type="button"
        class="link"
        aria-expanded={code === 'medicaid' ? isAsking : undefined}
        onClick={() => (code === 'medicaid' ? setAsking(!isAsking) : leave([]))}
      >
        {t('Not eligible?')}
        <span class="hide"> {t('Recalculate without {program}', { program })}</span>
      </button>
      {isAsking && (
        <OnDemand load={load}>
          {({ WhyNotEligible }) => <WhyNotEligible members={members} onAnswer={leave} />}
        </OnDemand>
      )}
    </Note>
  );
}

/** If everyone has a program, the headline and a note of its own say this. */
function describeTiming(code: keyof typeof programNames, { kind, calendar }: Situation): string | undefined {
  if (kind === 'program' || code === 'medicare') return undefined;
  const { deadline, isTribal } = calendar;
  const isOpenAllYear = code === 'medicaid' || code === 'medicaid-or-chip';
  const hasDeadline = deadline !== undefined && !isTribal;
  return join(
    hasDeadline && t('Apply for everyone by {day}.', { day: toDayName(deadline) }),
    isOpenAllYear &&
      (hasDeadline
        ? t(
            'Medicaid and CHIP are open all year, but if they turn down a later application, it may be too late for a plan.',
          )
        : t('Medicaid and CHIP are open all year.')),
  );
}

/** For those who said that they are not eligible. */
export const NoProgramNote = ({ shopper }: { readonly shopper: Shopper }) => (
  <Note>
    <OnDemand load={load}>{({ NoProgram }) => <NoProgram shopper={shopper} />}</OnDemand>
  </Note>
);

function describeMembers(members: readonly ShopperPerson[], includesFirst: boolean, program: string): string {
  const values = { ages: toList(members.map(({ age }) => age)), program };
  const areChildren = !includesFirst && members.every(({ age }) => age < pediatricAgeLimit);
  if (members.length > 1) {
    return areChildren
      ? t('Your children ({ages}) probably qualify for {program}.', values)
      : t('The people ages {ages} probably qualify for {program}.', values);
  }
  if (includesFirst) return t('You probably qualify for {program}.', values);
  if (members[0]?.isPregnant)
    return t('The pregnant person ({ages}) probably qualifies for {program}.', values);
  return areChildren
    ? t('Your child ({ages}) probably qualifies for {program}.', values)
    : t('The person age {ages} probably qualifies for {program}.', values);
}
