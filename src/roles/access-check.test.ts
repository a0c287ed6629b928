import { expect, test } from 'bun:test';
import { AccessCheck } from './access-check.ts';

const outage = new Error('No connection');

/** Returns the refusal before each attempt and at the end, and the logged errors. */
async function check(...results) {
  const [refusals, logged] = [[], []];
  const findRefusal = async () => {
    refusals.push(access.refusal);
    const result = results.shift();
    if (result === outage) throw outage;
    return result;
  };
  const logger = { warn() {}, error: ({ reason }) => logged.push(reason) };
  const access = new AccessCheck([{ name: 'It', findRefusal }], logger);
  await access.run(0, new AbortController().signal);
  return { refusals: [...refusals, access.refusal], logged };
}

test('an outage during the access check does not keep a process from starting', async () => {
  expect(await check(outage)).toEqual({ refusals: ['It has not answered yet.', undefined], logged: [] });
});

test('a refused access check is cleared only by a success, and each new reason is logged once', async () => {
  const down = 'It refused this process earlier, and is unavailable now.';
  expect(await check('401', '401', outage, '403', undefined)).toEqual({
    refusals: ['It has not answered yet.', '401', '401', down, '403', undefined],
    logged: ['401', down, '403'],
  });
});
