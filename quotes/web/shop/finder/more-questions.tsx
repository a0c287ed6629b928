/** The questions of the household's form that only some shoppers open. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Quote } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { OnDemand } from '../../../../web/ui/on-demand.tsx';
import { type Answering, changePerson, hasFacts, listPeople, listRows } from './answers.ts';

const load = () => import('./extras.ts');

export function MoreQuestions(props: Answering & { readonly quote: Quote | undefined }) {
  const { answers, onChange, quote } = props;
  const rows = listRows(answers);
  const count = listPeople(answers).length;
  return (
    <>
      <Fold
        id="job"
        summary={t('Does a job offer health insurance to any of you?')}
        hasAnswer={rows.some(({ hasJobOffer }) => hasJobOffer)}
      >
        {({ JobOfferFields }) => <JobOfferFields {...props} />}
      </Fold>
      <Fold summary={t('Add drugs you take')} hasAnswer={rows.some(({ drugs }) => drugs?.length)}>
        {({ MyDrugs }) => (
          <MyDrugs
            takers={rows.flatMap((each, index) => (index > 0 && each.age === '' ? [] : { ...each, index }))}
            quote={quote}
            onChange={(index, drugs) => onChange(changePerson(answers, index, { drugs }))}
          />
        )}
      </Fold>
      <Fold
        summary={t('Pregnancy, tobacco, immigration, job coverage')}
        hasAnswer={rows.some(hasFacts) || answers.householdSize !== '' || answers.hasExemption}
      >
        {({ PeopleFacts, HouseholdFacts }) => (
          <>
            <PeopleFacts
              // A yes that was about a person who has gone must not wait for another.
              key={count}
              drafts={rows}
              asksRelationship={quote?.familyTier !== undefined && count > 1}
              onChange={(drafts) => onChange({ drafts })}
            />
            <HouseholdFacts {...props} minSize={Math.max(count, 1)} />
          </>
        )}
      </Fold>
    </>
  );
}

/** Is open at first if it has an answer, and loads its script when it opens. */
function Fold(props: {
  readonly id?: string;
  readonly summary: string;
  readonly hasAnswer: boolean;
  readonly children: (extras: Awaited<ReturnType<typeof load>>) => ComponentChildren;
}) {
  const [startsOpen] = useState(props.hasAnswer);
  const [isUsed, setUsed] = useState(startsOpen);
  return (
    <details class="fold" open={startsOpen} onToggle={() => setUsed(true)}>
      <summary id={props.id}>{props.summary}</summary>
      {isUsed && <OnDemand load={load}>{props.children}</OnDemand>}
    </details>
  );
}
