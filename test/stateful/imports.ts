/** Imports, which may be interrupted. The next one of the same kind then resumes. */
import { join } from 'node:path';
import { importPlans } from '../../cli/commands/import.ts';
import { countWrites, isSame } from './model.ts';
import type { Org } from './org.ts';
import { makeOwnPlan, ownNames } from './plans.ts';
import { check } from './properties.ts';

/** @param make returns the `files` and `options` of a new import, and whatever its checks need */
export async function runImport(org: Org, kind: string, make, interruptsOneIn: number) {
  const resumed = org.interrupted.get(kind);
  org.interrupted.delete(kind);
  const job = resumed ?? make();
  const toPath = (name: string) => join(org.store.folder, org.name, name);
  if (!resumed) for (const [name, text] of Object.entries(job.files)) await Bun.write(toPath(name), text);
  org.gate.maxWrites = !resumed && org.random.oneIn(interruptsOneIn) ? 1 + org.random.below(2) : Infinity;
  const { code, said } = await org.run(
    importPlans,
    ...Object.keys(job.files).map(toPath),
    '--replace',
    ...job.options,
  );
  if (code !== 0) await org.gate.untilQuiet();
  org.gate.maxWrites = Infinity;
  const { set, writes } = await org.record(org.gate.changeSet);
  // One undo must cover both runs.
  if (resumed && org.store.damagedUpTo < 0 && !job.isDisturbed)
    check(org, 'willing', said.includes('Resuming'), 'to resume');
  const isFinished = !said.includes('again to resume');
  if (!isFinished) org.interrupted.set(kind, { ...job, isDisturbed: writes.some(({ after }) => !after) });
  else
    for (const [outcome, count] of Object.entries(countWrites(writes))) {
      // A slow import also prints its progress, so only the last count is final.
      const reported = [...said.matchAll(` (\\d+) ${outcome}`)].at(-1);
      check(org, 'counts', Number(reported?.[1] ?? 0) === count, outcome);
    }
  return { ...job, code, isFinished, set, writes };
}

export async function importJson(org: Org) {
  const make = () => {
    const plans = ownNames.map((name) => makeOwnPlan(org.name, name, org.random));
    return {
      plans,
      files: { 'plans.ndjson': plans.map((plan) => `${JSON.stringify(plan)}\n`).join('') },
      options: ['--overwrite'],
    };
  };
  const { plans, code, isFinished } = await runImport(org, 'json', make, 2);
  if (isFinished) check(org, 'willing', code === 0);
  if (code !== 0) return;
  for (const plan of plans)
    check(org, 'stored', isSame(org.state.get(plan.objectId)?.plan, plan), plan.objectId);
}
