/**
 * State caps on what a member pays for 30 days of covered insulin, as of December 2026. The comment on each row says whether
 * its amount was read in the law's text, in a report about the law, or is unconfirmed.
 */

import { type Dated, findInForce } from '../../../src/plan/dated.ts';
import { toCents } from '../../../src/plan/money.ts';
import type { InsulinCap, Scope } from '../care/insulin-cap.ts';

type Row = readonly [dollars: number, per: 'prescription' | 'person', scope: Scope, law: string];

/**
 * The year is the first in which the cap is known to hold from January 1. To record a change, add its year to the state's
 * row. For a repeal, that year's value is `undefined`.
 */
export const insulinCaps: Readonly<Record<string, Dated<Row | undefined>>> = {
  AL: { 2026: [100, 'prescription', 'all', 'Ala. Code 27-63-1'] }, // text
  CA: { 2027: [35, 'prescription', 'preferred', 'SB 40 (2025)'] }, // report
  CO: { 2020: [100, 'person', 'all', 'C.R.S. 10-16-151'] }, // text
  CT: { 2026: [25, 'prescription', 'all', 'Conn. Gen. Stat. 38a-492d'] }, // report
  DC: { 2022: [30, 'person', 'all', 'D.C. Code 48-855.02a'] }, // text
  DE: { 2026: [100, 'person', 'all', '18 Del. C. 3344B'] }, // text
  IL: { 2026: [35, 'person', 'all', '215 ILCS 5/356z.41; P.A. 103-429'] }, // report
  KY: { 2022: [30, 'prescription', 'all', 'HB 95 (2021)'] }, // report
  LA: { 2026: [75, 'prescription', 'uncertain', 'La. R.S. 22:1034.1'] }, // text
  MA: { 2026: [25, 'prescription', 'uncertain', 'Acts of 2024 ch. 342'] }, // report
  MD: { 2023: [30, 'prescription', 'uncertain', 'Md. Ins. 15-822.1'] }, // text
  ME: { 2021: [35, 'prescription', 'all', '24-A M.R.S. 4317-C'] }, // text
  MN: { 2025: [25, 'prescription', 'all', 'Minn. Stat. 62Q.481'] }, // text
  MT: { 2024: [35, 'prescription', 'all', 'SB 340 (2023)'] }, // report
  ND: { 2026: [25, 'prescription', 'uncertain', 'HB 1114 (2025)'] }, // unconfirmed
  NE: { 2024: [35, 'prescription', 'preferred', 'Neb. Rev. Stat. 44-790.01'] }, // text
  NH: { 2021: [30, 'prescription', 'all', 'HB 1280 (2020)'] }, // report
  NJ: { 2025: [35, 'prescription', 'all', 'P.L. 2023 c. 105'] }, // report
  NM: { 2021: [25, 'prescription', 'preferred', 'Laws 2020 ch. 36'] }, // report
  NV: { 2026: [35, 'prescription', 'uncertain', 'AB 555 (2025)'] }, // unconfirmed
  NY: { 2025: [0, 'prescription', 'all', 'Insurance Law 3216 as amended in 2024'] }, // report
  OK: { 2026: [30, 'prescription', 'all', 'HB 1019 (2021); 36 O.S. 6060.2'] }, // report
  OR: { 2025: [35, 'prescription', 'all', 'ORS 743A.069; SB 1508 (2024)'] }, // report
  RI: { 2022: [40, 'prescription', 'all', 'R.I. Gen. Laws 27-20.8-3'] }, // text
  TX: { 2022: [25, 'prescription', 'all', 'Tex. Ins. Code 1358.103'] }, // text
  UT: { 2026: [30, 'prescription', 'uncertain', 'Utah Code 31A-22-626; HB 207 (2020)'] }, // report
  VA: { 2026: [50, 'prescription', 'all', 'Va. Code 38.2-3407.15:5'] }, // text
  VT: { 2026: [100, 'person', 'all', '8 V.S.A. 4092 (formerly 4089i)'] }, // report
  WA: { 2023: [35, 'prescription', 'all', 'RCW 48.43.780'] }, // text
  WV: { 2024: [35, 'person', 'all', 'SB 577 (2023)'] }, // report
};

export function findInsulinCap(state: string, planYear: number): InsulinCap | undefined {
  const row = findInForce(insulinCaps[state] ?? {}, planYear);
  if (row === undefined) return undefined;
  const [dollars, per, scope, law] = row;
  return { cents: toCents(dollars), isPerPerson: per === 'person', scope, law };
}
