/** Nothing that another organization stores may change a quote. */

import { expect, test } from 'bun:test';
import { expectSameResponses, listOtherIds } from '../../../test/api/shared-ids/compare.ts';
import { any, openMember, toBriefPlan } from '../../../test/api/shared-ids/member.ts';
import { unique } from '../../../test/support/plans.ts';

test.concurrent('quotes and premiums are the same, and follow a change', () =>
  expectSameResponses(async ({ send, must, read, createAll }, sample) => {
    const toPremiums = (price) => [{ ratingArea: 1, counties: ['48201'], prices: { 0: price } }];
    const rated = {
      planYear: 2027,
      state: 'TX',
      metalLevel: 'Silver',
      ehbShare: 1,
      premiums: toPremiums(500),
    };
    const ids = listOtherIds(sample).slice(0, 3);
    await send('GET', `/v1/plans/${ids[0]}/findings`);
    await createAll(ids.map((id) => toBriefPlan(id, rated)));
    await must('PATCH', '/v1/markets/TX/2027', { benchmarkPlans: [{ kind: 'silver', objectIds: ids }] });
    const household = { county: '48201', planYear: 2027, income: 30_000, people: [{ age: 40 }] };
    const quote = async () =>
      (await must('POST', '/v1/quotes', household)).body.items.map(({ premium }) => premium);
    expect(await quote()).toEqual([500, 500, 500]);
    await must('PATCH', `/v1/plans/${ids[1]}`, { premiums: toPremiums(400) }, any);
    await must('DELETE', `/v1/plans/${ids[2]}`, undefined, any);
    expect(await quote()).toEqual([400, 500]);
    expect((await read('/v1/plans?county=48201&age=40&sort=premium')).items).toHaveLength(2);
    await must('GET', `/v1/plans/${ids[0]}/findings`);
    await must('GET', '/v1/markets/TX/2027');
    await must('GET', '/v1/markets/TX/2027/positions');
  }));

test.concurrent('a quote follows the change of a plan that is too large to be read at once', async () => {
  const [id, north, south] = [unique(), await openMember(), await openMember()];
  const toPlan = (price, more = {}) =>
    toBriefPlan(id, {
      planYear: 2027,
      premiums: [{ ratingArea: 1, counties: ['48201'], prices: { 0: price } }],
      ...more,
    });
  for (const { create } of [north, south]) await create(toPlan(500));
  const household = { county: '48201', planYear: 2027, people: [{ age: 40 }] };
  const quote = async () => (await south.must('POST', '/v1/quotes', household)).body.items;
  expect(await quote()).toMatchObject([{ objectId: id, premium: 500 }]);
  const benefits = Array.from({ length: 50 }, (_, at) => ({
    name: `Care ${at}`,
    covered: true,
    notes: '😀'.repeat(700),
  }));
  await south.must('PUT', `/v1/plans/${id}`, toPlan(400, { benefits }), any);
  expect(await quote()).toMatchObject([{ objectId: id, premium: 400 }]);
});
