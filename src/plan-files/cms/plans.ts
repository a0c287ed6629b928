/** Joins the Plan Attributes file with the files that belong to it. */

import { equal, type JsonObject } from '../../json/value.ts';
import { groupBy } from '../../lib/group-by.ts';
import { toObjectId } from '../../plan/id.ts';
import { type BenefitDraft, makePlan, present } from '../../plan/make.ts';
import type { Item, ListedPlan, Listing, ReadOptions } from '../layout.ts';
import { readYear } from '../sheets/cells.ts';
import type { Place, UnreadableCell } from '../sheets/row.ts';
import { type StatedPlan, stateWholePlan } from '../stated-plan.ts';
import { applyCaps, Benefits, checkPriceColumns } from './benefits.ts';
import type { CmsFiles } from './choose-files.ts';
import { Gaps } from './gaps.ts';
import type { CmsFile } from './kinds.ts';
import { type Networks, readNetworks } from './networks.ts';
import { type CmsPlan, readPlan } from './plan.ts';
import { CmsPremiums } from './premiums.ts';
import { type Reader, type States, visitRows } from './rows.ts';
import { getOrAdd, readName } from './values.ts';

interface OpenPlan extends CmsPlan {
  readonly place: Place;
  readonly benefits: BenefitDraft[];
  readonly cells: UnreadableCell[];
}

/** By id. One file may have a plan in several years. */
type OpenPlans = ReadonlyMap<string, readonly OpenPlan[]>;

/** Reads each file once. The rows of a plan may be anywhere, so all plans are in memory before the first is yielded. */
export async function* readPlans(
  file: CmsFile,
  files: CmsFiles,
  { org, states }: ReadOptions,
): AsyncGenerator<Item> {
  const gaps = new Gaps();
  const byId = yield* readAttributes(file, states);
  const networks = files.networks && (yield* readNetworks(files.networks, states));
  const premiums = files.premiums && (yield* CmsPremiums.read(files.premiums, states, gaps));
  if (files.benefits !== undefined) yield* addBenefits(files.benefits, states, byId, gaps);
  const plans = [...byId.values()].flat();
  yield* listPlans(plans, org, premiums);
  for (const plan of plans) {
    if (files.benefits !== undefined && plan.benefits.length === 0)
      gaps.add(`Plans without benefits in ${files.benefits.table.file}`, plan.id);
    yield { kind: 'plan', plan: toStatedPlan(plan, org, files.benefits !== undefined, premiums, networks) };
  }
  premiums?.accountForRates(`whose plan is not in ${file.table.file}`);
  yield* gaps.list();
}

async function* readAttributes(file: CmsFile, states: States): Reader<OpenPlans> {
  const plans = new Map<string, OpenPlan[]>();
  yield* visitRows(file, states, (row, { place }, cells) => {
    const id = row.require('PlanId', readName);
    if (id === undefined) return;
    const plan = readPlan(row, id);
    const years = getOrAdd(plans, id, () => []);
    if (years.some(({ planYear }) => planYear === plan.planYear))
      row.unreadable('PlanId', 'is also in an earlier row, which is used');
    else years.push({ ...plan, place, benefits: [], cells: cells.splice(0) });
  });
  return plans;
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
  hasBenefits: boolean,
  premiums: CmsPremiums | undefined,
  networks: Networks | undefined,
): StatedPlan {
  const { id, draft, rated, caps, place } = open;
  const found = (rated && premiums?.find(rated)) ?? [];
  const cells = open.cells.map((cell) => ({ ...cell, plan: id }));
  const state = (providerDirectory: string | undefined) => {
    const plan =
      draft &&
      makePlan(org, {
        ...draft,
        benefits: applyCaps(open.benefits, caps),
        documents: { ...draft.documents, ...present({ providerDirectory }) },
        costs: { ...draft.costs, ...(found.length > 0 && { premiums: found }) },
      });
    return stateWholePlan({
      org,
      id,
      planYear: String(open.planYear ?? ''),
      plan,
      hasBenefits,
      cells,
      place,
    });
  };
  const [network] = (rated && networks?.find(rated, draft?.attributes['networkId'])) ?? [];
  const stated = state(network?.directory);
  if (networks !== undefined) return stated;
  return {
    ...stated,
    convert(stored, ...rules) {
      // Without the Network file, a stored plan keeps its link.
      const kept = stored?.documents?.providerDirectory;
      return (kept === undefined ? stated : state(kept)).convert(stored, ...rules);
    },
  };
}

function listPlans(plans: readonly CmsPlan[], org: string, premiums: CmsPremiums | undefined): Listing[] {
  const listings: Listing[] = [];
  for (const [state, ofState] of groupBy(plans, (plan) => plan.state)) {
    for (const planYear of new Set(ofState.map((plan) => plan.planYear))) {
      if (state === undefined || planYear === undefined) continue;
      const listed = ofState
        // A plan whose year is unreadable may belong to any.
        .filter((plan) => (plan.planYear ?? planYear) === planYear)
        .map(
          ({ id, benchmark, rated }): ListedPlan => ({
            objectId: toObjectId(org, id, planYear),
            benchmark,
            counties: rated && premiums?.listCounties(rated),
          }),
        );
      listings.push({ kind: 'listing', state, planYear, plans: listed });
    }
  }
  return listings;
}
