/** The rows of cost sharing: deductibles, maximums, and services of both kinds. */
import { readAmount } from '../../../files/sheets/cells.ts';
import { byImportance } from '../../../src/plan/care/benefits.ts';
import { hasAmount, type Price, toMoney, toPrice } from '../../../src/plan/care/cost-sharing.ts';
import { namedServices } from '../../../src/plan/care/service-words.ts';
import { present } from '../../../src/plan/rates/make.ts';
import type { Benefit, Plan } from '../../../src/plan/types.ts';
import { hasCommaBeforeCents } from '../../../src/plan/written-values.ts';
import { withDoubts } from './doubts.ts';
import { type Field, toParse, uniqueFields, withProperty } from './field.ts';
import { parseCellPrice, showPrice, toCellPrice } from './price-cell.ts';

export interface CostField<Value = unknown> extends Field<Value> {
  /** Whether it is shown only on request. */
  readonly isMinor?: boolean;
  /** Whether an undefined value removes a whole service. */
  readonly isService?: boolean;
}

/** A file shows whether it has decimal commas; a single `$70,50` may be a typo. */
export const readUnrounded = (text: string): number | undefined =>
  hasCommaBeforeCents(text) || /\de/i.test(text) ? undefined : readAmount(text);

/** Refuses fractions of a cent, as in `2.0000`. */
export const readDollars = (text: string): number | undefined =>
  /\.\d{3}/.test(text) ? undefined : readUnrounded(text);

const parseDollars = (isRequired: boolean) =>
  toParse(readDollars, 'Enter an amount, such as $1,500.', isRequired);

const parseCopay = (isRequired: boolean) => withDoubts('copay', parseDollars(isRequired));

const amountNames = {
  deductible: 'Deductible',
  familyDeductible: 'Family deductible',
  familyDeductiblePerPerson: 'Family deductible per person',
  drugDeductible: 'Drug deductible',
  familyDrugDeductible: 'Family drug deductible',
  familyDrugDeductiblePerPerson: 'Family drug deductible per person',
  outOfPocketLimit: 'Out-of-pocket maximum',
  familyOutOfPocketLimit: 'Family maximum',
  familyOutOfPocketLimitPerPerson: 'Family maximum per person',
  copay: 'Copay',
} as const;
type AmountName = keyof typeof amountNames;

// `Object.keys` forgets the type of the keys.
export const amountFields = (Object.keys(amountNames) as AmountName[]).map(
  (name): CostField<number> => ({
    key: `/planCostShares/${name}`,
    name: amountNames[name],
    read: (plan) => plan.planCostShares[name],
    write: (plan, value) => ({ ...plan, planCostShares: withProperty(plan.planCostShares, name, value) }),
    show: toMoney,
    parse: name === 'copay' ? parseCopay(false) : parseDollars(name === 'deductible'),
  }),
);

function listAmountFields(plans: readonly Plan[]): CostField<number>[] {
  // Only a plan with `benefits` may be without a copay of its own. Its row is offered until the plan has a benefit.
  const needsCopay = plans.some(({ benefits }) => benefits === undefined);
  const offersCopay = plans.some(({ benefits = [] }) => benefits.length === 0);
  return amountFields.map((field) => {
    const isMinor = plans.every((plan) => field.read(plan) === undefined);
    if (field.name !== amountNames.copay) return { ...field, isMinor };
    return { ...field, parse: parseCopay(needsCopay), isMinor: isMinor && !offersCopay };
  });
}

/** An object's ID starts with its variant's ID, so variants share only the ending, such as `:physical`. */
export const toCommonId = (plan: Plan, objectId: string): string =>
  objectId.startsWith(`${plan.objectId}:`) ? objectId.slice(plan.objectId.length) : objectId;

const toOwnId = (plan: Plan, id: string): string => (id.startsWith(':') ? plan.objectId + id : id);

function withPrice(benefit: Benefit, price: Price): Benefit {
  const { copay, coinsurance, per, deductibleApplies, text, ...kept } = benefit;
  return { ...kept, ...(hasAmount(price) && { text: toPrice(price) }), ...price };
}

const usualServices = [
  'primary-care',
  'specialist',
  'urgent-care',
  'emergency-room',
  'hospital-stay',
  'generic-drugs',
  'preferred-brand-drugs',
  'specialty-drugs',
];

export const isBenefitField = (field: Field): field is Field<Price> => field.origin?.kind === 'benefit';

/** @param id its code or, without one, what `toCommonId` returns */
export function toBenefitField(id: string, { name, code }: Pick<Benefit, 'name' | 'code'>): CostField<Price> {
  const isIt = (plan: Plan) => (each: Benefit) => (each.code ?? toCommonId(plan, each.objectId)) === id;
  return {
    key: `/benefits/${id}`,
    origin: { kind: 'benefit', id, name, ...present({ code }) },
    name: namedServices.find((each) => each.code === code)?.name ?? name,
    isMinor: !usualServices.includes(code ?? ''),
    isService: true,
    read(plan) {
      const benefit = plan.benefits?.find(isIt(plan));
      return benefit && toCellPrice(benefit);
    },
    write(plan, price) {
      const { benefits: stored = [], _org } = plan;
      const at = stored.findIndex(isIt(plan));
      const objectId = toOwnId(plan, code === undefined ? id : `:${code}`);
      const benefit = stored[at] ?? {
        _org,
        objectId,
        objectType: 'benefit',
        name,
        covered: true,
        ...present({ code }),
      };
      const benefits = stored.toSpliced(
        at < 0 ? stored.length : at,
        1,
        ...(price ? [withPrice(benefit, price)] : []),
      );
      return { ...plan, benefits };
    },
    show: showPrice,
    parse: parseCellPrice,
  };
}

type Linked = Plan['linkedPlanServices'][number];

function makeLinked({ _org }: Plan, objectId: string, name: string): Linked {
  // The last part of an imported plan's IDs has no colon.
  const costs = {
    objectId: `${objectId}-costs`,
    objectType: 'membercostshare',
    copay: 0,
    deductible: 0,
  } as const;
  return {
    _org,
    objectId,
    objectType: 'planservice',
    linkedService: { _org, objectId: `${objectId}-name`, objectType: 'service', name },
    planserviceCostShares: { _org, ...costs },
  };
}

/** Returns the name, the copay and the deductible of one of the `linkedPlanServices`. */
export function toLinkedFields(id: string, title: string) {
  const key = `/linkedPlanServices/${id}`;
  const origin = { kind: 'linked', id, name: title } as const;
  const find = (plan: Plan) => plan.linkedPlanServices.find(({ objectId }) => objectId === toOwnId(plan, id));
  const replace = (plan: Plan, ...services: Linked[]): Plan => {
    const all = plan.linkedPlanServices;
    const stored = find(plan);
    return {
      ...plan,
      linkedPlanServices: all.toSpliced(stored ? all.indexOf(stored) : all.length, 1, ...services),
    };
  };
  const name: CostField<string> = {
    key,
    name: title,
    origin,
    isService: true,
    read: (plan) => find(plan)?.linkedService.name,
    write(plan, value) {
      if (value === undefined) return replace(plan);
      const service = find(plan) ?? makeLinked(plan, toOwnId(plan, id), value);
      return replace(plan, { ...service, linkedService: { ...service.linkedService, name: value } });
    },
    show: String,
    parse: toParse(String, 'Enter the name of the service.', true),
  };
  const toAmount = (member: 'copay' | 'deductible'): CostField<number> => ({
    key: `${key}/planserviceCostShares/${member}`,
    name: `${title}, ${member}`,
    origin,
    read: (plan) => find(plan)?.planserviceCostShares[member],
    write(plan, value) {
      const service = find(plan);
      if (service === undefined || value === undefined) return plan;
      const planserviceCostShares = { ...service.planserviceCostShares, [member]: value };
      return replace(plan, { ...service, planserviceCostShares });
    },
    show: toMoney,
    parse: member === 'copay' ? parseCopay(true) : parseDollars(true),
  });
  const parts = [toAmount('copay'), toAmount('deductible')] as const;
  return [{ ...name, parts }, ...parts] as const;
}

/** Up to this many benefits are all shown at once. */
const maxUnfolded = 12;

/** A longer list begins with the usual services. Other benefits take the places of those that the plan lacks. */
function unfoldBenefits(fields: readonly CostField[]): CostField[] {
  const usualFirst = fields.toSorted((a, b) => Number(a.isMinor) - Number(b.isMinor));
  const shown = fields.length <= maxUnfolded ? fields : usualFirst.slice(0, usualServices.length);
  return fields.map((field) => ({ ...field, isMinor: !shown.includes(field) }));
}

/** Returns the rows that any of these plans has, in the order of the sheet. */
export function listCostFields(plans: readonly Plan[]): CostField[] {
  const benefits = plans
    .flatMap((plan) =>
      (plan.benefits ?? []).map((each) => ({ ...each, id: each.code ?? toCommonId(plan, each.objectId) })),
    )
    .toSorted(byImportance);
  const linked = plans.flatMap((plan) =>
    plan.linkedPlanServices.flatMap<CostField>(({ objectId, linkedService }) =>
      toLinkedFields(toCommonId(plan, objectId), linkedService.name),
    ),
  );
  return uniqueFields<CostField>([
    ...listAmountFields(plans),
    ...unfoldBenefits(uniqueFields(benefits.map((each) => toBenefitField(each.id, each)))),
    ...linked,
  ]);
}
