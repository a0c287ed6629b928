import { toCsv } from '../../../files/sheets/csv.ts';

/** The row that agrees with a plan of `writeMarket` in a county. Its amounts are written as CMS writes them. */
export function toRow(
  { number, insurer = 11111, rate = 400, deductible = 900 },
  county = '48201',
  area = 10,
) {
  const [child, young, older] = [0, 10, 20].map((step) => rate + step + area);
  const write = (dollars) => dollars.toLocaleString('en-US', { style: 'currency', currency: 'USD' });
  return {
    'State Code': 'TX',
    'FIPS County Code': county,
    'Issuer Name': `Insurer ${insurer}`,
    'Plan ID (Standard Component)': `${insurer}TX001000${number}`,
    'Rating Area': `Rating Area ${area}`,
    'Premium Child Age 0-14': write(child),
    'Premium Adult Individual Age 40 ': write(older),
    'Premium Couple 21  ': write(2 * young),
    'Couple+3 or more Children, Age 40': write(2 * older + 3 * child),
    'Individual+1 child, Age 21': write(young + child),
    'Medical Deductible - Individual - Standard': write(deductible),
    'Drug Deductible - Individual - Standard': 'Included in Medical',
    'Medical Deductible - Family (Per Person) - Standard': 'Not Applicable',
    'Drug Deductible - Family - Standard': 'See Plan Brochure',
  };
}

export function writeLandscape(rows) {
  const titles = [...new Set(rows.flatMap(Object.keys))];
  const lines = rows.map((row) => titles.map((title) => row[title] ?? ''));
  return [[`${rows.length} displayed records`], titles, ...lines].map(toCsv).join('');
}
