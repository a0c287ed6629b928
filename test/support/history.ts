import { expect } from 'bun:test';
import { compareHistory, readHistory } from '../../workshop/journal/history.ts';
import { type Entry, token } from './journal.ts';
import { api, call, until } from './planbase.ts';

/** Waits until the history has all writes of the journal, and compares it with them, byte for byte. */
export async function expectHistory(journal: readonly Entry[], base = api): Promise<void> {
  const last = Math.max(...journal.map(({ revision }) => revision));
  const path = `/v1/plans/${journal[0]?.plan}/revisions`;
  const headers = { 'change-token': `${last}` };
  await until(
    'the history has all revisions',
    30_000,
    async () => (await call('GET', path, { headers, base })).ok,
  );
  for (const [plan, entries] of Map.groupBy(journal, ({ plan }) => plan)) {
    const history = await readHistory({ url: base, token }, plan);
    for (const { actor, _org } of history) expect([actor, _org]).toEqual(['developer', 'example.com']);
    expect(compareHistory(history, entries)).toMatchObject({ lost: [], unexplained: [] });
  }
}
