/** The states that run their own exchange. Each fall, check this table against CMS's list of state-based exchanges. */

export interface Exchange {
  readonly name: string;
  readonly url: string;
  /** Its call center; undefined if we have no source for the number. */
  readonly phone: string | undefined;
}

/** The call center of HealthCare.gov and CuidadoDeSalud.gov. */
export const federalPhone = '1-800-318-2596';

type Row = readonly [firstYear: number, name: string, host: string, phone?: string];

/**
 * The year is the first in which people enroll there, and in which the state's plans are not in the federal files.
 * California's number is from cdii.ca.gov. Each other one was in at least two public texts in December 2026.
 */
const exchanges: Readonly<Record<string, Row>> = {
  CA: [2014, 'Covered California', 'www.coveredca.com', '1-800-300-1506'],
  CO: [2014, 'Connect for Health Colorado', 'connectforhealthco.com', '1-855-752-6749'],
  CT: [2014, 'Access Health CT', 'www.accesshealthct.com', '1-855-805-4325'],
  DC: [2014, 'DC Health Link', 'www.dchealthlink.com'],
  GA: [2025, 'Georgia Access', 'georgiaaccess.gov'],
  ID: [2015, 'Your Health Idaho', 'www.yourhealthidaho.org'],
  IL: [2026, 'Get Covered Illinois', 'getcovered.illinois.gov', '1-866-311-1119'],
  KY: [2022, 'kynect', 'kynect.ky.gov'],
  MA: [2014, 'Massachusetts Health Connector', 'www.mahealthconnector.org', '1-877-623-6765'],
  MD: [2014, 'Maryland Health Connection', 'www.marylandhealthconnection.gov', '1-855-642-8572'],
  ME: [2022, 'CoverME.gov', 'www.coverme.gov'],
  MN: [2014, 'MNsure', 'www.mnsure.org', '1-855-366-7873'],
  NJ: [2021, 'Get Covered New Jersey', 'www.nj.gov/getcoverednj', '1-833-677-1010'],
  NM: [2022, 'BeWell', 'bewellnm.com'],
  NV: [2020, 'Nevada Health Link', 'www.nevadahealthlink.com'],
  NY: [2014, 'NY State of Health', 'nystateofhealth.ny.gov', '1-855-355-5777'],
  OR: [2027, 'Explore Health', 'explorehealthor.gov'],
  PA: [2021, 'Pennie', 'pennie.com', '1-844-844-8040'],
  RI: [2014, 'HealthSource RI', 'healthsourceri.com'],
  VA: [2024, 'Virginia’s Insurance Marketplace', 'www.marketplace.virginia.gov'],
  VT: [2014, 'Vermont Health Connect', 'portal.healthconnect.vermont.gov', '1-855-899-9600'],
  WA: [2014, 'Washington Healthplanfinder', 'www.wahealthplanfinder.org', '1-855-923-4633'],
};

/** Returns undefined for a state that uses HealthCare.gov in that year. */
export function findOwnExchange(state: string, planYear: number): Exchange | undefined {
  const row = exchanges[state];
  if (row === undefined) return undefined;
  const [firstYear, name, host, phone] = row;
  return planYear < firstYear ? undefined : { name, url: `https://${host}/`, phone };
}

export const hasOwnExchange = (state: string, planYear: number): boolean =>
  findOwnExchange(state, planYear) !== undefined;
