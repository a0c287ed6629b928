import { expect, test } from 'bun:test';
import { audit } from '../../src/commands/audit.ts';
import { rebuild } from '../../src/commands/rebuild.ts';
import { any, expectQueries, openMember, openSample } from '../api/shared-ids/member.ts';
import { runInProcess } from '../support/command-in-process.ts';
import { startPlanbase } from '../support/own-planbase.ts';

const planbase = await startPlanbase();

test('plans with shared IDs pass the audit, and a rebuild gives them the same documents', async () => {
  const sample = openSample();
  const members = [];
  for (const number of [0, 1, 2]) {
    const member = await openMember(planbase.roles.api.url);
    members.push(member);
    await member.create(sample.toPlan(member.org));
    // The second plan thus has a qualified key, but its documents have bare ones.
    if (number === 0) await member.must('DELETE', sample.path, undefined, any);
  }
  await members[0].create(sample.toPlan(members[0].org));
  const [index, documents] = [await planbase.index(), await planbase.readDocuments(sample.id)];
  expect(new Set(documents).size).toBe(24);

  for (const command of [audit, rebuild, audit]) {
    await planbase.untilAtRest();
    const { code, said } = await runInProcess(command, [], { ...process.env, ...planbase.settings });
    expect(code, said).toBe(0);
  }
  expect(await planbase.index()).not.toBe(index);
  expect(await planbase.readDocuments(sample.id)).toEqual(documents);
  for (const member of members) await expectQueries(member, sample);
});
