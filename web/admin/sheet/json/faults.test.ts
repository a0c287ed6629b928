import { expect, test } from 'bun:test';
import { keepUncorrected } from './faults.ts';

const toText = (values) => JSON.stringify({ objectId: 'a', 'b/c': 'wrong', costs: {}, ...values });
const faults = ['/b~1c', '/costs/deductible'].map((pointer) => ({ pointer, detail: '' }));

test.each([
  ['another value changes', { planName: 'Gold' }, ['/b~1c', '/costs/deductible']],
  ['a wrong value changes', { 'b/c': 1 }, ['/costs/deductible']],
  ['a missing value is added', { costs: { deductible: 0 } }, ['/b~1c']],
  ['an incomplete object is removed', { costs: undefined }, ['/b~1c']],
])('only uncorrected faults stay when %s', (_, edit, pointers) => {
  expect(keepUncorrected(faults, toText({}), toText(edit)).map(({ pointer }) => pointer)).toEqual(pointers);
});
