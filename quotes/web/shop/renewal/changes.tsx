import { findKind } from '../../../../src/plan/kind.ts';
import { useLoaded } from '../../../../web/api.ts';
import { t } from '../../../../web/language.ts';
import { Changed, Loaded } from '../../../../web/ui/parts.tsx';
import { isDrugNote } from '../../../rules/drugs/notes.ts';
import type { RenewalQuote } from '../../../rules/renewal/conclusion.ts';
import { say } from '../../messages/language.ts';
import { Figures } from '../../ui/figures.tsx';
import { ExplainedMetal } from '../../ui/glossary.tsx';
import { readShopperPlan } from '../finder/quotes.ts';
import { listBenefitChanges, type Quoted } from './benefit-changes.ts';
import { listRenewalFigures } from './figures.ts';

/** Both years' premiums to the cent, the benefits that differ, and what was assumed. */
export function Changes({ quote: { renewal, people, months } }: { readonly quote: RenewalQuote }) {
  const ids = renewal.objectId === undefined ? [] : [renewal.previous.objectId, renewal.objectId];
  const plans = useLoaded((signal) => Promise.all(ids.map((id) => readShopperPlan(id, signal))), ids.join());
  const isFamily = people.filter(({ isQuoted }) => isQuoted).length > 1;
  return (
    <div class="changes">
      <p>{say.renewal(renewal)}</p>
      <Figures of={listRenewalFigures(renewal, months)} />
      <Loaded of={plans}>
        {([before, after]) =>
          before &&
          after && (
            <BenefitChanges
              before={{ ...before, isHsaEligible: renewal.previous.isHsaEligible }}
              after={{ ...after, isHsaEligible: renewal.item?.isHsaEligible }}
              isFamily={isFamily}
            />
          )
        }
      </Loaded>
      <p>
        <small>
          {renewal.notes
            .filter((note) => !isDrugNote(note))
            .map(say.renewalNote)
            .join(' ')}
        </small>
      </p>
    </div>
  );
}

function BenefitChanges(props: {
  readonly before: Quoted;
  readonly after: Quoted;
  readonly isFamily: boolean;
}) {
  const { before, after } = props;
  const lines = listBenefitChanges(before, after, props.isFamily);
  const [from, to] = [findKind(before).variant, findKind(after).variant];
  return (
    <>
      <h3>{t('What changes in network')}</h3>
      {from !== to && (
        <p>
          {t('Your cost-sharing level changes:')} <ExplainedMetal level={before.metalLevel} variant={from} />{' '}
          → <ExplainedMetal level={after.metalLevel} variant={to} />
        </p>
      )}
      {lines.length === 0 && (
        <p>{t('The deductibles, maximums and copays that we know of stay the same.')}</p>
      )}
      <ul>
        {lines.map((line) => (
          <li key={line.name}>
            {line.name}: <Changed line={line} />
          </li>
        ))}
      </ul>
      <small>{t('Doctors and drug lists can change, too. Check them with the insurer.')}</small>
    </>
  );
}
