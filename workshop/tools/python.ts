import { join } from 'node:path';
import { installPackages } from '../../local/install.ts';
import { runCommand } from '../../local/run-command.ts';
import { cachedTool, type ToolSurroundings } from './tool.ts';

const requirements = join(import.meta.dir, 'python', 'requirements.txt');

/**
 * The Python tools of python/requirements.txt in a virtual environment. PYTHON_TOOLS is the folder of their programs.
 */
export const python = cachedTool({
  name: 'python-tools',
  lockFiles: [requirements],
  variable: 'PYTHON_TOOLS',
  path: 'bin',
  async fill(folder, surroundings) {
    await makeEnvironment(folder, requirements, surroundings);
  },
});

/**
 * Creates a Python virtual environment with the packages of a lock file, and checks their hashes. Returns the command
 * line of its pip.
 */
export async function makeEnvironment(
  folder: string,
  lockFile: string,
  { print, signal }: ToolSurroundings,
): Promise<readonly string[]> {
  // Debian's python3 lacks ensurepip, which venv needs.
  const check = Bun.spawnSync(['python3', '-c', 'import ensurepip, venv'], { stderr: 'ignore' });
  if (!check.success) await installPackages(['python3', 'python3-venv'], print);
  await runCommand(['python3', '-m', 'venv', folder], { signal });
  const pip = [join(folder, 'bin', 'python'), '-m', 'pip', '--disable-pip-version-check', '--quiet'];
  const options = ['--no-deps', '--only-binary', ':all:', '--require-hashes', '-r', lockFile];
  await runCommand([...pip, 'install', ...options], { signal });
  return pip;
}
