import { storeFormat } from '../../src/format.ts';
import type { Store } from '../../src/store/connection.ts';

/** Invalid fields of stream entries. */
export const brokenFields: readonly (readonly [what: string, fields: readonly string[]])[] = [
  ['no change field', ['bytes', '9']],
  ['a change that is not JSON', ['bytes', '9', 'change', '{', 'body', '']],
  ['a change that is a list', ['bytes', '9', 'change', '[]', 'body', '']],
  ['a change without members', ['bytes', '9', 'change', '{}', 'body', '']],
  ['no bytes field', ['change', '{}']],
  [
    'a number as actor',
    [
      'bytes',
      '9',
      'body',
      '{}',
      'change',
      '{"previous":"0","plan":"p","operation":"create","org":"a.example","actor":7,"at":"1","trace":"","size":2}',
    ],
  ],
];

/** Appends an entry with these fields to the stream. Returns its revision. */
export async function appendEntry({ redis, names }: Store, fields: readonly string[]): Promise<number> {
  const revision = Number((await redis.hget(names.state, 'number')) ?? 0) + 1;
  await redis
    .multi()
    .hset(names.state, { number: revision, head: revision, format: storeFormat })
    .xadd(names.changes, `${revision}-0`, ...fields)
    .zadd(names.key('pending:history'), revision, revision)
    .exec();
  return revision;
}
