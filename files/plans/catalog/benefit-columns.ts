/** The columns with the price of a benefit, in and out of network. */

import { hasAmount, notCovered, type Price, toPrice } from '../../../src/plan/care/cost-sharing.ts';
import { toServiceCode } from '../../../src/plan/care/service-codes.ts';
import { toServiceName } from '../../../src/plan/care/service-words.ts';
import { priceMembers } from '../../../src/plan/document/merge.ts';
import type { Benefit, Plan } from '../../../src/plan/types.ts';
import { type Column, findTier, openTier, removeTier, setProperty } from './column.ts';
import { readCatalogPrice, writeCatalogPrice } from './prices.ts';

const outOfNetwork = 'out-of-network';
const shownMembers = ['_org', 'objectId', 'objectType', 'code', 'name', ...priceMembers];
const isAmbiguous = 'is for a benefit that the plan has twice. Change it in the editor';

/** Derives a missing code from the benefit's name, so that a row does not add the benefit a second time. */
export const toBenefitCode = ({ code, name }: Benefit): string => code ?? toServiceCode(name);

const listBenefits = ({ benefits = [] }: Plan, code: string): Benefit[] =>
  benefits.filter((benefit) => toBenefitCode(benefit) === code);

function findBenefit(plan: Plan, code: string): Benefit | undefined {
  const [found, twin] = listBenefits(plan, code);
  return twin === undefined ? found : undefined;
}

function addBenefit(draft: Plan, code: string): Benefit {
  const added: Benefit = {
    _org: draft._org,
    objectId: `${draft.objectId}:${code}`,
    objectType: 'benefit',
    code,
    name: toServiceName(code),
    covered: true,
  };
  draft.benefits = [...(draft.benefits ?? []), added];
  return added;
}

const hasOtherValues = (benefit: Benefit): boolean =>
  Object.keys(benefit).some((name) => !shownMembers.includes(name));

const saysOnlyCovered = (price: Price): boolean => price.covered === true && !hasAmount(price);

function replacePrice(owner: object, price: Price): undefined {
  for (const name of priceMembers) setProperty(owner, name, Reflect.get(price, name));
}

/** Returns the price to store; undefined if the cell only words the stored one differently. */
const toNewPrice = (stated: Price, stored: Price | undefined): Price | undefined =>
  stored !== undefined && writeCatalogPrice(stated) === writeCatalogPrice(stored)
    ? undefined
    : withText(stated);

const withText = (price: Price): Price => (hasAmount(price) ? { ...price, text: toPrice(price) } : price);

function toPriceColumn(findPrice: (plan: Plan) => Price | undefined): Omit<Column<Price>, 'put'> {
  return {
    kind: 'price',
    read: readCatalogPrice,
    describe: writeCatalogPrice,
    show(plan) {
      const price = findPrice(plan);
      return price && writeCatalogPrice(price);
    },
    saysLess(plan, price) {
      const stored = findPrice(plan);
      return saysOnlyCovered(price) && stored?.covered === true && hasAmount(stored);
    },
  };
}

export function toBenefitColumn(code: string): Column<Price> {
  return {
    ...toPriceColumn((plan) => findBenefit(plan, code)),
    hasValue: (plan) => listBenefits(plan, code).length > 0,
    put(draft, stated) {
      const [stored, twin] = listBenefits(draft, code);
      if (twin !== undefined) return isAmbiguous;
      const price = toNewPrice(stated, stored);
      return price && replacePrice(stored ?? addBenefit(draft, code), price);
    },
    remove(draft) {
      const stored = findBenefit(draft, code);
      if (stored !== undefined && hasOtherValues(stored)) replacePrice(stored, { covered: stored.covered });
      else draft.benefits = (draft.benefits ?? []).filter((benefit) => benefit !== stored);
    },
    hasNothingToRemove(plan) {
      const stored = findBenefit(plan, code);
      return stored !== undefined && hasOtherValues(stored) && !hasAmount(stored);
    },
  };
}

export function toOutOfNetworkColumn(code: string): Column<Price> {
  // A network tier has no `covered` property, so coverage is derived from the text of its price.
  const findPrice = (plan: Plan): Price | undefined => {
    const tier = findTier(findBenefit(plan, code), outOfNetwork);
    return tier && { ...tier, covered: toPrice(tier) !== notCovered };
  };
  return {
    ...toPriceColumn(findPrice),
    hasValue: (plan) => listBenefits(plan, code).some((benefit) => findTier(benefit, outOfNetwork)),
    put(draft, stated) {
      const [benefit, twin] = listBenefits(draft, code);
      if (twin !== undefined) return isAmbiguous;
      const stored = findPrice(draft);
      if (benefit === undefined || (!benefit.covered && stored === undefined))
        return stated.covered ? 'needs a price in network, or "Covered", for the same benefit' : undefined;
      const changed = toNewPrice(stated, stored);
      if (changed === undefined) return undefined;
      const { covered, ...price } = changed;
      return replacePrice(openTier(benefit, outOfNetwork), covered ? price : { text: notCovered });
    },
    remove: (draft) => removeTier(findBenefit(draft, code) ?? {}, outOfNetwork),
  };
}
