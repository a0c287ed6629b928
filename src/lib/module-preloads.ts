/** The texts of a page's scripts, by their names. */
type Scripts = Readonly<Record<string, string>>;

/** Returns these scripts, and the chunks without which they cannot start. */
export function withChunks(scripts: Scripts, entries: readonly string[]): string[] {
  const names = new Set(entries);
  // The loop also visits the names that it adds. A dynamic `import(…)` is loaded on demand, and does not match.
  for (const name of names)
    for (const chunk of scripts[name]?.match(/(?<=(?:from|import)"\.\/)[\w-]+\.js/g) ?? []) names.add(chunk);
  return [...names];
}

/**
 * Adds `modulepreload` links for these scripts and their imports, so that browsers download them in parallel. Skips
 * scripts that the HTML already names.
 */
export function withPreloads(html: string, scripts: Scripts, entries: readonly string[]): string {
  const links = withChunks(scripts, entries)
    .filter((name) => !html.includes(`"explore/${name}"`))
    .map((name) => `<link rel="modulepreload" href="explore/${name}">\n`);
  return html.replace('</head>', `${links.join('')}</head>`);
}
