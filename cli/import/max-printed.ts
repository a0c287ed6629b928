/** Kubernetes keeps 10 MiB of a container's log by default. */
const maxInLog = 5_000;

/**
 * Returns how many entries of a report to print. A job whose report files are lost when it ends, as in a container,
 * sets `PLANBASE_FINDINGS=print` to get more entries in its log.
 */
export const findMaxPrinted = (onScreen: number): number =>
  process.env['PLANBASE_FINDINGS'] === 'print' ? maxInLog : onScreen;
