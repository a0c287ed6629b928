import { expect, test } from 'bun:test';
import { makeVariants, setLimits } from '../../../files/checks/variants.fixture.ts';
import { estimateActuarialValue } from './actuarial-value.ts';

function estimate(filed, limits = {}, { variant = 1, ...more } = {}) {
  const before = { ...makeVariants()[variant], attributes: { actuarialValue: filed }, ...more };
  const after = structuredClone(before);
  setLimits(limits)(after);
  return estimateActuarialValue(before, after);
}

test("the model's change is added to the filed value", () => {
  expect(estimate('0.7012')).toEqual({ filed: 70.12, change: 0, range: [66, 72], isHighlighted: false });
  const richer = estimate('0.7012', { deductible: 500, outOfPocketLimit: 3000 });
  expect(richer.change).toBeGreaterThan(5);
  expect(richer.isHighlighted).toBe(true);
});

test('half a point outside the range is not highlighted', () => {
  const values = ['0.6549', '0.655', '0.725', '0.7251'];
  expect(values.map((filed) => estimate(filed).isHighlighted)).toEqual([true, false, false, true]);
});

test.each([
  [{ planYear: 2025 }, [70, 72]],
  [{ planYear: 2025, variant: 0 }, [68, 72]],
  [{ planYear: 2025, variant: 5 }, [87, 88]],
  [{ planYear: 2025, metalLevel: 'Expanded Bronze' }, [58, 65]],
  [{ variant: 2 }, undefined],
  [{ planYear: undefined }, undefined],
])('the range of %j is %j (45 CFR 156.140(c))', (more, range) => {
  expect(estimate('0.7', {}, more).range).toEqual(range);
});

test('an actuarial value that cannot be estimated is undefined, not 0', () => {
  expect(estimate('', { outOfPocketLimit: undefined })).toEqual({
    filed: undefined,
    change: undefined,
    range: [66, 72],
    isHighlighted: false,
  });
});
