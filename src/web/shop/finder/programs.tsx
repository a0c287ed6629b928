/** The people who probably get a public program instead of a plan. */
import { useState } from 'preact/hooks';
import { programNames } from '../../../plan/subsidy/program-names.ts';
import { pediatricAgeLimit } from '../../../plan/subsidy/programs.ts';
import type { Quote } from '../../../plan/types.ts';
import type { Shopper, ShopperPerson } from '../../address/shopper.ts';
import { t, toList } from '../../messages/language.ts';
import { Note } from '../../ui/note.tsx';
import { OnDemand } from '../../ui/on-demand.tsx';
import { OutLink } from '../../ui/parts.tsx';
import { findApplication } from '../enroll/exchanges.ts';
import { changeShopper } from './change-shopper.ts';
import { findNoPlans } from './notes.tsx';

const load = () => import('./extras.ts');

export function Programs(props: {
  readonly shopper: Shopper;
  readonly quote: Quote;
  /** Whether the headline already names the only program. */
  readonly isInHeadline: boolean;
}) {
  const { shopper, quote, isInHeadline } = props;
  const { people } = shopper;
  const [asked, setAsked] = useState('');
  const change = (
    toChanges: (person: ShopperPerson, index: number) => Partial<ShopperPerson> | false | undefined,
  ) => {
    setAsked('');
    changeShopper({ ...shopper, people: people.map((each, at) => ({ ...each, ...toChanges(each, at) })) });
  };
  return (
    <>
      {Object.entries(programNames).map(([code, name]) => {
        const has = (index: number) => quote.people[index]?.program === code;
        const members = people.filter((_, index) => has(index));
        if (members.length === 0) return null;
        const program = t(name);
        const isLeftOut = quote.people.some(({ isQuoted }, index) => has(index) && !isQuoted);
        const leave = (withoutCredit: readonly ShopperPerson[]) =>
          change(
            (each, at) =>
              has(at) && { hasNoProgram: true, ...(withoutCredit.includes(each) && { getsNoCredit: true }) },
          );
        return (
          <Note key={code} {...(!isInHeadline && { text: describeMembers(members, has(0), program) })}>
            {isLeftOut && !findNoPlans(quote) && t('Prices are only for the others.')}{' '}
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
              aria-expanded={code === 'medicaid' ? asked === code : undefined}
              onClick={() => (code === 'medicaid' ? setAsked(asked ? '' : code) : leave([]))}
            >
              {t('Not eligible?')}
              <span class="hide"> {t('Recalculate without {program}', { program })}</span>
            </button>
            {asked === code && (
              <OnDemand load={load}>
                {({ WhyNotEligible }) => <WhyNotEligible members={members} onAnswer={leave} />}
              </OnDemand>
            )}
          </Note>
        );
      })}
      {people.some(({ hasNoProgram }) => hasNoProgram) && (
        <Note>
          {people.some(({ hasNoProgram, getsNoCredit }) => hasNoProgram && getsNoCredit)
            ? t('Whoever was denied Medicaid under the work requirement gets no tax credit.')
            : t(
                'You said that some people are not eligible for a public program. Anyone who is eligible for one cannot get a tax credit.',
              )}{' '}
          <button
            type="button"
            class="link"
            onClick={() =>
              change((each) => each.hasNoProgram && { hasNoProgram: false, getsNoCredit: false })
            }
          >
            {t('Undo')}
          </button>
        </Note>
      )}
    </>
  );
}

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
