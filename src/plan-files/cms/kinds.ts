/** The public files of CMS, with columns that none of the later ones has. */
export const kinds = [
  { cms: 'Benefits and Cost Sharing', columns: ['PlanId', 'BenefitName'] },
  { cms: 'Rate', columns: ['PlanId', 'IndividualRate'] },
  { cms: 'Service Area', columns: ['ServiceAreaId', 'CoverEntireState'] },
  { cms: 'Rating Areas', columns: ['FIPS County Code', 'Rating Area'] },
  { cms: 'Network', columns: ['NetworkId', 'NetworkName'] },
  { cms: 'Business Rules', columns: ['IssuerId', 'AgeDeterminationRule'] },
  { cms: 'Plan ID Crosswalk', columns: ['CrosswalkLevel', 'ReasonForCrosswalk'] },
  { cms: 'Plan Attributes', columns: ['PlanId'] },
] as const;

export type CmsName = (typeof kinds)[number]['cms'];
