import { ExplainedError } from '../../src/lib/explained-error.ts';
import { type CommandOptions, runCommand } from '../run-command.ts';

/** Runs a Docker command and returns its output. Throws an ExplainedError with Docker's message if it fails. */
export async function docker(args: readonly string[], options: CommandOptions = {}): Promise<string> {
  if (Bun.which('docker') === null) throw new ExplainedError('docker was not found on the PATH.');
  const failure = `docker ${args.join(' ')} failed:`;
  return (await runCommand(['docker', ...args], { ...options, failure })).trim();
}

const answersWithinMs = 15_000;

/** Fills a Go template with what the Docker Engine says about itself. */
export function readDockerInfo(format: string): Promise<string> {
  return docker(['info', '--format', format], { timeoutMs: answersWithinMs }).catch((cause) => {
    throw new ExplainedError('Docker is not responding. Start it, or see why with: docker info', { cause });
  });
}

/** Kills and removes those of the containers that exist. */
export async function removeContainers(names: readonly string[]): Promise<void> {
  const existing = await docker(['ps', '--all', '--format', '{{.Names}}']);
  const found = names.filter((name) => existing.split('\n').includes(name));
  if (found.length > 0) await docker(['rm', '--force', ...found]);
}

/** SIGSTOP and SIGCONT affect all processes of the container. */
export async function signalContainer(name: string, signal: NodeJS.Signals): Promise<void> {
  if (signal === 'SIGSTOP') await docker(['pause', name]);
  else if (signal === 'SIGCONT') await docker(['unpause', name]);
  else await docker(['kill', '--signal', signal, name]);
}
