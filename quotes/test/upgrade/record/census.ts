import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { toSavedPath, toSheetPath } from '../../../../test/upgrade/columns.ts';
import { listOptions } from '../../../../test/upgrade/record/columns.ts';
import type { Release } from '../../../../test/upgrade/releases.ts';
import { readRecorded, writeFiles } from '../../published/recorded.ts';

/** What the user says about the sheet. */
const choices = {
  column: ['Came Into The World=date of birth', 'Wife=spouse date of birth'],
  ignore: ['Age'],
  value: ['Status:Furloughed=Active'],
};

/**
 * Adds the columns of a census to the corrections file that a release has saved. Needs the recording of the release's
 * published folder.
 *
 * @param dev runs a command of the release
 */
export function recordCensus(release: Release, dev: (...args: string[]) => unknown): void {
  const top = mkdtempSync(join(tmpdir(), 'planbase-record-'));
  const [site, out] = [join(top, 'site'), join(top, 'quote.xlsx')];
  try {
    writeFiles(site, readRecorded('folders', release.site).files);
    const quote = ['--effective', '2026-01-01', '--ichra', '400', '--from', site, '--out', out];
    dev(
      'census',
      toSheetPath('census'),
      ...quote,
      '--corrections',
      toSavedPath(release),
      ...listOptions(choices),
    );
  } finally {
    rmSync(top, { recursive: true });
  }
}
