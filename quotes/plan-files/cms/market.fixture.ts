const toCsv = (header, rows) => [header, ...rows].join('\n');

const quarters = [
  ['01-01', '03-31'],
  ['04-01', '06-30'],
  ['07-01', '09-30'],
  ['10-01', '12-31'],
];

const usual = {
  insurer: 11111,
  variants: ['01'],
  metal: 'Silver',
  market: 'Individual',
  deductible: 900,
  ehbShare: 1,
  hsa: '',
  sbc: '',
  /** A county, or a county and some of its ZIP codes. */
  places: ['48201'],
  rate: 400,
  tobacco: '',
  /** Ages without a rate. */
  lacksAges: [],
  /** Quarters with a rate; none for the whole year. */
  quarters: [],
  benefits: { 'Specialist Visit': '$20' },
};

/** CMS Public Use Files of Texas. Each plan has a `number`, and what differs from the usual one. */
export function writeMarket(given, { year = 2027, areas = { 48201: 10, 48157: 10, 48113: 8 } } = {}) {
  const plans = given.map((plan) => {
    const all = { ...usual, ...plan };
    return { ...all, id: `${all.insurer}TX001000${all.number}`, dental: all.metal === 'Low' ? 'Yes' : 'No' };
  });
  const variants = plans.flatMap((plan) => plan.variants.map((variant) => ({ ...plan, variant })));
  const listRates = ({ id, rate, tobacco, lacksAges, quarters: own }, area) =>
    (own.length > 0 ? own.map((at) => [...quarters[at], at]) : [['01-01', '12-31', 0]]).flatMap(
      ([from, to, at]) =>
        ['0-14', '21', '40', '64 and over']
          .map((age, step) => [age, rate + 10 * step + area + at])
          .filter(([age]) => !lacksAges.includes(age))
          .map(
            ([age, amount]) =>
              `${year},TX,${id},${year}-${from},${year}-${to},${area},${age},${amount},${tobacco && amount + tobacco}`,
          ),
    );
  return {
    'plans.csv': toCsv(
      'BusinessYear,StateCode,IssuerId,PlanId,ServiceAreaId,MarketCoverage,DentalOnlyPlan,MetalLevel,PlanType,PlanEffectiveDate,TEHBDedInnTier1Individual,EHBPercentTotalPremium,EHBPediatricDentalApportionmentQuantity,IsHSAEligible,URLForSummaryofBenefitsCoverage',
      variants.map(
        (p) =>
          `${year},TX,${p.insurer},${p.id}-${p.variant},S${p.number},${p.market},${p.dental},${p.metal},HMO,${year}-01-01,$${p.deductible},${p.ehbShare},${p.ehbShare},${p.hsa},${p.sbc}`,
      ),
    ),
    'benefits.csv': toCsv(
      'PlanId,BenefitName,IsCovered,CopayInnTier1',
      variants.flatMap(({ id, variant, benefits }) =>
        Object.entries(benefits).map(([name, copay]) => `${id}-${variant},${name},Covered,${copay}`),
      ),
    ),
    'rates.csv': toCsv(
      'BusinessYear,StateCode,PlanId,RateEffectiveDate,RateExpirationDate,RatingAreaId,Age,IndividualRate,IndividualTobaccoRate',
      plans.flatMap((plan) => (plan.ratedAreas ?? [8, 10]).flatMap((area) => listRates(plan, area))),
    ),
    'service-areas.csv': toCsv(
      'BusinessYear,StateCode,IssuerId,ServiceAreaId,CoverEntireState,County,PartialCounty,ZipCodes',
      plans.flatMap(({ insurer, number, places }) =>
        places.map(
          (place) =>
            `${year},TX,${insurer},S${number},No,${place.slice(0, 5)},${place.length > 5 ? 'Yes' : 'No'},"${place.slice(6)}"`,
        ),
      ),
    ),
    'rating-areas.csv': toCsv(
      'state,countyfip,ratingarea',
      Object.entries(areas).map(([county, area]) => `TX,${county},${area}`),
    ),
  };
}
