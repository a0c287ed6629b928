import { expect, test } from 'bun:test';
import { makeRows, openSource, setPrice, toSheet } from './synced-source.ts';

test('a sync creates, changes, and deletes plans, and then needs no request for any of them', async () => {
  const paths = [];
  const source = openSource((request, forward) => {
    paths.push(new URL(request.url).pathname);
    return forward();
  });
  const rows = makeRows(4);
  expect(await source.syncRows(rows)).toMatchObject({ code: 0, result: 'synced', created: 4 });
  await source.edit('P1', (plan) => Object.assign(plan, { creationDate: '2020-02-02', metalLevel: 'Gold' }));
  const next = [{ ...rows[0], price: '$65' }, rows[1], rows[2], { ...rows[3], code: 'N' }];
  expect(await source.syncRows(next)).toMatchObject({
    code: 0,
    created: 1,
    changed: 1,
    deleted: 1,
    unchanged: 2,
  });
  const stored = await source.read();
  expect([stored.P0.plan.benefits[0].copay, stored.P1.plan.metalLevel]).toEqual([65, 'Gold']);
  expect(Object.keys(stored).sort()).toEqual(['N', 'P0', 'P1', 'P2']);
  paths.length = 0;
  expect(await source.syncRows(next)).toMatchObject({ code: 0, result: 'unchanged', unchanged: 4 });
  expect(paths.filter((path) => path.startsWith('/v1/plans'))).toEqual([]);
  expect(await source.read()).toEqual(stored);
});

test('one run names a contradicted edit, an edited plan that is gone, and a cut, and writes nothing', async () => {
  const source = openSource();
  const rows = makeRows(3);
  await source.syncRows(rows);
  for (const key of ['P1', 'P2']) await source.edit(key, setPrice(70));
  const before = await source.read();
  const cut = toSheet([{ ...rows[0], price: '$65' }, rows[1]]).trimEnd();
  const { errors, ...outcome } = await source.sync(await source.toSheetArgs(cut));
  expect(outcome).toMatchObject({ code: 1, result: 'stopped', problems: 3 });
  expect(errors).toMatch(/P1.* stays \$70 copay: it was edited by bob, and the file says \$63 copay/);
  expect(errors).toMatch(/P2.* is no longer in the file, but it was edited by bob/);
  expect(errors).toContain('does not end with a line break');
  expect(await source.read()).toEqual(before);
});

test('a sheet that is not in UTF-8 stops a sync, until its encoding is named', async () => {
  const source = openSource();
  const sheet = toSheet(makeRows(2, { team: 'Ni\x96os' }));
  const args = await source.toSheetArgs(sheet);
  await Bun.write(args[0], Buffer.from(sheet, 'latin1'));
  const refused = await source.sync(args);
  expect(refused).toMatchObject({ code: 1, result: 'stopped' });
  expect(refused.errors).toMatch(/--encoding macintosh +Niños/);
  expect(await source.sync([...args, '--encoding', 'macintosh'])).toMatchObject({ code: 0, created: 2 });
  expect((await source.read()).P0.plan.custom.team).toBe('Niños');
});
