/** What changes a price besides the ages. Each question is asked once, and only then about whom. */
import { useState } from 'preact/hooks';
import { type Text, t } from '../../../../web/language.ts';
import { type Flag, relationships } from '../../address/shopper.ts';
import type { Draft } from './answers.ts';
import { relationshipTexts } from './summary.ts';

const isAged = ({ age }: Draft, from: number, to = Infinity): boolean =>
  age === '' || (Number(age) >= from && Number(age) <= to);

const questions = [
  { flag: 'hasOtherPlan', text: 'Has another Marketplace plan', fits: (draft) => draft.needsNoCoverage },
  { flag: 'isPregnant', text: 'Is pregnant', fits: (draft) => isAged(draft, 12, 59) },
  { flag: 'usesTobacco', text: 'Uses tobacco', fits: (draft) => isAged(draft, 18) },
  {
    flag: 'isTribalMember',
    text: 'Is a member of a federally recognized tribe or an Alaska Native shareholder',
    fits: () => true,
  },
  { flag: 'getsNoCredit', text: 'Can’t get a tax credit', fits: () => true },
] as const satisfies readonly { flag: Flag; text: Text; fits: (draft: Draft) => unknown }[];

interface Props {
  readonly drafts: readonly Draft[];
  readonly onChange: (drafts: readonly Draft[]) => void;
}

/** Rows without an age are nobody, except for the first. */
const listPeople = ({ drafts, onChange }: Props) =>
  drafts
    .map((draft, index) => ({
      draft,
      name: index === 0 ? t('You') : t('Person {number}, age {age}', { number: index + 1, age: draft.age }),
      change: (changes: Partial<Draft>) => onChange(drafts.with(index, { ...draft, ...changes })),
    }))
    .filter(({ draft }, index) => index === 0 || draft.age !== '');

export function PeopleFacts(props: Props & { readonly asksRelationship: boolean }) {
  const people = listPeople(props);
  return (
    <>
      {(people.length > 1 || people[0]?.draft.needsNoCoverage) && (
        <fieldset class="person">
          <legend>{t('Needs coverage')}</legend>
          {people.map(({ draft, name, change }) => (
            <label key={name} class="check">
              <input
                type="checkbox"
                checked={!draft.needsNoCoverage}
                onChange={() => change({ needsNoCoverage: !draft.needsNoCoverage })}
              />
              {name}
            </label>
          ))}
          <small>{t('Uncheck anyone who is covered at work, and add that job’s offer above.')}</small>
        </fieldset>
      )}
      <fieldset class="person">
        <legend>{t('Someone in the household…')}</legend>
        {questions.map((question) => (
          <Question key={question.flag} {...props} question={question} />
        ))}
        <small>
          {t(
            'People can’t get a tax credit if they declined affordable coverage at work, or lost Medicaid under the work requirement. From 2027, noncitizens need a green card, unless they came from Cuba, Haiti, Micronesia, the Marshall Islands or Palau under the rules for those countries. We never ask for the reason.',
          )}
        </small>
      </fieldset>
      <small>
        {t(
          'People without lawful status, and DACA recipients, cannot buy a Marketplace plan. Uncheck “Needs coverage” for them. The rest of the family can still enroll, and we never ask for a status.',
        )}
      </small>
      {(props.asksRelationship || people.some(({ draft }) => draft.relationship)) && (
        <Relationships {...props} />
      )}
    </>
  );
}

function Question(props: Props & { readonly question: (typeof questions)[number] }) {
  const { flag, text, fits } = props.question;
  const everyone = listPeople(props);
  // An answer that was given stays in sight, whatever the age.
  const people = everyone.filter(({ draft }) => draft[flag] || fits(draft));
  const hasAnswer = people.some(({ draft }) => draft[flag]);
  const [isOpened, setOpened] = useState(hasAnswer);
  const isYes = hasAnswer || (isOpened && everyone.length > 1);
  const toggle = () => {
    setOpened(!isYes);
    if (isYes) props.onChange(props.drafts.map((draft) => ({ ...draft, [flag]: false })));
    else if (people.length === 1) people[0]?.change({ [flag]: true });
  };
  if (people.length === 0) return null;
  return (
    <>
      <label class="check">
        <input type="checkbox" checked={isYes} onChange={toggle} />
        {t(text)}
      </label>
      {isYes && everyone.length > 1 && (
        <fieldset class="whom" aria-label={t(text)}>
          {people.map(({ draft, name, change }) => (
            <label key={name} class="check">
              <input
                type="checkbox"
                // A yes for nobody would be ignored in silence.
                required={!hasAnswer}
                checked={draft[flag] === true}
                onChange={() => change({ [flag]: !draft[flag] })}
              />
              {name}
            </label>
          ))}
        </fieldset>
      )}
    </>
  );
}

function Relationships(props: Props) {
  return (
    <fieldset class="person">
      <legend>{t('On the policy as')}</legend>
      {listPeople(props).map(({ draft, name, change }) => (
        <label key={name} class="relationship">
          {name}
          <select
            value={draft.relationship ?? ''}
            onChange={({ currentTarget }) =>
              change({ relationship: relationships.find((each) => each === currentTarget.value) })
            }
          >
            <option value="">{t('Go by age')}</option>
            {relationships.map((each) => (
              <option key={each} value={each}>
                {t(relationshipTexts[each])}
              </option>
            ))}
          </select>
        </label>
      ))}
    </fieldset>
  );
}
