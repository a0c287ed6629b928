import { useState } from 'preact/hooks';
import { fitsPlanTable } from '../../../files/plans/table/find-loss.ts';
import { count } from '../../../src/lib/count.ts';
import { findVariantInId, toShownId } from '../../../src/plan/id.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { toReason } from '../../api.ts';
import { Band } from '../../ui/band.tsx';
import { Link, useTitle } from '../../ui/parts.tsx';
import { openSheet } from '../../ui/sheet.tsx';
import { askWorker, saveFile } from '../../ui/worker/ask.ts';
import { mayBeQuoted } from './credits.ts';
import { findPlanName } from './new-plan.ts';

const withoutRates =
  'This plan only fits in a workbook with one row per plan, which has no rates. The JSON tab downloads the whole plan.';

export const BackToPlans = () => (
  <Link class="back" to={{ view: '', plan: '', list: 'all' }}>
    ← Back to plans
  </Link>
);

export function PlanBand(props: {
  readonly objectId: string;
  readonly plans: readonly Plan[];
  /** The newest among them. */
  readonly revision: number;
  /** Undefined for those who may only read. */
  readonly onDelete: (() => void) | undefined;
  /** Whether there are unsaved edits or pending writes. */
  readonly isPending: boolean;
}) {
  const { objectId, plans, onDelete, isPending } = props;
  const plan = plans.find((each) => findVariantInId(each.objectId) === '01') ?? plans[0];
  const title = plan?.planName ?? toShownId(objectId);
  const [failure, setFailure] = useState('');
  useTitle([title, plan?.planYear].filter(Boolean).join(', '));
  if (plan === undefined) return <Band lead={<BackToPlans />} title={title} />;
  const { id } = findPlanName(plan);
  const about = [id, plan.issuer, plan.metalLevel, plan.planType, plan.market, plan.state, plan.planYear];
  const download = async () => {
    const query = `${new URLSearchParams(plans.map((each) => ['objectId', each.objectId]))}`;
    const hasRowPerPlan = !plans.every(fitsPlanTable);
    const request = { query, hasVariantRows: true, hasRowPerPlan, revision: props.revision };
    const { file, isEmpty, omission = '' } = await askWorker('download', request);
    if (isEmpty) return setFailure('Nothing was downloaded, because search does not have this plan.');
    saveFile(file, `${id}.xlsx`);
    const lacksRates = hasRowPerPlan && plans.some(({ premiums }) => premiums?.length);
    setFailure(lacksRates ? `${withoutRates} ${omission}` : omission);
  };
  return (
    <Band lead={<BackToPlans />} title={title} isName>
      <div class="row">
        <p class="soft">
          {[...about, plans.length > 1 && count(plans.length, 'variant')].filter(Boolean).join(' · ')}
        </p>
        <div class="row push">
          {mayBeQuoted(plans) && (
            <Link
              to={{
                view: '',
                plan: plans.some((each) => each.objectId === objectId) ? objectId : plan.objectId,
              }}
            >
              See it as a shopper
            </Link>
          )}
          <button
            type="button"
            class="link"
            onClick={() => download().catch((error) => setFailure(toReason(error)))}
          >
            Download (.xlsx)
          </button>
          {onDelete && (
            <>
              <button type="button" class="link" disabled={isPending} onClick={() => openSheet('copy')}>
                Copy
              </button>
              <button type="button" class="link" disabled={isPending} onClick={onDelete}>
                Delete
              </button>
            </>
          )}
        </div>
      </div>
      {failure !== '' && <p role="alert">{failure}</p>}
    </Band>
  );
}
