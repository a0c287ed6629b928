import { expect, test } from 'bun:test';
import { properties } from './generation.ts';
import { fieldGroups } from './indexed-fields.ts';

/** The fields of 1.2.0, which predate markers (indexed values that show which fields a plan has). Never add any. */
const unmarkedFields = `
  _org objectId objectType planType planType.sort creationDate planName planName.keyword planName.sort issuer
  issuer.text planYear validFrom validTo state market metalLevel birthCost diabetesCost fractureCost deductible copay
  familyDeductible drugDeductible familyDrugDeductible outOfPocketLimit familyOutOfPocketLimit
  familyDeductiblePerPerson familyDrugDeductiblePerPerson familyOutOfPocketLimitPerPerson name name.keyword code
  covered coinsurance deductibleApplies relation words ids attributes premiums premiums.places planId revision bucket
  checksum`;

/** The fields that each marker stands for. Never add to a released marker, because plans have it without the new field. */
const fieldsByMarker = {
  tokens: 'joinTokens repeatsCode',
  fieldsSince14: `
    per freeVisits copayVisits maxCopayDays maxCoinsurance isExcludedFromOutOfPocketLimit exclusions notes
    planCostShares_deductible planCostShares_copay planCostShares_familyDeductible planCostShares_drugDeductible
    planCostShares_familyDrugDeductible planCostShares_outOfPocketLimit planCostShares_familyOutOfPocketLimit
    planCostShares_familyDeductiblePerPerson planCostShares_familyDrugDeductiblePerPerson
    planCostShares_familyOutOfPocketLimitPerPerson planHit`,
  fieldsSince15: `
    benefitCopies benefitCopies.copay benefitCopies.code benefitCopies.covered benefitCopies.coinsurance
    benefitCopies.per benefitCopies.deductibleApplies benefitCopies.freeVisits benefitCopies.copayVisits
    benefitCopies.maxCopayDays benefitCopies.maxCoinsurance benefitCopies.isExcludedFromOutOfPocketLimit
    hasNestedValues plan_ehbShare plan_offeredTo benefit_limit benefit_limit_quantity benefit_limit_unit
    benefit_limit_period plan_premiums plan_premiums.ratingArea plan_premiums.counties plan_premiums.validFrom
    plan_premiums.validTo plan_premiums.unknownAges plan_premiums.unknownTobaccoAges plan_premiums.lastAge
    planCostShare_otherTiers planCostShare_otherTiers.tier planCostShare_otherTiers.deductible
    planCostShare_otherTiers.familyDeductible planCostShare_otherTiers.drugDeductible
    planCostShare_otherTiers.familyDrugDeductible planCostShare_otherTiers.outOfPocketLimit
    planCostShare_otherTiers.familyOutOfPocketLimit planserviceCostShare_otherTiers
    planserviceCostShare_otherTiers.tier planserviceCostShare_otherTiers.deductible
    planserviceCostShare_otherTiers.familyDeductible planserviceCostShare_otherTiers.drugDeductible
    planserviceCostShare_otherTiers.familyDrugDeductible planserviceCostShare_otherTiers.outOfPocketLimit
    planserviceCostShare_otherTiers.familyOutOfPocketLimit benefit_otherTiers benefit_otherTiers.tier
    benefit_otherTiers.copay benefit_otherTiers.coinsurance benefit_otherTiers.per
    benefit_otherTiers.deductibleApplies entries entries.name entries.text entries.words entries.number entries.date
    entries.magnitude entries.keyword entries.lacks entries.listed`,
  entryForms: `
    hasEntryForms entries.types entries.storedNumber entries.instant entries.extreme entries.key`,
};

const listPaths = (fields: object, prefix = ''): string[] =>
  Object.entries(fields).flatMap(([name, field]) => [
    prefix + name,
    ...listPaths(field.fields ?? field.properties ?? {}, `${prefix}${name}.`),
  ]);

test('every field that was added to the index after 1.2.0 is listed in fieldsByMarker', () => {
  const known = [unmarkedFields, ...fieldGroups.map((group) => fieldsByMarker[group])].join(' ').split(/\s+/);
  const withoutMarker = listPaths(properties).filter((path) => !known.includes(path));
  expect(withoutMarker, 'See "Add a searchable field" in CONTRIBUTING.md.').toEqual([]);
});

test('a search can require every marker without which it would silently find nothing', async () => {
  // Without these two, a search takes a slower or an older form.
  const optional = ['tokens', 'entryForms'];
  // This folder may not import the handlers, so the test reads the declaration.
  const compilation = await Bun.file(new URL('../handlers/search/compilation.ts', import.meta.url)).text();
  const unknown = fieldGroups.filter(
    (group) => !optional.includes(group) && !compilation.includes(`readonly ${group} = new Set`),
  );
  expect(unknown, 'See step 3 of "Add a searchable field" in CONTRIBUTING.md.').toEqual([]);
});
