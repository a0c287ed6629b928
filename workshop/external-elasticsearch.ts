import { toReason } from '../src/lib/error-reason.ts';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { hidePasswords } from '../src/lib/hide-passwords.ts';
import { Names } from '../src/names.ts';

const timeoutMs = 60_000;

/**
 * Runs `work`, which fills an Elasticsearch that we did not start, and removes what Planbase and its tests left there.
 * Throws an ExplainedError unless the cluster is empty at first: tests search and damage indices without naming them.
 */
export async function withEmptyElasticsearch(url: string, work: () => Promise<void>): Promise<void> {
  const found = await listIndices(url);
  if (found.length > 0) {
    throw new ExplainedError(
      `The tests need an Elasticsearch without indices, but ${hidePasswords(url)} has ${found.length}, such as ${found[0]}.`,
    );
  }
  const { scope } = new Names();
  try {
    await work();
  } finally {
    for (const index of await listIndices(url)) {
      if (index.startsWith(`${scope}-`) || index.startsWith('test-')) await send(url, 'DELETE', `/${index}`);
    }
    await send(url, 'DELETE', `/_index_template/${scope}`);
  }
}

/** Lists all indices but Elasticsearch's own, whose names begin with a dot. */
async function listIndices(url: string): Promise<string[]> {
  const names = await send(url, 'GET', '/_cat/indices?h=index&expand_wildcards=all');
  return names.split(/\s+/).filter((name) => name !== '' && !name.startsWith('.'));
}

async function send(url: string, method: 'GET' | 'DELETE', path: string): Promise<string> {
  try {
    const response = await fetch(url + path, { method, signal: AbortSignal.timeout(timeoutMs) });
    const isGone = method === 'DELETE' && response.status === 404;
    if (!response.ok && !isGone) throw new Error(`status ${response.status}`);
    return await response.text();
  } catch (error) {
    throw new ExplainedError(hidePasswords(`${method} ${url}${path} failed: ${toReason(error)}`));
  }
}
