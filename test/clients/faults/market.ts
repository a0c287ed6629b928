import { join } from 'node:path';

const ids = Array.from({ length: 43 }, (_, at) => `11111TX001${String(at).padStart(4, '0')}`);
const variants = ids.flatMap((id) => Array.from({ length: 7 }, (_, at) => `${id}-0${at}`));
export const planCount = variants.length;

/** Writes a table of silver plans, and returns the arguments that import it as a whole market. */
export async function writeMarket(folder: string): Promise<string[]> {
  const path = join(folder, 'market.csv');
  const header = 'plan,planYear,planType,state,metalLevel,validFrom,deductible,benefit,covered,copay';
  const rows = variants.map((id) => `${id},2027,HMO,TX,Silver,2027-01-01,500,Specialist Visit,yes,$30`);
  await Bun.write(path, `${[header, ...rows].join('\n')}\n`);
  return [path, '--whole-market'];
}
