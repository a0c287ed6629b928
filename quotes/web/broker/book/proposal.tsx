/** One page for a client, in their language. */

import type { ComponentChildren } from 'preact';
import { findToday } from '../../../../src/lib/days.ts';
import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import type { QuoteItem, QuotePerson } from '../../../../src/plan/types.ts';
import { useLoaded } from '../../../../web/api.ts';
import { t } from '../../../../web/language.ts';
import { Amounts } from '../../../../web/ui/band.tsx';
import { Loaded } from '../../../../web/ui/parts.tsx';
import { toYearCosts } from '../../../rules/expected/year-costs.ts';
import { english, type Words } from '../../messages/english.ts';
import { chooseLanguage, listAges, loadWords, say, speak } from '../../messages/language.ts';
import { Axis, BarKey, toScale } from '../../ui/cost-bar.tsx';
import { Note } from '../../ui/note.tsx';
import { titleCosts } from '../../ui/period.ts';
import { PlanRow } from '../../ui/plan-row.tsx';
import type { Agency } from '../../ui/print/agency.ts';
import { NextStep, Paper } from '../../ui/print/paper.tsx';
import { findContact } from '../clients/household.ts';
import { createAsker } from './ask-quote.ts';
import { Benefits } from './benefits.tsx';
import { listAssumptions, listCautions } from './cautions.ts';
import { type Case, isBeforeCredit, listPlans, openLetter, type Shown, toCase } from './letter.ts';
import { describeNextStep } from './next-step.ts';
import { findReducedSilver } from './reduced-silver.ts';
import type { Entry } from './use-renewals.ts';

const findLanguage = ({ client }: Entry): string => chooseLanguage([findContact(client).language]);

const toRequestKey = ({ row }: Entry): string => JSON.stringify(row.request);

/** The screen shows only the first. */
export function Proposals({
  of: entries,
  agency,
}: {
  readonly of: readonly Entry[];
  readonly agency: Agency;
}) {
  const tags = [...new Set(entries.map(findLanguage))].sort();
  const load = async (signal: AbortSignal) => {
    const ask = createAsker(signal);
    const silver = new Map<string, QuoteItem | undefined>();
    for (const entry of entries) silver.set(toRequestKey(entry), await findReducedSilver(entry.row, ask));
    return { all: await Promise.all(tags.map(loadWords)), silver };
  };
  const loaded = useLoaded(load, `${tags} ${entries.map(toRequestKey)}`);
  const today = findToday();
  return (
    <Loaded of={loaded}>
      {({ all, silver }) =>
        entries.map((entry, at) => {
          const words = all.find(({ language }) => language === findLanguage(entry));
          const clientCase = toCase(entry.row, today);
          return (
            words &&
            clientCase && (
              <InLanguage key={entry.client.key} words={words}>
                <Proposal
                  of={{ ...clientCase, reducedSilver: silver.get(toRequestKey(entry)) }}
                  name={entry.row.client.name}
                  agency={agency}
                  isPrintOnly={at > 0}
                />
              </InLanguage>
            )
          );
        })
      }
    </Loaded>
  );
}

/** Components render in the order of the page. This holds as long as none of the children renders by itself. */
function InLanguage({ words, children }: { readonly words: Words; readonly children: ComponentChildren }) {
  return (
    <>
      <Speak words={words} />
      {children}
      <Speak words={english} />
    </>
  );
}

function Speak({ words }: { readonly words: Words }) {
  speak(words);
  return null;
}

function Proposal(props: {
  readonly of: Case;
  readonly name: string;
  readonly agency: Agency;
  readonly isPrintOnly: boolean;
}) {
  const { of: own, name, agency } = props;
  const { quote, conclusion } = own;
  const { title, lead } = openLetter(own);
  const [plans, cautions, step] = [listPlans(own), listCautions(own), describeNextStep(own, agency)];
  const year = quote.planYear;
  return (
    <Paper
      agency={agency}
      subject={
        name
          ? t('{year} health coverage for {name}', { year, name })
          : t('Your {year} health coverage', { year })
      }
      title={title}
      lead={<Amounts of={lead} />}
      smallPrint={`${describeHousehold(own)}. ${listAssumptions(own, plans)}`}
      isOnePage
      isPrintOnly={props.isPrintOnly}
    >
      {cautions !== '' && <Note isWarning>{cautions}</Note>}
      {conclusion?.isAllMedicare && <MedicareSteps />}
      {plans.length > 0 && <Year of={own} plans={plans} />}
      {plans.length > 0 && <Benefits plans={plans} />}
      <NextStep title={step.title}>{step.text}</NextStep>
    </Paper>
  );
}

function describePerson(person: QuotePerson, isQuoted: boolean): string {
  const facts = [
    !isQuoted && t('not included'),
    person.usesTobacco && t('tobacco'),
    person.isPregnant && t('pregnant'),
    person.isCreditEligible === false && t('no tax credit'),
    person.isTribalMember && t('tribal member'),
  ].filter(Boolean);
  return facts.length === 0 ? `${person.age}` : `${person.age} (${facts.join(', ')})`;
}

function describeHousehold({ request, quote, conclusion }: Case): string {
  const { people, zipCode, householdSize, income, monthlyIncome, previousIncome } = request;
  const isQuoted = (at: number) => conclusion?.isAllMedicare || quote.people[at]?.isQuoted === true;
  const parts = [
    listAges(people.map((person, at) => describePerson(person, isQuoted(at)))),
    [zipCode, say.place(quote.countyName)].filter(Boolean).join(', '),
    householdSize !== undefined &&
      householdSize !== people.length &&
      t('Household of {size}', { size: householdSize }),
    income !== undefined && t('{amount} a year', { amount: toMoney(income) }),
    monthlyIncome !== undefined && t('{amount} a month now', { amount: toMoney(monthlyIncome) }),
    request.jobOffer && t('Job offer'),
    previousIncome !== undefined && t('{amount} the year before', { amount: toMoney(previousIncome) }),
    people.some(({ care, careYear, pastUse }) => care ?? careYear ?? pastUse) &&
      t('With the care that you told us about'),
  ];
  return parts.filter(Boolean).join(' · ');
}

function MedicareSteps() {
  const steps = [
    [
      t('Sign up with Social Security.'),
      t(
        'Go to ssa.gov/medicare, or call 1-800-772-1213. Signing up late can cost a penalty for as long as you have Medicare.',
      ),
    ],
    [
      t('End your Marketplace plan.'),
      t('It does not end by itself. Keep it until the day before Medicare starts.'),
    ],
    [
      t('Stop your tax credit.'),
      t('It usually ends when Medicare can start. You may have to repay what you get after that.'),
    ],
  ];
  return (
    <ol class="to-do">
      {steps.map(([title, text]) => (
        <li key={title}>
          <h2>{title}</h2>
          {text}
        </li>
      ))}
    </ol>
  );
}

function Year({ of: { quote, conclusion }, plans }: { readonly of: Case; readonly plans: readonly Shown[] }) {
  const scale = toScale(plans.map(({ item }) => item));
  return (
    <section class="year-ahead">
      <h2>{(quote.months ?? 12) === 12 ? t('What you would pay in a year') : titleCosts(quote.months)}</h2>
      {conclusion?.mustChoose && (
        <p class="nothing">
          <span class="tag">{t('If you do nothing')}</span>{' '}
          {t('The Marketplace may choose a plan for you, or you may have no coverage.')}
        </p>
      )}
      <ul class="offers">
        {plans.map(({ item, tag }) => (
          <PlanRow
            key={item.objectId}
            item={item}
            tag={tag}
            scale={scale}
            isBeforeCredit={isBeforeCredit(quote)}
          />
        ))}
      </ul>
      {plans.some(({ item }) => toYearCosts(item)) && (
        <>
          <Axis scale={scale} />
          <BarKey />
        </>
      )}
    </section>
  );
}
