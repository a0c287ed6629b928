import type { Finding, Note } from './finding.ts';

/**
 * Returns the paragraphs that `doctor` prints. The findings come after the notes, where a terminal still shows them.
 */
export function toReport(results: readonly (Finding | Note)[]): string[] {
  const notes = results.filter((result) => 'note' in result).map(({ part, note }) => `${part}: ${note}\n`);
  const findings = results
    .filter((result) => 'fix' in result)
    .map(({ part, problem, fix }) => `${part}: ${problem}\n${fix.replace(/^/gm, '    ')}\n`);
  return [
    ...withHeading('For your information', notes),
    ...withHeading('Needs action', findings),
    findings.length === 0 ? 'Nothing needs action.' : `Findings: ${findings.length}.`,
  ];
}

const withHeading = (heading: string, paragraphs: readonly string[]): string[] =>
  paragraphs.length === 0 ? [] : [heading, '-'.repeat(heading.length), ...paragraphs];
