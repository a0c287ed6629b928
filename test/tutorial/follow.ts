/** Checks that a page's examples work as shown, and that the last release's page needs each edit of the exceptions. */
import { expect } from 'bun:test';
import { type Example, readExamples, runExamples, toPattern } from './examples.ts';
import type { Edit, Page } from './pages.ts';

export interface PageExample extends Example {
  /** The example before any edit. */
  readonly original?: Example;
  /** The edits that have changed it. */
  readonly edits?: readonly Edit[];
}

/** @param read finds the examples in a page's text */
export function listExamples(page: Page, read: (text: string) => Example[] = readExamples): PageExample[] {
  const originals = read(page.original);
  const examples = read(page.text).map((example, index) => {
    const edits = page.edits.filter((edit) => !Bun.deepEquals(read(page.without(edit))[index], example));
    return { ...example, original: originals[index], edits };
  });
  expect(examples).not.toEqual([]);
  return examples;
}

export const hasEditedCommands = ({ commands, original }: PageExample): boolean =>
  original !== undefined && original.commands !== commands;

const failed = '-- the original has failed --\n';

/** Returns commands that try an example in a subshell, so that its failure does not end the page. */
const toAttempt = ({ commands }: Example): Example => ({
  commands: `set +e\n(\nset -e\n${commands})\n[ $? = 0 ] || printf -- '${failed}'\nset -e\n`,
  output: '…',
});

/**
 * Runs examples in one shell, and expects what the page shows. Commands that were edited are first tried as they were.
 * Returns the edits of those examples whose original fails, or prints something else.
 */
export async function expectShownOutput(
  examples: readonly PageExample[],
  env: Readonly<Record<string, string | undefined>>,
  cwd = '.',
): Promise<Edit[]> {
  const all = examples.flatMap((each) =>
    hasEditedCommands(each) ? [toAttempt(each.original), each] : [each],
  );
  const { code, outputs } = await runExamples(all, env, cwd);
  // The shell ends at the first command that fails, so that is in the last example with an output.
  expect(code, `${all[outputs.length - 1].commands}\n${outputs.at(-1)}`).toBe(0);
  return examples.flatMap((example) => {
    const index = all.indexOf(example);
    expect(outputs[index], example.commands).toMatch(toPattern(example));
    const ofOriginal = outputs[hasEditedCommands(example) ? index - 1 : index];
    const isOriginalRight =
      !ofOriginal.endsWith(failed) && toPattern(example.original ?? example).test(ofOriginal);
    return isOriginalRight ? [] : (example.edits ?? []);
  });
}

export function expectNoStaleEdit(page: Page, needed: readonly Edit[]): void {
  const stale = page.edits.filter((edit) => !needed.includes(edit));
  expect(stale, 'The page works without these exceptions.').toEqual([]);
}

/** For a check that changes nothing, and can therefore be repeated: it must pass, and fail without any one edit. */
export async function expectToPass(page: Page, check: (text: string) => Promise<void>): Promise<void> {
  await check(page.text);
  const needed: Edit[] = [];
  for (const edit of page.edits) await check(page.without(edit)).catch(() => needed.push(edit));
  expectNoStaleEdit(page, needed);
}
