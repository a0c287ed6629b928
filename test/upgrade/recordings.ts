import { expect, test } from 'bun:test';
import { readdirSync } from 'node:fs';
import { basename, dirname } from 'node:path';

export type Format = [kind: string, first: number, present: number, recorded: number[]];

export function testFormats(formats: Format[]): void {
  test.each(formats)('%s: each format from %d to %d has a recording', (_, first, present, recorded) => {
    const all = Array.from({ length: present - first + 1 }, (_, at) => first + at);
    expect(new Set(recorded), 'Record the commit with test/upgrade/record/main.ts.').toEqual(new Set(all));
  });
}

/** @param opened for each kind, the paths of all recordings in one folder */
export function testRecordedFiles(opened: Record<string, string[]>): void {
  test.each(Object.entries(opened))(
    'the recorded %s are exactly those of the listed releases',
    (_, paths) => {
      expect(readdirSync(dirname(paths[0])).toSorted()).toEqual(
        paths.map((path) => basename(path)).toSorted(),
      );
    },
  );
}
