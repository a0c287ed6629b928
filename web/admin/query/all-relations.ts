/** Lets objects of every relation be hits, unless the search says otherwise. The rest of the text stays as it was typed. */
export function withAllRelations(text: string): string {
  try {
    const names = Object.keys(JSON.parse(text));
    if (names.includes('allRelations')) return text;
    return text.replace(/^\s*\{/, names.length === 0 ? '{"allRelations": true' : '{"allRelations": true, ');
  } catch {
    // The API says best what is wrong with JSON.
    return text;
  }
}
