/** CMS files with a whole market are authoritative: a plan that they no longer list has been withdrawn. */
import { groupBy } from '../lib/group-by.ts';
import { findInsurerId, toObjectId } from '../plan/id.ts';
import { countsTowardBenchmark, findKind } from '../plan/kind.ts';
import type { Plan } from '../plan/types.ts';
import { type Decision, type Note, type Rules, type StoredPlans, toLabel } from './decision.ts';
import type { Scope } from './declarations.ts';
import { readImportedPlan } from './imported-plan.ts';
import type { Finding, Listing } from './layout.ts';
import { hasPart, listVanishing } from './vanishing.ts';

const maxDoubts = 10;

/** Compares the markets that files list with the stored ones. */
export class CorrectedFiles {
  readonly #stored: StoredPlans | undefined;
  readonly #rules: Rules | undefined;
  readonly #scope: Scope;
  readonly #wholeIds = new Set<string>();
  /** Stored plans that the files lack, with whether that is certain. */
  readonly absent: (readonly [objectId: string, isCertain: boolean])[] = [];
  /** What would disappear if the files were treated as complete. Empty if the rules confirm the removal. */
  readonly #doubts: string[] = [];

  /** @param rules undefined if stored plans stay as they are */
  constructor(stored: StoredPlans | undefined, rules: Rules | undefined, scope: Scope) {
    this.#stored = stored;
    this.#rules = rules;
    this.#scope = scope;
  }

  /** Whether the files have the whole market of this plan. */
  isWhole(objectId: string): boolean {
    return this.#wholeIds.has(objectId);
  }

  /** Returns the notes about the market. */
  async add(listing: Listing): Promise<Finding[]> {
    if (this.#scope === 'extract' || !(await this.#stored?.isReadable())) return [];
    const { state, planYear, plans, isComplete } = listing;
    const listed = new Set(plans.map(({ objectId }) => objectId));
    const stored = (await this.#stored?.listCmsPlans(state, planYear)) ?? [];
    const absent = stored.filter((objectId) => !listed.has(objectId)).sort();
    const lacksSilver = this.#scope === 'listed' && !plans.some(({ benchmark }) => benchmark === 'silver');
    if (lacksSilver && (await this.#findPlan(absent, isSilver))) {
      const text = `The files have no silver plans for ${state} ${planYear}, so they are imported as an extract.`;
      return [{ kind: 'note', text }];
    }
    for (const objectId of listed) this.#wholeIds.add(objectId);
    for (const objectId of absent) this.absent.push([objectId, isComplete]);
    if (!this.#rules?.removesMissing) await this.#doubt(listing, stored);
    return [];
  }

  /** Returns why the import is refused; undefined if no insurer would disappear. */
  refuse(): string | undefined {
    if (this.#doubts.length === 0) return undefined;
    const more = this.#doubts.length > maxDoubts ? `; and ${this.#doubts.length - maxDoubts} more` : '';
    return `Nothing is imported, because the files may be only an extract. They have ${this.#doubts.slice(0, maxDoubts).join('; ')}${more}.`;
  }

  /** Decides about an absent plan. Returns undefined if it is the organization's own copy of a plan. */
  async withdraw(objectId: string, isCertain: boolean): Promise<Decision | undefined> {
    const [stored, rules] = [this.#stored, this.#rules];
    const found = await stored?.find(objectId, undefined);
    if (stored === undefined || found === undefined) return undefined;
    const newest = await stored.revisions.readNewest(objectId, found.revision);
    if (isCopy(newest.plan)) return undefined;
    const common = { objectId, label: toLabel(objectId, newest.plan), former: newest.plan, cells: [] };
    const keep = (reason: string, remedy?: Note['remedy']): Decision => {
      const note = { text: `is no longer in the files, but is still offered${reason}`, remedy };
      return { ...common, kind: 'kept', notes: [note] };
    };
    if (!isCertain) return keep(', because a row without a readable plan ID may be meant for it');
    if (rules === undefined) return keep('', 'replace');
    if (!rules.overwrites) {
      const imported = await readImportedPlan(newest, stored.revisions, rules.subject);
      if (imported === undefined) return keep(', because its history is not available yet. Try again later');
      if (imported.editor !== undefined)
        return keep(`, because ${imported.editor} has changed it`, 'overwrite');
    }
    const remarks = ['withdrawn, because it is no longer in the files'];
    return { ...common, kind: 'deleted', revision: newest.revision, notes: [], remarks };
  }

  async #doubt({ state, planYear, plans, lacking }: Listing, stored: readonly string[]): Promise<void> {
    const listed = new Set(plans.map(({ objectId }) => findInsurerId(objectId)));
    for (const [id, objectIds] of groupBy(stored, findInsurerId)) {
      const losses = await listVanishing({
        id,
        lacks: (part) => (part === 'plans' ? !listed.has(id) : lacking[part].includes(id)),
        findFormer: (part) =>
          this.#findPlan(objectIds, (plan) =>
            part === 'plans' ? this.#mayWithdraw(plan) : hasPart(plan, part),
          ),
      });
      this.#doubts.push(...losses.map((loss) => `${loss} for ${state} ${planYear}`));
    }
  }

  /** An edited plan is never withdrawn, so its absence must not block every later import. */
  async #mayWithdraw({ objectId }: Plan): Promise<boolean> {
    const decision = await this.withdraw(objectId, true);
    return decision?.notes[0]?.remedy !== 'overwrite';
  }

  async #findPlan(objectIds: readonly string[], fits: (plan: Plan) => boolean | Promise<boolean>) {
    for (const objectId of objectIds) {
      const plan = await this.#stored?.revisions.readPlan(objectId);
      if (plan !== undefined && !isCopy(plan) && (await fits(plan))) return plan;
    }
    return undefined;
  }
}

function isSilver(plan: Plan): boolean {
  const kind = findKind(plan);
  return countsTowardBenchmark(kind) && !kind.isDental;
}

/** A copy keeps the attributes of a CMS plan, but has another ID. */
const isCopy = ({ _org, objectId, planYear, attributes }: Plan): boolean =>
  objectId !== toObjectId(_org, attributes?.['hiosPlanId'] ?? '', planYear ?? '');
