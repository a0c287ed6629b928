import { expect, setDefaultTimeout, test } from 'bun:test';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { openSite } from '../../../test/clients/faults/site.ts';
import { expectSameTarget, seeds } from '../../../test/clients/faults/trial.ts';
import { manifestPath } from '../../published/format.ts';
import { writeMarket } from './cms-market.ts';

setDefaultTimeout(180_000 * seeds.length);

const site = await openSite();
const { folder } = site;

test('publish writes the same data files, which are named by their contents', async () => {
  expect(await site.planbase('import', ...(await writeMarket(folder)))).toMatchObject({ code: 0 });
  const cwd = join(folder, 'site');
  const contents = await expectSameTarget(site, {
    reset: () => rmSync(cwd, { recursive: true, force: true }),
    run: () => site.planbase('publish', cwd),
    async readTarget() {
      const manifest = await Bun.file(join(cwd, manifestPath)).json();
      return manifest.contents;
    },
  });
  expect(contents).toBeString();
});
