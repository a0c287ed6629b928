import { isDeepStrictEqual } from 'node:util';
import type { Folder, ReadFile } from '../../published/folder.ts';
import type { MarketEntry } from '../../published/format.ts';
import { PublishedMarkets } from '../../published/markets.ts';
import { exampleDrugNames, makeExampleLists } from '../examples/drugs.ts';
import { exampleState, exampleYears, listDeclarations, makeExampleMarket } from '../examples/market.ts';
import { DataFiles } from './data-files.ts';
import { byMarket, Edition } from './edition.ts';
import { toMemory, writeManifest } from './target.ts';

/** Adds the fictional example plans, the same ones that the `up` command loads. */
export function addExamples(edition: Edition): void {
  const plans = makeExampleMarket(edition.org);
  for (const plan of plans) edition.addPlan(plan);
  for (const planYear of exampleYears)
    edition.declare({ state: exampleState, planYear }, Object.fromEntries(listDeclarations(plans, planYear)));
  for (const insurer of edition.insurers.list()) edition.drugs.setLists(insurer, makeExampleLists(insurer));
  edition.drugs.setNames(exampleDrugNames);
}

/** Takes the fictional market out of a folder, so that real plans are not compared with last year's examples. */
export async function withdrawExamples(edition: Edition, folder: Folder): Promise<void> {
  const markets = new PublishedMarkets(folder);
  for (const planYear of exampleYears) {
    const market = { state: exampleState, planYear };
    // Ignore a damaged market here. Publishing later replaces it or reports it.
    const plans = await markets.statePlans({ ...market, fips: '48', variant: '01' }).catch(() => []);
    if (plans.length > 0 && plans.every(({ isFictional }) => isFictional)) edition.withdraw(market);
  }
  const names = await markets.drugNames().catch(() => undefined);
  if (isDeepStrictEqual(names, exampleDrugNames)) edition.drugs.setNames({ items: [] });
}

/** Publishes the fictional market in memory. */
export async function publishExamples(org: string): Promise<ReadFile> {
  const edition = new Edition(org);
  addExamples(edition);
  const target = toMemory();
  const files = new DataFiles(target);
  const markets: MarketEntry[] = [];
  for (const name of edition.listMarkets().sort(byMarket))
    markets.push(await edition.writeEntry(files, name, undefined));
  const drugNames = await edition.drugs.writeNames(files, undefined);
  await writeManifest(target, await edition.writeContents(files, { markets, drugNames }));
  return target.read;
}
