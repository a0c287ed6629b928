import type { Ajv2020 } from 'ajv/dist/2020.js';
import standaloneCode from 'ajv/dist/standalone/index.js';
import { appendInPlace, shortenErrors, skipCounting } from './rewrite.ts';

/**
 * Returns the compiled schemas as one module without imports. Ajv's output calls `require`, so it is bundled with its
 * dependencies and with runtime/faults.js.
 *
 * @param exported name of the export → key of the schema in `ajv`
 * @param patternWords pattern → description of the texts that match it
 */
export async function bundle(
  ajv: Ajv2020,
  exported: Readonly<Record<string, string>>,
  patternWords: Readonly<Record<string, string>> = {},
): Promise<string> {
  const compiled = standaloneCode(ajv, exported);
  const entry = [
    "import * as compiled from './compiled.js';",
    "import { listFaults } from '../runtime/faults.js';",
    `const patternWords = ${JSON.stringify(patternWords)};`,
    ...Object.keys(exported).map(
      (name) => `export const ${name} = /* @__PURE__ */ listFaults(compiled.${name}, patternWords);`,
    ),
  ].join('\n');
  const code = shortenErrors(skipCounting(appendInPlace(compiled)));
  // In this folder, so that Ajv is found whatever the working directory is.
  const folder = import.meta.dir;
  const built = await Bun.build({
    entrypoints: [`${folder}/entry.js`],
    files: {
      [`${folder}/entry.js`]: entry,
      [`${folder}/compiled.js`]: `import { append, chooseBranch } from '../runtime/faults.js';\n${code}`,
    },
    target: 'browser',
    format: 'esm',
  });
  const [output] = built.outputs;
  if (output === undefined) throw new Error('the bundler gave no output');
  // Remove the bundler's comments, which have paths relative to the working directory.
  return (await output.text()).replaceAll(/^\s*\/\/ .*\n/gm, '');
}
