import { expect, test } from 'bun:test';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { convertFiles } from './convert.fixture.ts';

/** Truncates a file at each byte and yields what is read, skipping lengths that are refused with an explanation. */
export async function* readCuts(content, read) {
  const bytes = Buffer.from(content);
  for (let length = 1; length < bytes.length; length++) {
    const result = await read(bytes.subarray(0, length)).catch((error) => {
      if (!(error instanceof ExplainedError)) throw error;
    });
    if (result !== undefined) yield { ...result, rest: bytes.subarray(length).toString() };
  }
}

/** Lists each value with its path. A plan's own copay is left out, because it follows its benefits. */
function listValues(value, path = ''): string[] {
  if (typeof value !== 'object') return path.endsWith('planCostShares/copay') ? [] : [`${path}=${value}`];
  const toStep = (key, each) =>
    Array.isArray(value) ? (each.objectId ?? each.ratingArea ?? each.tier) : key;
  return Object.entries(value).flatMap(([key, each]) => listValues(each, `${path}/${toStep(key, each)}`));
}

/** Defines a test for each file of each import, which cuts that file at every byte. */
export function testCutImports(imports) {
  test.each(imports.flatMap((files) => Object.keys(files).map((name) => [name, files])))(
    'an import of %s warns, refuses, or has only values of the whole file',
    async (name, files) => {
      const whole = await convertFiles(files);
      const values = new Set(listValues(whole.plans));
      expect(values.size).toBeGreaterThan(0);
      const read = (bytes) => convertFiles({ ...files, [name]: bytes });
      for await (const { plans, said, rest } of readCuts(files[name], read)) {
        const isInLastCell = /^(?:[^,\r\n]+|"[^"]*")(?:[\r\n]|$)/.test(rest);
        if (isInLastCell || said.some((text) => !whole.said.includes(text))) continue;
        expect({ rest, others: listValues(plans).filter((each) => !values.has(each)) }).toEqual({
          rest,
          others: [],
        });
      }
    },
    120_000,
  );
}
