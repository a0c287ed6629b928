/**
 * Returns what a household owes with its taxes if it takes a credit in advance until the year ends, and its income turns
 * out to be above the limit: all of it. Through 2025, repayment was capped only below 400% of the poverty line
 * (26 USC 36B(f)(2)(B)), and from 2026 it is never capped (Public Law 119-21, section 71305).
 *
 * @param credit for a month: the part that the household's plan gets, which is all that is paid out
 * @param firstDay of coverage, as yyyy-MM-dd. Without it, coverage lasts all year.
 */
export function findRepayment(credit: number, firstDay?: string): number {
  if (firstDay === undefined) return 12 * credit;
  const [, month = 1, day = 1] = firstDay.split('-').map(Number);
  // A month counts if it is covered from its first day (26 USC 36B).
  return (12 - month + (day === 1 ? 1 : 0)) * credit;
}
