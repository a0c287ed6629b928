import type { QuotedDrug, QuoteItem } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { Icon } from '../../../../web/ui/icon.tsx';
import { OutLink } from '../../../../web/ui/parts.tsx';
import { coverageLabels } from '../../../rules/drugs/wording.ts';
import {
  describeDrugList,
  isUncovered,
  listDrugTerms,
  nameOwnDrug,
  summarizeDrugs,
  toMonthlyCost,
} from './words.ts';

/** The household's drugs in one plan: one line, and the details after a tap. */
export function PlanDrugs(props: {
  readonly item: QuoteItem;
  readonly isOpen?: boolean;
  readonly onAddPrice?: () => void;
}) {
  const { item, onAddPrice } = props;
  const { drugs, documents } = item;
  if (drugs === undefined) return null;
  const formulary = documents?.['formulary'];
  const hasGap = drugs.some((drug) => isUncovered(drug) || drug.coverage !== 'listed');
  const needsPrice = drugs.some(({ costUnknownReason }) => costUnknownReason === 'needs-price');
  return (
    <details class={hasGap ? 'drugs fold gap' : 'drugs fold'} open={props.isOpen === true}>
      <summary class={hasGap ? 'warn' : undefined}>
        <Icon of={hasGap ? 'warn' : 'pill'} />
        <span class="hide">{t('Prescription drugs')}: </span>
        {summarizeDrugs(drugs, item)}
      </summary>
      <ul>
        {drugs.map((drug, at) => (
          <DrugLine key={at} drug={drug} item={item} />
        ))}
      </ul>
      <small>
        {t('Costs in an average month, and part of your expected cost.')}{' '}
        {drugs.some(isUncovered) && t('What is not covered adds its full price, even to the worst case.')}{' '}
        {describeDrugList(item)}{' '}
        {formulary && <OutLink href={formulary}>{t('See the insurer’s list')}</OutLink>}{' '}
        {needsPrice && onAddPrice && (
          <button type="button" class="link" onClick={onAddPrice}>
            {t('Add drug prices')}
          </button>
        )}
      </small>
    </details>
  );
}

function DrugLine({ drug, item }: { readonly drug: QuotedDrug; readonly item: QuoteItem }) {
  const cost = toMonthlyCost(drug, item);
  const coverage = isUncovered(drug) ? 'not-listed' : drug.coverage;
  return (
    <li>
      <div>
        <span translate={false}>{nameOwnDrug(drug, item.drugs ?? [])}</span>
        {coverage !== 'listed' && <b>: {t(coverageLabels[coverage])}</b>}
        <small>{listDrugTerms(drug).join(' · ')}</small>
      </div>
      {cost && (
        <div>
          <b>{cost.text}</b> <small>{cost.kind}</small>
        </div>
      )}
    </li>
  );
}
