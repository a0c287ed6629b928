/** Writes the plan finder web page: `index.html`, and a folder of scripts whose name is the hash of their content. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SiteConfig } from '../../../src/config/site-config.ts';
import { withPreloads } from '../../../src/lib/module-preloads.ts';
import { readPage } from '../../../src/lib/read-page.ts';
import { root } from '../../../src/lib/terminal/program.ts';
import { toDataPath, toFileName } from '../../published/format.ts';
import type { Target } from './target.ts';

/** The Content Security Policy, which keeps the page from reaching other hosts, whatever a plan's text contains. */
const policy =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; worker-src 'self' blob:; base-uri 'none'; form-action 'none'";

type Files = readonly (readonly [name: string, bytes: Buffer<ArrayBuffer>])[];

async function readFiles(folder: string): Promise<Files> {
  return Promise.all(
    (await readdir(folder)).map(async (name) => [name, await readFile(join(folder, name))] as const),
  );
}

function toFolderName(files: Files): Promise<string> {
  const sorted = files.toSorted(([a], [b]) => (a < b ? -1 : 1));
  return toFileName(
    Buffer.concat(sorted.flatMap(([name, bytes]) => [Buffer.from(`${name} ${bytes.length}\n`), bytes])),
  );
}

/** Returns the name that `publish` would give a folder of scripts. */
export const nameScripts = async (folder: string): Promise<string> => toFolderName(await readFiles(folder));

const pageMark = 'data-published';

/** Whether `publish` wrote this HTML: its `<body>` has the attribute `pageMark`, and it loads the plan finder. */
export function isOwnPage(html: string): boolean {
  const found = { mark: false, script: false };
  new HTMLRewriter()
    .on('body', {
      element(body) {
        found.mark ||= body.hasAttribute(pageMark) && !body.getAttribute(pageMark);
      },
    })
    .on('script[type="module"]', {
      element(script) {
        found.script ||= /^page\/[a-z]{20}\/main\.js$/.test(script.getAttribute('src') ?? '');
      },
    })
    .transform(html);
  return found.mark && found.script;
}

/** Returns the attribute with the site's configuration: the given one, or else that of the previous page. */
export const toSiteAttribute = (config: SiteConfig | undefined, previousHtml = ''): string =>
  config === undefined
    ? (/ data-site="[^"]*"/.exec(previousHtml)?.[0] ?? '')
    : ` data-site="${Bun.escapeHTML(JSON.stringify(config))}"`;

export interface Page {
  readonly html: string;
  readonly scriptsPath: string;
  readonly files: Files;
}

/** Loads the prefetch script and the table of contents first, because they start a first visit's chain of downloads. */
const toPrefetch = (contents: string) =>
  `<script type="module" src="explore/prefetch.js" async></script>
<link rel="preload" as="fetch" href="${toDataPath(contents)}" crossorigin data-contents="${contents}">`;

/**
 * @param contents the file name of the table of contents. It goes into the HTML unescaped, so it must be validated
 * @param built the scripts and the style sheet by name, instead of the usual ones
 */
export async function makePage(
  siteAttribute: string,
  contents: string,
  built?: Readonly<Record<string, string>>,
): Promise<Page> {
  const bundles: Files = Object.entries(built ?? (await readPage())).map(([name, text]) => [
    name,
    Buffer.from(text),
  ]);
  const counties = await readFile(join(root, 'src/plan/places/generated/counties.json'));
  const files: Files = [...bundles, ['counties.json', counties]];
  const scriptsPath = `page/${await toFolderName(files)}`;
  const scripts = Object.fromEntries(files.map(([name, bytes]) => [name, bytes.toString()]));
  const entries = ['main.js', ...Object.keys(scripts).filter((name) => name.startsWith('published-'))];
  const template = await readFile(join(root, 'quotes/add-on/web/index.html'), 'utf8');
  const html = withPreloads(
    template.replace('</title>', `</title>\n${toPrefetch(contents)}`),
    scripts,
    entries,
  )
    .replace('<title>', `<meta http-equiv="Content-Security-Policy" content="${policy}">\n<title>`)
    .replace(/<link rel="icon".*>/, '<link rel="icon" href="data:,">')
    .replaceAll('"explore/', `"${scriptsPath}/`)
    .replace('<body>', () => `<body ${pageMark}${siteAttribute}>`);
  return { html, scriptsPath, files };
}

/**
 * The `404.html` page. Without one, Cloudflare Pages serves the start page for a missing file. It has no links, because
 * it is shown at any path.
 */
const notFound = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Page not found</title>
<h1>Page not found</h1>
<p>Check the address, or go back.</p>
<p lang="es">No se encontró la página. Revise la dirección o regrese.</p>
</html>
`;

/** Writes the page and its scripts. An existing `404.html` is kept, because it may be the site owner's. */
export async function writePage(target: Target, { html, scriptsPath, files }: Page): Promise<void> {
  for (const [name, bytes] of files) await target.write(`${scriptsPath}/${name}`, bytes);
  await target.read('404.html').catch(() => target.write('404.html', Buffer.from(notFound)));
  await target.write('index.html', Buffer.from(html));
}
