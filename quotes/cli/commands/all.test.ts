import { expect, test } from 'bun:test';
import { describeNextSteps } from '../../../cli/commands/up.ts';
import { listMissing } from '../../../cli/launch/missing-packages.fixture.ts';
import quotes from '../../../packages/planbase-quotes/package.json' with { type: 'json' };
import { quoteCommandNames } from '../../../src/commands/groups.ts';
import { addedCommands } from '../../add-on/commands.ts';
import { addedTools } from '../../add-on/workshop.ts';

test('the store knows the name of every command of quotes', () => {
  expect(Object.keys({ ...addedCommands, ...addedTools }).sort()).toEqual(quoteCommandNames.toSorted());
});

test.each(Object.keys(addedCommands))(
  'the packages installed for the command %s cover all of its imports',
  async (name) => {
    expect(await listMissing(name, ['cli/run.ts', `quotes/cli/commands/${name}.ts`], true)).toEqual([]);
  },
);

test('help describes the command page and the benchmarks of quotes without the tools', async () => {
  const files = ['quotes/workshop/page/command.ts', 'quotes/workshop/bench/all.ts'];
  expect(await listMissing('help', files, false)).toEqual([]);
});

test('packing planbase-quotes installs what its build imports', async () => {
  const [, command] = /^\S+\/dev (\S+)/.exec(quotes.scripts.prepack);
  expect(await listMissing(command, ['packages/planbase-quotes/build.ts'], false)).toEqual([]);
});

test('the next steps begin with the store (with quotes: true)', () => {
  const text = describeNextSteps('http://api.example', {}, true);
  expect(text).toMatch(/^Run the eight queries .* console --examples\n/);
  expect(text).toContain('/v1/quotes');
});
