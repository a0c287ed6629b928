import type { Engines } from '../../../../../src/engines.ts';
import type { Lost } from '../../../../../src/maintenance/backup/recover.ts';
import { findLosses } from '../../../../../src/maintenance/losses/find-losses.ts';
import { readCompleteBounds, surveyHistory } from '../../../../../src/maintenance/losses/survey.ts';

export * from '../../../../../src/maintenance/backup/recover.ts';

/** Yields lost plans and deletions. Callers write them back, so it leaves out those that somebody has written since. */
export async function* findLost(engines: Engines, signal: AbortSignal): AsyncGenerator<readonly Lost[]> {
  const bounds = await readCompleteBounds(engines, signal);
  for await (const losses of findLosses(engines, await surveyHistory(engines, bounds, signal), signal)) {
    yield losses
      .filter(({ branch }) => !branch.isOvertaken)
      .map(({ document, stored, kind }) => ({ document, stored, isDoubtful: kind === 'doubtful' }));
  }
}
