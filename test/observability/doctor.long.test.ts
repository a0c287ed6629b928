/** Long tests have the three Elasticsearch nodes that replicas need. */
import { expect, test } from 'bun:test';
import { $ } from 'bun';
import { Names } from '../../src/names.ts';
import { runCommand } from '../support/command.ts';
import { send } from '../support/indices.ts';

test('notes a history without replicas, with a command that adds them', async () => {
  const { scope, history } = new Names('one-copy');
  async function listNotes() {
    const { lines } = await runCommand(['doctor', '--json'], { NAME_PREFIX: scope });
    return lines.map((line) => JSON.parse(line).note).filter((note) => note?.startsWith(history));
  }
  await send('PUT', `/${history}`, { settings: { number_of_replicas: 0 } });
  try {
    const [note] = await listNotes();
    expect(note).toContain('a disk failure loses revisions');
    await $`sh -c ${/curl .*/.exec(note)[0]}`.quiet();
    expect(await listNotes()).toEqual([]);
  } finally {
    await send('DELETE', `/${history}`);
  }
});
