/** The plan sheet's safeguards, for all plans of a file. */

import type { ReviewedPlan } from '../../../files/plans/review/review-plan.ts';
import { count } from '../../../src/lib/count.ts';
import { Long } from '../../ui/long.tsx';
import type { Checked } from '../../ui/worker/check.ts';
import { CheckAgain } from './check-again.tsx';
import { InVariants, PlanLink } from './plan-parts.tsx';
import type { FilesState } from './session.ts';
import { isIllegal } from './status.ts';

export function Checks({ plans }: { readonly plans: readonly ReviewedPlan[] }) {
  const found = plans
    .filter(({ findings }) => findings.length > 0)
    .sort((a, b) => Number(isIllegal(b)) - Number(isIllegal(a)));
  if (found.length === 0)
    return (
      <section class="card part side" aria-labelledby="checks">
        <h2 id="checks">Nothing to check</h2>
        <p class="soft">
          The checks found no new problem. They can’t catch a wrong value that looks plausible.
        </p>
      </section>
    );
  return (
    <section class="card part side note" aria-labelledby="checks">
      <h2 id="checks">
        {count(found.flatMap(({ findings }) => findings).length, 'thing')} to check in{' '}
        {count(found.length, 'plan')}
      </h2>
      <ul>
        <Long of={found}>
          {(plan) => (
            <li key={plan.objectId}>
              <PlanLink {...plan} />
              {plan.findings.map(({ service, severity, text, objectIds }) => (
                <p key={`${service} ${text}`}>
                  {severity === 'illegal' && <b>Against the law: </b>}
                  {text} <InVariants of={objectIds} />
                </p>
              ))}
            </li>
          )}
        </Long>
      </ul>
    </section>
  );
}

export function Credits({ checked, state }: { readonly checked: Checked; readonly state: FilesState }) {
  const { credits, undeclared } = checked;
  return (
    <section class={credits.mayChange ? 'card part side note' : 'card part side'} aria-labelledby="credits">
      <h2 id="credits">Tax credits</h2>
      <ul>
        <Long of={credits.lines}>{(line) => <li key={line}>{line}</li>}</Long>
      </ul>
      {undeclared.map((market) => (
        <CheckAgain
          key={`${market.state} ${market.planYear}`}
          state={state}
          with={{ completes: [...state.rules.completes, market] }}
        >
          Declare {market.state} {market.planYear} complete
        </CheckAgain>
      ))}
    </section>
  );
}
