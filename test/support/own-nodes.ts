import { test } from 'bun:test';
import { testElasticsearchVariable } from '../../local/endpoints.ts';

/** False with `./dev test --elasticsearch`. */
export const ownsNodes = !process.env[testElasticsearchVariable];

/** Like `test`, for one that stops or freezes nodes of Elasticsearch. It is skipped if those are not the instance's. */
export function testWithOwnNodes(name: string, run: () => Promise<void>): void {
  if (ownsNodes) test(name, run);
  else test.skip(`${name} (needs nodes that it can stop, so run it without --elasticsearch)`, run);
}
