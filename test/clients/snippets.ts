import { resolve } from 'node:path';

const client = JSON.stringify(resolve('packages/planbase-client/index.ts'));

/** Lets a program find the client from any folder. */
export const withClient = (program: string): string =>
  program
    .replaceAll("'planbase-client/undo'", client.replace('index.ts', 'undo.ts'))
    .replaceAll(/'(planbase-client|\.\.\/\.\.\/packages\/planbase-client\/index\.ts)'/g, client);

/** Returns all snippets of docs/store/api.md in a language, as one program. */
export async function readSnippets(language: string): Promise<string> {
  const page = await Bun.file('docs/store/api.md').text();
  const blocks = page.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'));
  return withClient(Array.from(blocks, ([, text]) => text).join('\n'));
}
