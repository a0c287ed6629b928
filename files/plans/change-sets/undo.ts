/**
 * Undoes writes of health plans. A plan's variants are undone together, and its market's declaration is updated. A
 * plan's variants are its versions with different cost sharing, each stored under its own ID. A market's declaration is
 * its stored metadata, such as the list of plans on which tax credits are based.
 */

import { groupBy } from '../../../src/lib/group-by.ts';
import { parseObjectId, toShownId, withoutVariant } from '../../../src/plan/id.ts';
import { describeEdit, describePlace } from '../../../src/plan/rates/describe.ts';
import { stateOfPlan } from '../../../src/plan/states.ts';
import type { Send, Written } from '../../change-sets/history.ts';
import { Reversal, type UndoOptions, type UndoRules } from '../../change-sets/reversal.ts';
import { listEdits } from '../../change-sets/trails.ts';
import { type MarketName, toMarketPath, toSourceWithdrawal } from '../declarations.ts';
import { declare } from '../declare.ts';
import { isCmsImport } from '../revisions.ts';

export type { UndoOptions } from '../../change-sets/reversal.ts';
export type { Conflict, UndoResult } from '../../change-sets/tally.ts';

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
 * The options for undoing writes to a market that nobody had declared complete (confirmed to have all its plans) before
 * them. The undo leaves the market's list of expected plans as it is. Quotes then see that the removed plans are
 * missing, and do not base a tax credit on the remaining ones. The undo's own writes get the same mark. Otherwise, a
 * redo would list those plans as optional, and their absence would go unnoticed.
 */
const whileUndeclared = { updatesBenchmark: false, marks: [undeclaredMark] };

/** Derives the market from a federal (HIOS) plan ID, which contains the state. Returns undefined for other IDs. */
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

const describe: UndoRules['describe'] = ({ objectId, detail, edits = [] }) =>
  [
    `${toShownId(objectId)}:`,
    ...edits.map(({ author, plan, changes }) => describeEdit(author, plan, changes)),
    // The API's own refusals start with a JSON Pointer.
    detail.replace(/^\/.*?(?= was )/, (path) => describePlace(path, new Map())),
  ].join(' ');

/**
 * Clears what an import of federal (CMS) files recorded about a market: the date of its data, and whether it agreed
 * with the published prices. Both are outdated after the undo.
 */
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
