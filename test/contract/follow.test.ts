import { expect, test } from 'bun:test';
import { expectNoStaleEdit, expectShownOutput, expectToPass, listExamples } from '../tutorial/follow.ts';
import { editPage, readTableNames } from '../tutorial/pages.ts';

const block = (language: string, text: string) => `\`\`\`${language}\n${text}\n\`\`\`\n`;
const example = (commands: string, output: string) => block('sh', commands) + block('text', output);
const around = (middle: string) =>
  example('name=Oak; echo first', 'first') + middle + example('echo $name', 'Oak');

async function follow(middle: string, ...edits: [string, string][]): Promise<void> {
  const page = editPage(
    'a page',
    around(middle),
    edits.map(([from, to]) => ({ replace: from, with: to })),
  );
  expectNoStaleEdit(page, await expectShownOutput(listExamples(page), process.env));
}

test('an example that fails, or prints something else, fails its page', async () => {
  await expect(follow(block('sh', 'false'))).rejects.toThrow('false');
  await expect(follow(example('echo 2', 'two'))).rejects.toThrow('echo 2');
});

test('an edit of its commands or of its output mends it', async () => {
  await follow(block('sh', 'false\necho more'), ['false', 'true']);
  await follow(example('echo 2', 'two'), ['echo 2', 'echo two']);
  await follow(example('echo 2', 'two'), ['two', '2']);
});

test.each([
  ['commands', 'echo first', 'echo "first"'],
  ['output', 'Oak\n```', 'O…\n```'],
  ['nothing', 'Birch', 'Cedar'],
])('a needless edit of %s is stale, even beside a needed one', async (_, from, to) => {
  await expect(follow(block('sh', 'false'), ['false', 'true'], [from, to])).rejects.toThrow('works without');
});

test('a repeatable check must fail without each edit', async () => {
  const check = async (text: string) => expect(text).toStartWith('new');
  const [needed, needless] = [
    { replace: 'old', with: 'new' },
    { replace: 'call', with: 'method' },
  ];
  await expectToPass(editPage('a page', 'old call', [needed]), check);
  await expect(expectToPass(editPage('a page', 'old call', [needed, needless]), check)).rejects.toThrow(
    'works without',
  );
});

test("a table's names are those in its first column", () => {
  const calls =
    '| Call | Does |\n|---|---|\n| `plans.get(id)`, `find(id, { a })` | `other` |\n| `retries` | |\n';
  const text = `| Option | Does |\n|---|---|\n| \`before\` | |\n\n## Calls\n${calls}\n| \`after\` | |\n`;
  expect(readTableNames(text, 'Call')).toEqual(['plans.get', 'find', 'retries']);
});
