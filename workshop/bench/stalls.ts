import samplePlan from '../../examples/plan.json' with { type: 'json' };
import { quantile } from '../../load/runner/statistics.ts';
import { type Api, mapEach, read } from '../../local/api.ts';
import { inGroups } from '../../src/lib/groups.ts';
import type { Bench } from './bench.ts';
import { measureDelay } from './harness/delay.ts';

const rounds = 7;
const planYear = 2027;
const countiesInMemory = 1_000;
const countiesPerArea = 400;

export const stallsBench: Bench = {
  name: 'stalls',
  about: 'how long a very large write or a malformed census delays other requests',
  async run({ apiUrl, token }) {
    const api = { url: apiUrl, token };
    const rows = ['slowest other request in ms, median and worst of 7 rounds'];
    const measure = async (name: string, status: number, send: (round: number) => Promise<number>) => {
      const delays: number[] = [];
      for (let round = 0; round < rounds; round++) {
        const { result, slowestMs } = await measureDelay(api, () => send(round));
        if (result !== status) throw new Error(`${name}: expected ${status}, but got ${result}`);
        delays.push(slowestMs);
      }
      const figures = [quantile(delays, 0.5), Math.max(...delays)].map((ms) => ms.toFixed(0).padStart(5));
      rows.push(`${figures.join('')}  ${name}`);
    };

    await measure('nothing (the noise of this machine)', 200, () => Bun.sleep(300).then(() => 200));
    const counties = listCounties(10_001, countiesInMemory);
    await send(api, 'PUT', path, toPlanBody(counties, 0, 0), { 'if-none-match': '*' });
    await mapEach(counties, (county) => read(api, toList(county)));
    const writes = Array.from({ length: rounds }, (_, round) => toPlanBody(counties, 280, 100 + round));
    await measure('write of 0.9 MB, with its 1,000 counties in memory', 200, async (round) => {
      const status = await send(api, 'PUT', path, writes[round], { 'if-match': '*' });
      // A list waits until the markets have the change.
      await read(api, toList('10001'));
      return status;
    });
    for (const [name, status, text] of listCensuses()) {
      const body = Buffer.from(text);
      await measure(`census of 2 MB, ${name}`, status, () => send(api, 'POST', '/v1/group-quotes', body));
    }
    return rows.join('\n');
  },
};

const path = `/v1/plans/${samplePlan.objectId}`;
const toList = (county: string) => `/v1/plans?planYear=${planYear}&county=${county}&limit=1`;
const listCounties = (first: number, length: number) => Array.from({ length }, (_, at) => `${first + at}`);

/** Takes bytes, because serializing them here would delay the requests that are being timed. */
async function send(api: Api, method: string, to: string, body?: Uint8Array<ArrayBuffer>, more = {}) {
  const headers = { authorization: `Bearer ${api.token}`, 'content-type': 'application/json', ...more };
  const response = await fetch(api.url + to, { method, headers, body: body ?? null });
  await response.bytes();
  return response.status;
}

/** A plan for these counties, padded with rating areas elsewhere. */
function toPlanBody(counties: readonly string[], otherAreas: number, price: number) {
  const areas = [
    ...inGroups(counties, countiesPerArea),
    ...Array.from({ length: otherAreas }, () => listCounties(90_000, countiesPerArea)),
  ];
  const premiums = areas.map((each, ratingArea) => ({ ratingArea, counties: each, prices: { 0: price } }));
  return Buffer.from(JSON.stringify({ ...samplePlan, planYear, premiums }));
}

function listCensuses(): (readonly [name: string, status: number, text: string])[] {
  const repeat = (text: string, count: number) => Array(count).fill(text).join();
  const toCensus = (employees: string) => `{"kind":"ichra","employees":[${employees}]}`;
  const ofPeople = (person: string, count: number) =>
    toCensus(repeat(`{"people":[${repeat(person, count)}]}`, 5_000));
  const large = ofPeople('{"age":40,"usesTobacco":true}', 13);
  const unknown = Array.from({ length: 200_000 }, (_, at) => `"${at.toString(16)}":0`);
  return [
    ['too many employees', 422, toCensus(repeat('{}', 690_000))],
    ['nested lists', 422, toCensus(repeat('[[[[[[[[]]]]]]]]', 120_000))],
    ['unknown properties', 422, `{${unknown.join()}}`],
    ['an error in each person', 422, ofPeople('{"a":0}', 50)],
    ['no plan year', 422, large],
    ['cut off', 400, large.slice(0, -1)],
    ['a repeated name', 400, `${large.slice(0, -1)},"kind":"ichra"}`],
  ];
}
