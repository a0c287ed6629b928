/** Writes the text of a `drugs.json`: each drug has a row in each plan. */
export const toDrugsJson = (rxcuis, planIds, more = {}) =>
  JSON.stringify(
    rxcuis.map((rxcui) => ({
      rxnorm_id: `${rxcui}`,
      drug_name: `drug ${rxcui}`,
      plans: planIds.map((id) => ({
        plan_id_type: 'HIOS-PLAN-ID',
        plan_id: id,
        drug_tier: 'GENERIC',
        prior_authorization: false,
        step_therapy: false,
        quantity_limit: true,
        years: [2027],
        ...more,
      })),
    })),
  );

export const rxTermsHeader =
  'RXCUI|GENERIC_RXCUI|FULL_NAME|FULL_GENERIC_NAME|BRAND_NAME|DISPLAY_NAME|NEW_DOSE_FORM|STRENGTH|DISPLAY_NAME_SYNONYM|IS_RETIRED';

export const rxTerms = `${rxTermsHeader}
7310||velostatin 20 MG Oral Tablet|velostatin 20 MG Oral Tablet||Velostatin (Oral Pill)|Tab|20 mg|VST|
7305||velostatin 5 MG Oral Tablet|velostatin 5 MG Oral Tablet||Velostatin (Oral Pill)|Tab| 5 mg||
7318|7310|velostatin 20 MG Oral Tablet [Liprex]|24 HR velostatin 20 MG Oral Tablet|LIPREX|LIPREX (Oral Pill)|Tab|20 mg||
7400||oldamine 1 MG Oral Tablet|oldamine 1 MG Oral Tablet||Oldamine (Oral Pill)|Tab|1 mg||TRUE
`;
