import { chmodSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Environment } from '../../local/instance.ts';
import { runCommand } from '../../local/run-command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { cachedTool } from './tool.ts';

const moduleFolder = join(import.meta.dir, 'go');
/** Debian's Go may be older than go.mod requires, so the compiler itself is also downloaded as a module. */
const goVersion = '1.26.8';
/** By Node's name of the architecture: Go's name, and the checksum of the module as in go.sum. */
const toolchains: Readonly<Record<string, { readonly arch: string; readonly sum: string }>> = {
  x64: { arch: 'amd64', sum: 'h1:ZOmGe1OnfREDMIdb1Qi4G9JSuDPBLGExZMQ4nis1RXM=' },
  arm64: { arch: 'arm64', sum: 'h1:sYL/O6MqS68ML0kjsQ36WoYIpJqkw60TxizWUYUKQMc=' },
};

/** oasdiff, built from source. OASDIFF is the path of the program. */
export const oasdiff = cachedTool({
  name: 'oasdiff',
  lockFiles: [join(moduleFolder, 'go.mod'), join(moduleFolder, 'go.sum')],
  variable: 'OASDIFF',
  path: 'oasdiff',
  needsLinux: true,
  programs: ['go'],
  async fill(folder, { signal }) {
    const workFolder = join(folder, 'workFolder');
    const env = {
      GOPATH: join(workFolder, 'path'),
      GOCACHE: join(workFolder, 'cache'),
      // By default, modules are read-only and cannot be deleted.
      GOFLAGS: '-modcacherw',
      GOTOOLCHAIN: 'local',
      GOROOT: undefined,
      CGO_ENABLED: '0',
    };
    const options = ['-mod=readonly', '-trimpath', '-o', join(folder, 'oasdiff')];
    const command = [await downloadGo(env, signal), 'build', ...options, 'github.com/oasdiff/oasdiff'];
    await runCommand(command, { cwd: moduleFolder, env, signal });
    rmSync(workFolder, { recursive: true });
  },
});

/** Returns the path of the program `go`. */
async function downloadGo(env: Environment, signal: AbortSignal): Promise<string> {
  const toolchain = toolchains[process.arch];
  if (process.platform !== 'linux' || toolchain === undefined) {
    throw new ExplainedError(
      `oasdiff is built on Linux on x64 or arm64, not on ${process.platform} on ${process.arch}.`,
    );
  }
  const module = `golang.org/toolchain@v0.0.1-go${goVersion}.linux-${toolchain.arch}`;
  // Runs outside of any module: no go.mod requires this one.
  const output = await runCommand(['go', 'mod', 'download', '-json', module], { cwd: '/', env, signal });
  // By `go help mod download`.
  const { Dir: folder, Sum: sum } = JSON.parse(output) as { Dir: string; Sum: string };
  if (sum !== toolchain.sum) throw new ExplainedError(`${module} is ${sum}, which is not ${toolchain.sum}.`);
  // Files of modules are not executable.
  const tools = join(folder, 'pkg', 'tool', `linux_${toolchain.arch}`);
  for (const path of readdirSync(tools).map((name) => join(tools, name))) chmodSync(path, 0o755);
  const go = join(folder, 'bin', 'go');
  chmodSync(go, 0o755);
  return go;
}
