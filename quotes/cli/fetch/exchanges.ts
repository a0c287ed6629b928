/** The files of the states that run their own exchange. CMS publishes one archive for each, in May of the plan year. */
import { states } from '../../../src/plan/states.ts';

const irregularNames: Readonly<Record<string, string>> = {
  'CA 2026': 'californiasbpuf2026.zip',
  'DC 2026': 'districtofcolumbiapuf2026.zip',
  'IL 2026': 'illinois-sbe-qhp-puf.zip',
};

/** The pages on which states publish files in the layout of CMS, before CMS does. The names of the files change. */
export const ownSources: Readonly<Record<string, string>> = {
  GA: 'https://georgiaaccess.gov/public-use-files/',
};

/** Returns the name under which CMS publishes a state's archive. */
export function nameArchive(state: string, year: number): string {
  const name = (states[state] ?? state).toLowerCase().replaceAll(/[^a-z]/g, '');
  return irregularNames[`${state} ${year}`] ?? `${name}sbepuf${year}.zip`;
}
