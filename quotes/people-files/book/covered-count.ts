/** Compares the number of people that a file states for a policy with the people whom it lists. */
import { readWhole } from '../../../files/sheets/cells.ts';
import type { Policies, Policy } from './tax-households.ts';

const countCovered = (people: Policy['people']): number =>
  people.filter(({ person }) => person.needsCoverage !== false).length;

/** An insurer's export may say that a policy covers four, and have only the subscriber's date of birth. */
export function checkCoveredCount(policies: Policies): void {
  const everyone = policies.flatMap(({ people }) => people);
  for (const { rows, people } of policies) {
    const counts = rows.map(({ cells }) => cells.read('coveredCount', readWhole) ?? 0);
    const covered = countCovered(people);
    // It may count each row's own people, or all on the application.
    if (counts.reduce((sum, count) => sum + count) === covered) continue;
    const fitting = [0, covered, countCovered(everyone), everyone.length];
    rows[counts.findIndex((count) => !fitting.includes(count))]?.refuse(
      'coveredCount',
      `does not fit the file, which lists ${covered} covered: give each person's date of birth, and whether they are covered`,
    );
  }
}
