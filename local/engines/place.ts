import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import type { Print } from '../../src/lib/terminal/print.ts';
import { program } from '../../src/lib/terminal/program.ts';
import { type Instance, makeFolder } from '../instance.ts';
import { readEngineKind } from './engine-kind.ts';

/**
 * Prepares the data of an instance whose folder was moved since its last start: the queues of RabbitMQ know their path,
 * and refuse messages elsewhere. Without its data, Planbase declares them again, and repeats the messages. Throws an
 * ExplainedError if the data was outside of the folder, so that it was not moved.
 */
export function noticeMove(instance: Instance, print: Print): void {
  const { folder, engineFolder } = instance;
  if (engineFolder.startsWith('/var/tmp/')) {
    const top = dirname(dirname(engineFolder));
    print(`Debian 13 deletes files in /var/tmp after 30 days. To keep the plans, stop this instance, then:
  mv ${top} /var/lib/`);
  }
  const file = join(folder, 'place');
  const former = existsSync(file) ? readFileSync(file, 'utf8') : undefined;
  if (former === engineFolder) return;
  const refuse = (where: string) => {
    const otherwise = `Or start over without them: ${program} down --purge`;
    throw new ExplainedError(
      `This folder was moved, but its plans were not. They are still in ${where}\n${otherwise}`,
    );
  };
  const kind = readEngineKind(instance);
  if (former !== undefined && (kind === 'containers' || kind === 'compose'))
    refuse('Docker volumes named after the old path. Move the folder back.');
  if (former !== undefined && existsSync(former) && !existsSync(engineFolder))
    refuse(`${former}. Move them:\n  mkdir -p ${dirname(engineFolder)} && mv ${former} ${engineFolder}`);
  rmSync(join(engineFolder, 'rabbitmq', 'mnesia'), { recursive: true, force: true });
  makeFolder(folder);
  writeFileSync(file, engineFolder);
}
