import { expect, test } from 'bun:test';
import { runCommand } from '../support/command.ts';
import { openStack } from '../support/stack.ts';
import { request } from './checks.ts';
import { importOrg } from './imports.ts';
import { restore } from './store.ts';

const toId = (plan: string, year: number) => `${importOrg}:77701TX00100${plan}-01:${year}`;

/** Checks what c89f9deb has declared when it imported `imports/files`. */
async function expectDeclarations(base: string): Promise<void> {
  const quote = async (more: object) => {
    const body = { org: importOrg, planYear: 2026, income: 40_000, people: [{ age: 40 }], ...more };
    return (await request(base, 'POST', '/v1/quotes', body)).json();
  };
  // The benchmark is 98% of $550, the premium of the second-lowest silver plan.
  const listed = await quote({ zipCode: '77004' });
  expect(listed.subsidy).toMatchObject({ benchmark: 539, credit: 253 });

  // The county is only assumed for a ZIP code that the table lacks.
  const toCodes = ({ assumptions }) => assumptions.map(({ code }) => code);
  expect(toCodes(listed)).not.toContain('main-county');
  expect(toCodes(await quote({ zipCode: '77005' }))).toContain('main-county');

  // Only the crosswalk leads from last year's plan 09 to plan 03.
  const model = await (await request(base, 'GET', `/v1/plans/${toId('01', 2026)}`)).text();
  const former = model.replaceAll('0010001', '0010009').replaceAll('2026', '2025');
  expect((await request(base, 'POST', '/v1/plans', former)).status).toBe(201);
  const { renewal } = await quote({ zipCode: '77004', currentPlan: toId('09', 2025) });
  expect(renewal).toMatchObject({ status: 'other-plan', objectId: toId('03', 2026) });
}

test.concurrent('the markets that c89f9deb declared give credits without a new import', async () => {
  await using store = await restore('3-c89f9deb.jsonl.gz');
  await expectDeclarations((await store.start('api')).url);
});

test.concurrent('so do those in its backup', async () => {
  const stack = await openStack();
  await using _ = { [Symbol.asyncDispose]: stack.stop };
  const restored = await runCommand(['restore', `${import.meta.dir}/backups/c89f9deb`], stack.settings);
  expect(restored).toMatchObject({ code: 0 });
  const [api] = await Promise.all([stack.start('api'), stack.start('search-consumer')]);
  await expectDeclarations(api.url);
});
