import { afterEach, expect, test } from 'bun:test';
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../../test/support/at-end.ts';
import { setDay } from '../../../test/support/day.ts';
import { toDataPath, toFileName } from '../../published/format.ts';
import { nameScripts } from './page-files.ts';
import { reinstate, retire } from './retired-files.ts';
import { toFolder } from './target.ts';

afterEach(() => setDay());

const kinds = ['data', 'page'];

/** Makes a site with three data files and three folders of scripts, all of which were retired on December 1. */
async function makeSite() {
  const folder = makeFolder();
  const target = toFolder(folder, new AbortController().signal);
  const [files, scripts] = [[], []];
  for (const text of ['1', '2', '3']) {
    const bytes = Buffer.from(text);
    files.push(toDataPath(await toFileName(bytes)));
    await target.write(files.at(-1), bytes);
    await target.write('page/draft/main.js', bytes);
    scripts.push(`page/${await nameScripts(join(folder, 'page/draft'))}`);
    renameSync(join(folder, 'page/draft'), join(folder, scripts.at(-1)));
  }
  /** Returns what is left afterward. */
  async function retireOn(day: string, inUse = []) {
    setDay(day);
    await retire(folder, target, { kinds, paths: new Set(inUse) });
    return [...files, ...scripts].filter((path) => existsSync(join(folder, path)));
  }
  await retireOn('2026-12-01');
  return { folder, target, files, scripts, retireOn };
}

test('deletes retired files only after seven days, and none that the site uses', async () => {
  const { files, scripts, retireOn } = await makeSite();
  expect(await retireOn('2026-12-08')).toEqual([...files, ...scripts]);
  const inUse = [files[1], scripts[1]];
  expect(await retireOn('2026-12-09', inUse)).toEqual(inUse);
});

test("keeps what the site's owner has added, or has changed since it was retired", async () => {
  const { folder, target, files, scripts, retireOn } = await makeSite();
  for (const path of [files[1], `${scripts[1]}/own.js`, 'data/own.json'])
    await target.write(path, Buffer.from('mine'));
  for (const day of ['2026-12-09', '2026-12-20']) expect(await retireOn(day)).toEqual([files[1], scripts[1]]);
  expect(existsSync(join(folder, 'data/own.json'))).toBe(true);
});

test('a file that was used again gets another seven days', async () => {
  const { folder, target, files, retireOn } = await makeSite();
  await reinstate(folder, target, { kinds, paths: new Set([files[1]]) });
  expect(await retireOn('2026-12-09')).toEqual([files[1]]);
});
