/** Joins the Plan Attributes file with the files that belong to it. */

import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import type { Item, ReadOptions } from '../../../files/plans/layout.ts';
import type { ListedPlan, Listing } from '../../../files/plans/market-facts.ts';
import type { StatedPlan } from '../../../files/plans/stated-plan.ts';
import { readYear } from '../../../files/sheets/cells.ts';
import type { Place, UnreadableCell } from '../../../files/sheets/row.ts';
import { count } from '../../../src/lib/count.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { equal, type JsonObject } from '../../../src/lib/json/value.ts';
import { toObjectId } from '../../../src/plan/id.ts';
import { type BenefitDraft, makePlan, present } from '../../../src/plan/rates/make.ts';
import { select } from '../../../src/plan/selection.ts';
import { applyCaps, Benefits, checkPriceColumns } from './benefits.ts';
import type { CmsFiles } from './choose-files.ts';
import { Gaps } from './gaps.ts';
import { type Networks, readNetworks } from './networks.ts';
import { type CmsPlan, readPlan } from './plan.ts';
import { CmsPremiums } from './premiums.ts';
import { findReplaced } from './replaced.ts';
import { type Reader, type States, visitRows } from './rows.ts';
import { stateRates } from './state-rates.ts';
import { readName } from './values.ts';

interface OpenPlan extends CmsPlan {
  readonly place: Place;
  readonly benefits: BenefitDraft[];
  readonly cells: UnreadableCell[];
}

/** The plans being read, by ID. One file may have the same ID in several years. */
type OpenPlans = Map<string, readonly OpenPlan[]>;

/**
 * Reads each file once. The rows of a plan may be anywhere, so all plans are in memory before the first is yielded.
 * Each plan is released once it is yielded, to make room for what the caller keeps.
 */
export async function* readPlans(
  file: CmsFile,
  files: CmsFiles,
  { org, states, onMarkets }: ReadOptions,
): AsyncGenerator<Item> {
  const gaps = new Gaps();
  const { byId, isComplete } = yield* readAttributes(file, states);
  const networks = files.networks && (yield* readNetworks(files.networks, states));
  const premiums = files.premiums && (yield* CmsPremiums.read(files.premiums, states, gaps));
  if (files.benefits !== undefined) yield* addBenefits(files.benefits, states, byId, gaps);
  const plans = [...byId.values()].flat();
  yield* noteEstimates(file, plans);
  const convert = (plan: OpenPlan) => toStatedPlan(plan, org, files, premiums, networks);
  onMarkets?.(select(plans.filter(({ state, planYear }) => state !== undefined && planYear !== undefined)));
  for (const listing of listPlans(plans, org, premiums, convert)) yield { ...listing, isComplete };
  byId.clear();
  premiums?.expect(plans.flatMap(({ rated }) => rated ?? []));
  plans.reverse();
  for (let plan = plans.pop(); plan !== undefined; plan = plans.pop()) {
    if (files.benefits !== undefined && plan.benefits.length === 0)
      gaps.add(`Plans without benefits in ${files.benefits.table.file}`, plan.id);
    yield { kind: 'plan', plan: convert(plan) };
    if (plan.rated !== undefined) premiums?.release(plan.rated);
  }
  premiums?.accountForRates(`whose plan is not in ${file.table.file}`);
  yield* gaps.list();
}

async function* readAttributes(
  file: CmsFile,
  states: States,
): Reader<{ byId: OpenPlans; isComplete: boolean }> {
  let isComplete = true;
  const plans = new Map<string, OpenPlan[]>();
  yield* visitRows(file, states, (row, { place }, cells) => {
    const id = row.require('PlanId', readName);
    isComplete &&= id !== undefined;
    if (id === undefined) return;
    // Copies the plan, because a substring keeps its whole source row in memory: 50 MB for a year's plans.
    const plan: CmsPlan = JSON.parse(JSON.stringify(readPlan(row, id)));
    const years = getOrAdd(plans, plan.id, () => []);
    if (years.some(({ planYear }) => planYear === plan.planYear))
      row.unreadable('PlanId', 'is also in an earlier row, which is used');
    else years.push({ ...plan, place, benefits: [], cells: cells.splice(0) });
  });
  return { byId: plans, isComplete };
}

function* noteEstimates({ table }: CmsFile, plans: readonly OpenPlan[]): Generator<Item> {
  const { length } = plans.filter(({ draft }) => draft?.attributes['estimatedEhbShare']);
  if (length === 0) return;
  yield {
    kind: 'note',
    text: `${table.file} cuts the EHB share of ${count(length, 'plan variant')} to a whole percent. Each is estimated as the middle of that percent, such as 99.5% for 99%, so tax credits may be off by a few dollars a month.`,
  };
}

async function* addBenefits(file: CmsFile, states: States, plans: OpenPlans, gaps: Gaps): Reader<void> {
  yield* checkPriceColumns(file);
  const benefits = new Benefits(file.columns);
  const hasYears = file.columns.has('BusinessYear');
  yield* visitRows(file, states, (row, source, cells) => {
    const id = row.require('PlanId', readName);
    const year = hasYears ? row.require('BusinessYear', readYear) : undefined;
    if (id === undefined || (hasYears && year === undefined)) return;
    const plan = plans.get(id)?.find(({ planYear }) => !hasYears || (planYear ?? year) === year);
    if (plan === undefined) {
      gaps.add(`Benefits in ${file.table.file} whose plan is not in the Plan Attributes file`, id);
      return;
    }
    const benefit = benefits.read(row, source, cells);
    if (benefit !== undefined) {
      const other = plan.benefits.find(({ name }) => name === benefit.name);
      if (other === undefined) plan.benefits.push(benefit);
      else if (!equal(other as JsonObject, benefit as JsonObject))
        row.unreadable('BenefitName', 'contradicts an earlier row');
    }
    plan.cells.push(...cells.splice(0));
  });
}

function toStatedPlan(
  open: OpenPlan,
  org: string,
  files: CmsFiles,
  premiums: CmsPremiums | undefined,
  networks: Networks | undefined,
): StatedPlan {
  const { id, draft, rated, caps, place } = open;
  const planYear = String(open.planYear ?? '');
  const cells = open.cells.map((cell) => ({ ...cell, plan: id }));
  const [network] = (rated && networks?.find(rated, draft?.attributes['networkId'])) ?? [];
  const plan =
    draft &&
    makePlan(org, {
      ...draft,
      benefits: applyCaps(open.benefits, caps),
      documents: { ...draft.documents, ...present({ providerDirectory: network?.directory }) },
    });
  return {
    id,
    planYear,
    objectId: toObjectId(org, id, planYear),
    isPublished: true,
    values: (stored) => ({
      plan,
      replaced: stored && findReplaced(stored, files),
      cells,
      findPlace: () => place,
    }),
    rates: rated && premiums && stateRates(premiums.find(rated), id, place),
  };
}

function* listPlans(
  plans: readonly OpenPlan[],
  org: string,
  premiums: CmsPremiums | undefined,
  convert: (plan: OpenPlan) => StatedPlan,
): Generator<Omit<Listing, 'isComplete'>> {
  for (const [state, ofState] of groupBy(plans, (plan) => plan.state)) {
    for (const planYear of new Set(ofState.map((plan) => plan.planYear))) {
      if (state === undefined || planYear === undefined) continue;
      // A plan whose year is unreadable is listed for every year.
      const ofYear = ofState.filter((plan) => (plan.planYear ?? planYear) === planYear);
      const listed = ofYear.map(
        ({ id, benchmark, rated }): ListedPlan => ({
          objectId: toObjectId(org, id, planYear),
          benchmark,
          counties: rated && premiums?.listCounties(rated),
        }),
      );
      const readers = ofYear.map((plan) => () => convert(plan));
      yield { kind: 'listing', state, planYear, plans: listed, readers };
    }
  }
}
