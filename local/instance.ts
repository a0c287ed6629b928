import { createHash } from 'node:crypto';
import { chmodSync, existsSync, lstatSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, isAbsolute, join } from 'node:path';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { hasServers, isCheckout, isProduction, root } from '../src/lib/terminal/program.ts';
import { choosePorts, type InstanceName, isInstanceName, type Ports } from './ports.ts';
import { readPortBase } from './supervisor/state.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** The paths and ports of one instance. Opening it creates nothing on disk. */
export interface Instance {
  readonly name: InstanceName;
  /** Folder of the checkout or the npm package. */
  readonly root: string;
  /** Has the folders of all instances, and what `down --purge` keeps. `.planbase` in a checkout. */
  readonly top: string;
  readonly ports: Ports;
  /** Its Elasticsearch nodes. */
  readonly nodes: readonly (typeof nodes)[number][];
  /** Whether Redis has two replicas and three Sentinels. */
  readonly hasReplicas: boolean;
  /** `<top>/<name>`: data, logs and run state. `down --purge` deletes it. */
  readonly folder: string;
  readonly logFolder: string;
  /** Keys and passwords, generated once. */
  readonly secretFolder: string;
  /** Has the running processes, so that they can be stopped if the supervisor was killed. */
  readonly stateFile: string;
  readonly lockFile: string;
  readonly socketPath: string;
  /** Data of the engines. Outside of `folder` if the engines' user has no access to that. */
  readonly engineFolder: string;
  /** Downloads, shared by all instances. `down --purge` keeps them. */
  readonly cacheFolder: string;
}

/** Names of the Elasticsearch nodes. */
export const nodes = ['es01', 'es02', 'es03'] as const;
/** `./dev test` sets this to 1: three nodes take more than half of the CPU time of a short run. */
export const nodeCountVariable = 'PLANBASE_ELASTICSEARCH_NODES';
/** `1` gives Redis replicas. The dev instance keeps them until its data is deleted. */
export const replicasVariable = 'PLANBASE_REPLICAS';
/** Size of sun_path without its terminating zero (unix(7)). */
const maxSocketPathBytes = 107;

/** Returns the instance with this name. Throws an ExplainedError if there is no such instance. */
export function openInstance(name: string, env: Environment): Instance {
  if (!isInstanceName(name)) throw new ExplainedError(`Unknown instance: ${name}. Use dev or test.`);
  const top = isCheckout ? join(root, '.planbase') : join(userDataFolder(env), 'planbase');
  const engineTop = isAccessible(dirname(top)) ? top : rootFolder(top);
  const folder = join(top, name);
  const stateFile = join(folder, 'state.json');
  return {
    name,
    root,
    top,
    ports: choosePorts(
      name,
      env['PLANBASE_PORT_BASE'] ?? readPortBase({ stateFile }) ?? readComposePortBase(folder),
    ),
    nodes: nodes.slice(0, Number(env[nodeCountVariable] ?? nodes.length)),
    hasReplicas: env[replicasVariable] === '1' || (name === 'dev' && existsSync(replicasFile({ folder }))),
    folder,
    logFolder: join(folder, 'logs'),
    secretFolder: join(folder, 'secrets'),
    stateFile,
    lockFile: join(top, `${name}.lock`),
    socketPath: socketPath(folder),
    engineFolder: join(engineTop, name, 'data'),
    cacheFolder: join(engineTop, 'cache'),
  };
}

/** Returns the instance that commands work on. In production, they use only its folder, for downloads and progress. */
export function chooseInstance(env: Environment): Instance {
  return openInstance(isProduction ? 'dev' : env['PLANBASE_INSTANCE'] || 'dev', env);
}

/** Exists if the instance was started with replicas: only they may have the newest data. */
export const replicasFile = ({ folder }: Pick<Instance, 'folder'>) => join(folder, 'replicas');

/** Has PLANBASE_PORT_BASE while the instance runs in Compose, so that other commands find it without this variable. */
export const portBaseFile = ({ folder }: Pick<Instance, 'folder'>) => join(folder, 'port-base');

function readComposePortBase(folder: string): string | undefined {
  const file = portBaseFile({ folder });
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

/**
 * Returns the user's folder for data of programs (XDG Base Directory Specification). For root it is not in /root,
 * because the engines' user cannot access that.
 */
function userDataFolder({ XDG_DATA_HOME: chosen = '' }: Environment): string {
  if (isAbsolute(chosen)) return chosen;
  return process.getuid?.() === 0 ? '/var/lib' : join(homedir(), '.local', 'share');
}

/** Lets the engines' user read the files that this process creates from now on, whatever the umask of the shell. */
export function openToEngines(): void {
  process.umask(0o022);
}

/** Creates a folder that only this user can write to. The engines' user can read it. */
export function makeFolder(path: string): void {
  mkdirSync(path, { recursive: true });
  const stat = lstatSync(path);
  // In /tmp, another user may have created the folder first. Windows has no user IDs.
  if (!stat.isDirectory() || stat.uid !== (process.getuid?.() ?? stat.uid)) {
    throw new ExplainedError(
      `${path} belongs to another user. Run this command as that user, or remove the folder.`,
    );
  }
  chmodSync(path, 0o755);
}

/** Whether the engines' user can access the folder. As root, engines run as another user, who cannot access /root. */
function isAccessible(path: string): boolean {
  if (!hasServers || process.getuid?.() !== 0) return true;
  for (let at = path; at !== '/'; at = dirname(at)) {
    // makeFolder creates missing folders accessible.
    const stat = statSync(at, { throwIfNoEntry: false });
    if (stat !== undefined && (stat.mode & 0o001) === 0) return false;
  }
  return true;
}

/**
 * Returns a folder for engines of root. Data that is in /var/tmp stays there, but new data does not go there, because
 * Debian 13 cleans that folder.
 */
function rootFolder(top: string): string {
  const former = privateFolder('/var/tmp', top);
  return existsSync(former) ? former : privateFolder('/var/lib', top);
}

function socketPath(folder: string): string {
  const path = join(folder, 'control.sock');
  return path.length <= maxSocketPathBytes ? path : join(privateFolder('/tmp', folder), 'control.sock');
}

function privateFolder(under: string, of: string): string {
  return join(under, `planbase-${createHash('sha256').update(of).digest('hex').slice(0, 12)}`);
}
