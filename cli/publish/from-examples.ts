import type { ReadFile } from '../../src/published/folder.ts';
import { exampleState, exampleYears, listDeclarations, makeExampleMarket } from '../examples/market.ts';
import { DataFiles } from './data-files.ts';
import { Edition } from './edition.ts';
import { toMemory, writeManifest } from './target.ts';

/** Adds the fictional market that `up` loads. */
export function addExamples(edition: Edition): void {
  const plans = makeExampleMarket(edition.org);
  for (const plan of plans) edition.addPlan(plan);
  for (const planYear of exampleYears)
    edition.declare({ state: exampleState, planYear }, Object.fromEntries(listDeclarations(plans, planYear)));
}

/** Publishes the fictional market in memory. */
export async function publishExamples(org: string): Promise<ReadFile> {
  const edition = new Edition(org);
  addExamples(edition);
  const target = toMemory();
  await writeManifest(target, await edition.write(new DataFiles(target), []));
  return target.read;
}
