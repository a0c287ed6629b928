import { expect, test } from 'bun:test';
import { describeCounties } from './write-counties.ts';

test('the generated counties are current', async () => {
  for (const [name, text] of Object.entries(await describeCounties())) {
    expect(await Bun.file(`${import.meta.dir}/../src/plan/places/generated/${name}`).text()).toBe(text);
  }
});
