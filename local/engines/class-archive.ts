import { chmodSync, copyFileSync, existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import type { Instance } from '../instance.ts';
import { nodeCommand, nodeVariables, prepareNode } from './elasticsearch.ts';
import { classArchive, elasticsearchHome } from './elasticsearch-home.ts';

const name = 'class-archive';
const startsWithinMs = 120_000;

/** Whether there is an archive for this path: with that of another one, after a move, Java may not start. */
export function hasClassArchive(instance: Instance): boolean {
  const archive = classArchive(instance);
  // It has the path of each jar, after a length that ends with a zero.
  return existsSync(archive) && readFileSync(archive).includes(`\0${elasticsearchHome(instance)}/lib/`);
}

/**
 * Starts a node once so that Java stores its loaded classes (class data sharing). Later nodes start in half the time.
 * Java ignores an archive of another Java version. Throws an ExplainedError if the node does not start.
 */
export async function archiveClasses(instance: Instance, signal?: AbortSignal): Promise<void> {
  const folder = join(instance.engineFolder, name);
  const draft = join(folder, 'tmp', 'classes.jsa');
  const archive = classArchive(instance);
  const copy = `${archive}.${process.pid}`;
  const ports = { 'http.port': 0, 'transport.port': 0 };
  prepareNode(instance, name, { 'discovery.type': 'single-node', 'network.host': '127.0.0.1', ...ports });
  const node = Bun.spawn(nodeCommand(instance, name, [`-XX:ArchiveClassesAtExit=${draft}`]), {
    env: { ...process.env, ...nodeVariables(folder) },
    stdio: ['ignore', 'pipe', 'ignore'],
    timeout: startsWithinMs,
    ...(signal && { signal }),
  });
  try {
    let output = '';
    for await (const text of node.stdout.pipeThrough(new TextDecoderStream())) {
      output += text;
      if (output.includes('] started')) node.kill();
    }
    await node.exited;
    signal?.throwIfAborted();
    if (!existsSync(draft)) throw new ExplainedError(`Elasticsearch did not start:\n${output.slice(-2_000)}`);
    // Create the archive atomically, and readable by the engines' user.
    copyFileSync(draft, copy);
    chmodSync(copy, 0o644);
    renameSync(copy, archive);
  } finally {
    node.kill('SIGKILL');
    await node.exited;
    rmSync(copy, { force: true });
    rmSync(folder, { recursive: true, force: true });
  }
}
