import { table } from '../../src/lib/terminal/print.ts';
import { describe } from './faults.ts';
import type { Findings } from './judge.ts';
import { type OrganizationReport, type Report, searchableWithinMs } from './run.ts';
import type { PlannedFault } from './schedule.ts';

/** Maximum time from first sending a write to its answer: far longer than any fault. */
const answeredWithinMs = 60_000;
/** Maximum number of findings that are printed for one check. */
const maxPrinted = 20;

export function scheduleTable(schedule: readonly PlannedFault[]): string {
  const rows = schedule.map((fault) => [
    formatTime(fault.atMs),
    formatDuration(fault.forMs),
    describe(fault),
  ]);
  return table([['at', 'for', 'fault'], ...rows]);
}

/** Returns the findings of all checks. A clean run has none. */
function listFindings({ findings, organizations, idleAfterMs }: Report): Findings {
  return new Map([
    ...findings,
    ['organizations that waited too long', organizations.flatMap(listExcessiveWaits)],
    ['pending for ever', idleAfterMs === undefined ? 1 : 0],
  ]);
}

function listExcessiveWaits(organization: OrganizationReport): string[] {
  const { org, searchableAfterMs } = organization;
  const maxWaitMs = findMaxWait(organization);
  const late = `not everything was searchable ${formatDuration(searchableWithinMs)} after the last fault`;
  return [
    ...(maxWaitMs > answeredWithinMs
      ? [`${org}: a write was answered after ${formatDuration(maxWaitMs)}`]
      : []),
    ...(searchableAfterMs === undefined ? [`${org}: ${late}`] : []),
  ];
}

const findMaxWait = ({ clients }: OrganizationReport) =>
  Math.max(...clients.map(({ maxWaitMs }) => maxWaitMs));
const toCount = (found: readonly string[] | number) => (typeof found === 'number' ? found : found.length);

/** Whether the run found no errors. */
export function isClean(report: Report): boolean {
  return listFindings(report)
    .values()
    .every((found) => toCount(found) === 0);
}

export function reportText(report: Report): string {
  const { faults, outages, unanswered, idleAfterMs, organizations } = report;
  const clients = organizations.flatMap((organization) => organization.clients);
  const kinds = Map.groupBy(faults, ({ kind }) => kind);
  const findings = [...listFindings(report)];
  const missing = [...unanswered].map(([reason, times]) => `${times} × ${reason}`).join(', ');
  return [
    `${clients.length} clients, at most ${sum(clients, ({ everyMs }) => 1_000 / everyMs)} writes a second`,
    table([
      ['at', 'for', 'ready after', 'fault'],
      ...faults.map((fault) => [
        formatTime(fault.fromMs),
        formatDuration(fault.untilMs - fault.fromMs),
        formatDuration(fault.readyMs - fault.untilMs),
        describe(fault),
      ]),
    ]),
    table([['faults', faults.length], ...[...kinds].map(([kind, all]) => [kind, all.length])]),
    table([
      ['longest time without a write', 'at', 'cause'],
      ...outages.map(({ forMs, atMs, cause }) => [formatDuration(forMs), formatTime(atMs), cause]),
    ]),
    table([
      [
        'organization',
        'clients',
        'writes acknowledged',
        'largest plan',
        'longest wait for an answer',
        'from the last fault to searchable',
      ],
      ...organizations.map((organization) => [
        organization.org,
        organization.clients.length,
        sum(organization.clients, ({ acknowledged }) => acknowledged.length),
        `${(Math.max(...organization.clients.map(({ largestBytes }) => largestBytes)) / 1_024).toFixed(0)} KiB`,
        formatDuration(findMaxWait(organization)),
        formatOrLate(organization.searchableAfterMs),
      ]),
    ]),
    table([
      ['writes acknowledged', sum(clients, ({ acknowledged }) => acknowledged.length)],
      ['of these, lost when Redis came back empty', report.lostWithRedis],
      ['writes without an answer that had happened', report.unansweredButDone],
      ['writes answered as searchable and looked for', sum(clients, ({ verified }) => verified)],
      ['documents sent for each one needed', report.sentPerNeeded.toFixed(2)],
      ...findings.map(([name, found]) => [name, toCount(found)]),
      ['from the last fault to nothing pending', formatOrLate(idleAfterMs)],
    ]),
    ...(missing === '' ? [] : [`Not answered: ${missing}`]),
    ...findings.flatMap(([name, found]) =>
      typeof found === 'number' || found.length === 0
        ? []
        : [[`${name}:`, ...found.slice(0, maxPrinted).map((line) => `  ${line}`)].join('\n')],
    ),
    isClean(report) ? 'No acknowledged write was lost, and the index matches Redis.' : 'FAILED, see above.',
  ].join('\n\n');
}

function sum<Item>(items: readonly Item[], count: (item: Item) => number): number {
  return items.reduce((total, item) => total + count(item), 0);
}

/** Minutes and seconds, such as `1:07.2`. */
function formatTime(ms: number): string {
  const tenths = Math.round(ms / 100);
  return `${Math.floor(tenths / 600)}:${((tenths % 600) / 10).toFixed(1).padStart(4, '0')}`;
}

function formatDuration(ms: number): string {
  return ms === 0 ? '' : `${(ms / 1_000).toFixed(1)} s`;
}

function formatOrLate(ms: number | undefined): string {
  return ms === undefined ? 'too late' : formatDuration(ms);
}
