import { join } from 'node:path';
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
  programs: ['python3-venv'],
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
  { signal }: ToolSurroundings,
): Promise<readonly string[]> {
  await runCommand(['python3', '-m', 'venv', folder], { signal });
  const pip = [join(folder, 'bin', 'python'), '-m', 'pip', '--disable-pip-version-check', '--quiet'];
  const options = ['--no-deps', '--only-binary', ':all:', '--require-hashes', '-r', lockFile];
  await runCommand([...pip, 'install', ...options], { signal });
  return pip;
}
