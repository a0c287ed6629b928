import { expect } from 'bun:test';
import { listIds } from '../../support/plans.ts';
import { openMember, openSample, toBriefPlan } from './member.ts';

/** The IDs of further plans. They are enough to reach every shard, whatever their keys are. */
export const listOtherIds = ({ prefix }) => [...'abcdefghi'].map((letter) => `${prefix}-${letter}`);

const listPlans = (org: string, sample) => [
  sample.toPlan(org, 7_777),
  ...listOtherIds(sample).map((id) => toBriefPlan(id, { planName: 'Of a stranger' })),
];

/** What a stranger has done before. A plan's key and its documents' keys are chosen separately, so all four pairs occur. */
const situations = {
  'has other IDs': () => {},
  'has the same IDs': (stranger, sample) => stranger.createAll(listPlans(stranger.org, sample)),
  'has deleted plans with the same IDs': async (stranger, sample) => {
    const { items } = (await stranger.createAll(listPlans(stranger.org, sample))).body;
    const writes = items.map(({ objectId, revision }) => ({ action: 'delete', objectId, revision }));
    await stranger.must('POST', '/v1/transactions', { writes });
  },
  'has benefits with the same IDs': (stranger, sample) => {
    const ids = [...listIds(sample.toPlan(stranger.org)), ...listOtherIds(sample)];
    const benefits = ids.map((objectId) => ({ objectId, name: 'Of a stranger', covered: true }));
    return stranger.must('PUT', `/v1/plans/${stranger.org}`, toBriefPlan(stranger.org, { benefits }), {
      'if-none-match': '*',
    });
  },
};

/** These depend on the moment. `Cache-Status` has a test of its own. */
const changingHeaders = /^(date|age|content-length|.*ratelimit.*|trace.*|server-timing|cache-status)$/;

/** A cursor keeps its length, and whatever can be read in it. */
function describeCursor(cursor: string): string {
  const content = Buffer.from(cursor, 'base64url').subarray(6).toString('latin1');
  return `<${cursor.length} ${/^\p{ASCII}*$/u.test(content) ? content : 'sealed'}>`;
}

/** Returns an exchange without what differs between any two organizations: names, times, and revisions. */
function describeExchange({ request, status, headers, text }, org: string, prefix: string): string {
  const kept = [...headers].filter(([name]) => !changingHeaders.test(name)).map((pair) => pair.join(': '));
  return [request, status, ...kept, text]
    .join('\n')
    .replaceAll(/(?<=(?:cursor|since|position|_id|"id)(?:":"|=))[\w.~=-]{20,}/gi, (found) =>
      found.startsWith(prefix) ? found : describeCursor(found),
    )
    .replaceAll(org, 'ORG')
    .replaceAll(prefix, 'ID')
    .replaceAll(/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|\b[0-9a-f]{32}\b/g, 'UUID')
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z|\d{13,}|"took(Ms)?":\d+|"timeline":\{[^}]*\}/g, 'N');
}

/** Runs a script in a new organization for each situation, and checks that all get the same responses. */
export async function expectSameResponses(script): Promise<void> {
  const runs = [];
  for (const [name, prepare] of Object.entries(situations))
    runs.push({
      name,
      prepare,
      sample: openSample(),
      member: await openMember(),
      stranger: await openMember(),
    });
  const [alone, ...others] = await Promise.all(
    runs.map(async ({ name, prepare, sample, member, stranger }) => {
      await prepare(stranger, sample);
      await script(member, sample);
      return { name, exchanges: member.log.map((each) => describeExchange(each, member.org, sample.prefix)) };
    }),
  );
  for (const { name, exchanges } of others)
    expect(exchanges, `if a stranger ${name}`).toEqual(alone.exchanges);
}
