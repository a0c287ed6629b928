export interface ExchangeMarket {
  readonly state: string;
  readonly counties: readonly string[];
  readonly ratingAreas?: readonly number[];
}

/** The six tables of a state-based exchange for 2026. Two insurers without names have a silver plan each. */
export function makeExchangeTables({ state, counties, ratingAreas = [1] }: ExchangeMarket) {
  const plans = [
    { id: `11111${state}0010001`, rate: 400 },
    { id: `22222${state}0010001`, rate: 500 },
  ];
  const toTable = (header: string, toRows: (plan: (typeof plans)[number]) => string[]) =>
    [
      `BUSINESS YEAR,STATE CODE,ISSUER ID,${header}`,
      ...plans.flatMap((plan) => toRows(plan).map((row) => `2026,${state},${plan.id.slice(0, 5)},${row}`)),
    ].join('\n');
  return {
    'Plans.csv': toTable(
      'ISSUER NAME,PLAN ID,SERVICE AREA ID,PLAN TYPE,METAL LEVEL,EHB PERCENT PREMIUM,PLAN EFFECTIVE DATE,TEHB DED INN TIER 1 INDIVIDUAL',
      ({ id }) => [`,${id}-01,S1,EPO,Silver,100%,1/1/2026,$900`],
    ),
    'Benefits.csv': toTable('PLAN ID,BENEFIT NAME,IS COVERED', ({ id }) => [`${id}-01,Acupuncture,Yes`]),
    'Rates.csv': toTable('PLAN ID,RATING AREA ID,AGE,INDIVIDUAL RATE', ({ id, rate }) =>
      ratingAreas.map((area) => `${id},Rating Area ${area},0 and over,${rate}`),
    ),
    'ServiceAreas.csv': toTable('SERVICE AREA ID,COVER ENTIRE STATE,COUNTY,PARTIAL COUNTY', () =>
      counties.map((county) => `S1,false,${county},false`),
    ),
    'BusinessRules.csv': toTable('AGE DETERMINATION RULE', () => ['Age on effective date']),
    'Networks.csv': toTable('NETWORK ID,NETWORK NAME,NETWORK URL', () => ['N1,Select,']),
  };
}
