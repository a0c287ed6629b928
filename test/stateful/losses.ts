/** Checks `recover` against the confirmed writes that the model knows to be lost. */
import { recover } from '../../src/commands/recover.ts';
import { isSame, listWrites, revert, type State } from './model.ts';
import type { Org } from './org.ts';
import { check } from './properties.ts';
import type { DamagedStore } from './store.ts';

export type ForEach = (work: (org: Org) => unknown) => Promise<void>;

/**
 * Notes what a loss has taken. Whoever made a plan's last write had seen the earlier ones, so only that one counts.
 *
 * @param confirmed the plans just before the loss
 */
export function noteLoss(org: Org, confirmed: State) {
  org.lostWrites = listWrites(org.state, confirmed, org.head)
    .filter(({ before, after }) => !isSame(before?.plan, after?.plan))
    .map((write) => ({ ...write, versionsSince: [] }));
}

export function checkNamed(org: Org, { code, said }) {
  for (const { id, before, after, versionsSince } of org.lostWrites.splice(0)) {
    // If the store has had its values since, whoever replaced them saw them.
    const hasValues = (plan) => isSame(revert(after?.plan, before?.plan, plan), plan);
    const isOpen = (line) => line.startsWith(`${id}  ${org.name}  `) && !line.includes(': written as');
    const isNamed =
      said.split('\n').some(isOpen) &&
      !said.includes('The history shows no lost plans') &&
      (after === undefined || code === 1);
    check(org, 'named', versionsSince.some(hasValues) || isNamed, `${id} is lost in silence`);
  }
}

export async function checkQuiet(store: DamagedStore, forEach: ForEach) {
  const { code, said } = await store.run(recover);
  await forEach((org) =>
    check(org, 'quiet', code === 0 && said.includes('The history shows no lost plans.'), said),
  );
}
