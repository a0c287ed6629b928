/** Undoes writes of health plans. A plan's variants are undone together, and its market's declaration is updated. */

import type { Send, Written } from '../../../src/client/change-sets/history.ts';
import { Reversal, type UndoOptions, type UndoRules } from '../../../src/client/change-sets/reversal.ts';
import { listEdits } from '../../../src/client/change-sets/trails.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { parseObjectId, toShownId, withoutVariant } from '../../../src/plan/id.ts';
import { describePlace } from '../../rules/document/describe.ts';
import { stateOfPlan } from '../cms/values.ts';
import { type MarketName, toMarketPath, toSourceWithdrawal } from '../declarations.ts';
import { declare } from '../declare.ts';
import { isCmsImport } from '../revisions.ts';

export type { UndoOptions } from '../../../src/client/change-sets/reversal.ts';
export type { Conflict, UndoResult } from '../../../src/client/change-sets/tally.ts';

export class Undo extends Reversal {
  /** @param writes of one organization, such as the result of `listWrites` */
  constructor(send: Send, writes: readonly Written[], options: UndoOptions = {}) {
    const cleared = new Set<string>();
    const onUndone = (write: Written) => clearSources(send, write, cleared);
    const undeclared = listUndeclared(writes);
    const toTerms = (objectIds: readonly string[]) =>
      objectIds.some((id) => undeclared.has(id)) ? whileUndeclared : { updatesBenchmark: true };
    super(send, writes, { toPlan: withoutVariant, toTerms, describe, onUndone }, options);
  }
}

const undeclaredMark = 'undeclared-market';

/**
 * The options for undoing writes to a market that was not declared complete before them. Its list of benchmark plans
 * stays, so that removed plans count as missing, and the rest does not pass for a complete market. The undo's own
 * writes carry the mark, too, or a redo would make those plans optional.
 */
const whileUndeclared = { updatesBenchmark: false, marks: [undeclaredMark] };

/** Returns undefined unless the plan has a HIOS ID. */
function findMarket({ objectId, _org: org }: Written): MarketName | undefined {
  const id = parseObjectId(objectId);
  const state = id && stateOfPlan(id.id);
  return id === undefined || state === undefined ? undefined : { org, state, planYear: id.planYear };
}

/**
 * Returns the `objectId`s whose market was not declared complete before these writes. Only the first write to each
 * market counts, because a resumed import finds no declaration after its first run has cleared it.
 */
export function listUndeclared(writes: readonly Written[]): Set<string> {
  const isMarked = (write: Written | undefined) => write?.marks?.includes(undeclaredMark);
  const markets = groupBy(listEdits(writes), (write) => JSON.stringify(findMarket(write) ?? write.objectId));
  const undeclared = [...markets.values()].filter((own) => isMarked(own.at(-1)));
  return new Set(undeclared.flat().map(({ objectId }) => objectId));
}

/** Replaces the JSON Pointer at the start of a conflict's detail with a readable name. */
const describe: UndoRules['describe'] = ({ objectId, detail }) =>
  `${toShownId(objectId)}: ${detail.replace(/^\/.*?(?= was )/, (path) => describePlace(path, new Map()))}`;

/** Clears the date and landscape check that a CMS import declared for a market. After the undo, they are outdated. */
async function clearSources(send: Send, write: Written, cleared: Set<string>): Promise<void> {
  const market = findMarket(write);
  if (market === undefined || !isCmsImport(write)) return;
  const path = toMarketPath(market);
  if (cleared.has(path)) return;
  await declare(send, toSourceWithdrawal(market));
  cleared.add(path);
}

/** Returns what an undo of these writes leaves as it is. */
export const listCaveats = (writes: readonly Written[]): string[] =>
  writes.some(isCmsImport)
    ? [
        'An undo restores only plans. The markets keep the renewals and ZIP codes of the import, and name no source until the right files are imported. If the import was interrupted, they also have no tax credits until then.',
      ]
    : [];
