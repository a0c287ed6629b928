import { join } from 'node:path';
import { downloadJars } from '../../local/engines/download-jars.ts';
import { runCommand } from '../../local/run-command.ts';
import { cachedTool } from './tool.ts';

const versions = join(import.meta.dir, 'openapi-generator');
const pom = join(versions, 'pom.xml');

/**
 * OpenAPI Generator, and the libraries that its clients need. OPENAPI_GENERATOR is a folder: `jars` has the generator and
 * the libraries for Java, `go` is the GOPATH.
 */
export const openapiGenerator = cachedTool({
  name: 'openapi-generator',
  lockFiles: [pom, join(versions, 'go.mod'), join(versions, 'go.sum')],
  variable: 'OPENAPI_GENERATOR',
  path: '.',
  programs: ['java', 'mvn', 'go'],
  async fill(folder, { instance, signal }) {
    const repository = join(instance.cacheFolder, 'maven');
    const failure = 'OpenAPI Generator could not be downloaded from Maven Central.';
    await downloadJars({ pom, folder: join(folder, 'jars'), repository, failure }, signal);
    const env = { GOPATH: join(folder, 'go'), GOFLAGS: '-modcacherw' };
    await runCommand(['go', 'mod', 'download'], { cwd: versions, env, signal });
  },
});
