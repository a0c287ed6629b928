import { makePlan } from '../../../src/plan/rates/make.ts';
import { listColumns } from './columns.ts';
import { listFields } from './describe.ts';
import { applyEdits, emptyDraft, typeInto } from './edits.ts';

const copays = { '00': 80, '01': 80, '02': 0, '03': 80, '04': 75, '05': 25, '06': 10 };

/** A silver plan in seven variants. */
export const silver = Object.entries(copays)
  .map(([variant, copay]) =>
    makePlan('example.com', {
      id: `98101TX0010003-${variant}`,
      planYear: 2027,
      planType: 'HMO',
      validFrom: '2027-01-01',
      validTo: '2027-12-31',
      texts: { planName: 'Lantern Silver', state: 'TX', metalLevel: 'Silver' },
      amounts: { deductible: copay * 10, outOfPocketLimit: copay * 100 },
      otherTiers: [],
      benefits: [
        { name: 'Specialist Visit', covered: true, copay, deductibleApplies: 'no', text: `$${copay}.00` },
        { name: 'Acupuncture', covered: false },
      ],
      documents: {},
      attributes: { source: 'cms-puf', variant, hiosPlanId: `98101TX0010003-${variant}` },
      costs: {
        ehbShare: 1,
        premiums: [1, 2].map((ratingArea) => ({
          ratingArea,
          counties: [`4800${ratingArea}`],
          prices: { 0: 306, 21: 400, 64: 1200 },
          tobaccoPrices: { 21: 480 },
        })),
      },
    }),
  )
  .toSorted((a, b) => a.objectId.localeCompare(b.objectId));

/** A cost's cell is that of the first column. Any other is that of all variants. A slot's name follows a slash. */
export function findCell(plans, path: string) {
  const [name, slotName] = path.split(' / ');
  const field = listFields(plans).find((each) => each.name === name);
  const isCost = /^\/(benefits|planCostShares|linked)/.test(field.key);
  return {
    field,
    slot: field.slots?.find((each) => each.name === slotName),
    objectIds: isCost ? listColumns(plans)[0].objectIds : plans.map(({ objectId }) => objectId),
  };
}

/** Types texts into cells, by the names of their rows. */
export const type = (plans, texts: Record<string, string>, draft = emptyDraft) =>
  Object.entries(texts).reduce(
    (next, [name, text]) => typeInto(next, plans, findCell(plans, name), text),
    draft,
  );

export const apply = (plans, { edits }) => plans.map((plan) => applyEdits(plan, edits));

export const edit = (plans, texts: Record<string, string>) => apply(plans, type(plans, texts));
