/** Returns all snippets of docs/store/api.md in a language, as one program. */
export async function readSnippets(language: string): Promise<string> {
  const page = await Bun.file('docs/store/api.md').text();
  const blocks = page.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'));
  return Array.from(blocks, ([, text]) => text).join('\n');
}
