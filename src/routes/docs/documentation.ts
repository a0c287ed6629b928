import { fileURLToPath } from 'node:url';
import { type AnyElysia, Elysia } from 'elysia';
import type { SignIn } from '../../auth/sign-in.ts';
import type { SiteConfig } from '../../config/site-config.ts';
import { withPreloads } from '../../lib/module-preloads.ts';
import { readPage } from '../../lib/read-page.ts';
import type { ProtocolOptions } from '../protocol.ts';
import {
  type ContractDocument,
  contractFor,
  listScopes,
  withEmptyOptions,
  withIssuer,
  withProblems,
} from './contract.ts';
import {
  createDocumentRoutes,
  createRedirect,
  type Document,
  type Representation,
  represent,
} from './documents.ts';
import { createPage, filesPolicy, pagePolicy, redirectPolicy, toExplorerPage } from './page.ts';
import { withoutInsurance } from './without-insurance.ts';

export interface DocumentationOptions {
  /** The issuer's public client with which the page signs users in. */
  readonly clientId: string;
  /**
   * Returns the issuer's sign-in endpoints. If it rejects, the page is served without them, and it is called again
   * later.
   */
  readonly signIn: () => Promise<SignIn>;
  /** The organization whose plans the explorer (the web app at /explore) may show without a sign-in. */
  readonly publicOrg?: string | undefined;
  readonly site?: SiteConfig | undefined;
  /** The sites that may frame the explorer. Its script then shows only what needs no sign-in. */
  readonly frameOrigins?: readonly string[];
  /** If false, insurance quotes are left out of both Swagger UI and the explorer. */
  readonly hasInsurance?: boolean;
  readonly logger: { warn(fields: object, message: string): void };
}

const contractYaml = new URL('../../../openapi.yaml', import.meta.url);
const contractJson = new URL('../generated/openapi.json', import.meta.url);
const explorerHtml = new URL(import.meta.resolve('#add-on/web/index.html'));

/** Static files: the URL path, the module to read, the media type, and for a page, its Content-Security-Policy. */
const files: readonly (readonly [path: string, module: string, mediaType: string, policy?: string])[] = [
  ['/plan.schema.json', '../../es/generated/plan.schema.json', 'application/schema+json'],
  ['/explore/counties.json', '../../plan/places/generated/counties.json', 'application/json'],
  ['/docs/initializer.js', './initializer.js', 'text/javascript'],
  ['/docs/swagger-ui-bundle.js', 'swagger-ui-dist/swagger-ui-bundle.js', 'text/javascript'],
  ['/docs/swagger-ui.css', 'swagger-ui-dist/swagger-ui.css', 'text/css'],
  ['/docs/index.css', 'swagger-ui-dist/index.css', 'text/css'],
  ['/docs/favicon-32x32.png', 'swagger-ui-dist/favicon-32x32.png', 'image/png'],
  ['/docs/oauth2-redirect.html', 'swagger-ui-dist/oauth2-redirect.html', 'text/html', redirectPolicy],
  ['/docs/oauth2-redirect.js', 'swagger-ui-dist/oauth2-redirect.js', 'text/javascript'],
];

/**
 * Reads all files of the documentation, and returns a function that creates its routes: the contract at /openapi.yaml,
 * byte for byte, and at /openapi.json with the addresses of the issuer, the JSON Schema of a plan at /plan.schema.json,
 * Swagger UI at /docs, to which / redirects, and the explorer at /explore.
 */
export async function readDocumentation(
  options: DocumentationOptions,
): Promise<(protocol: ProtocolOptions) => AnyElysia> {
  // Written by the generator, which has checked the contract against the OpenAPI schema.
  const stored = (await Bun.file(contractJson).json()) as ContractDocument;
  const { clientId, hasInsurance = true } = options;
  const contract = withProblems(withEmptyOptions(hasInsurance ? stored : withoutInsurance(stored)));
  const scopes = listScopes(contract);
  const { html, script } = await createPage(contract, { clientId, scopes });
  // `prefetch.js` is left out, because only a static site made by `publish` uses it.
  const { 'prefetch.js': _, ...bundles } = await readPage();
  const explorer = withPreloads(await Bun.file(explorerHtml).text(), bundles, ['main.js']);

  const signIn = async (): Promise<SignIn | undefined> => {
    try {
      return await options.signIn();
    } catch (error) {
      options.logger.warn({ reason: String(error) }, 'documentation sign-in unavailable');
      return undefined;
    }
  };
  /**
   * Creates a document again only when the issuer's endpoints have changed, because anybody may request it as often as
   * they like.
   */
  const memoize = (make: (found: SignIn | undefined) => Representation) => {
    let last: { readonly found: SignIn | undefined; readonly made: Representation } | undefined;
    return async () => {
      const found = await signIn();
      if (last === undefined || last.found !== found) last = { found, made: make(found) };
      return last.made;
    };
  };
  const currentPage = memoize((found) => represent(html, pagePolicy(found)));
  const currentExplorer = memoize((found) =>
    represent(
      toExplorerPage(explorer, found, { clientId, scopes }, options),
      pagePolicy(found, options.frameOrigins),
    ),
  );
  const currentContract = memoize((found) => represent(JSON.stringify(contractFor(contract, found))));
  const currentJson = memoize((found) => represent(JSON.stringify(withIssuer(stored, found), null, 2)));
  const documents: Document[] = [
    fixed('/openapi.yaml', 'application/yaml', represent(await read(contractYaml))),
    { path: '/openapi.json', mediaType: 'application/json', current: currentJson },
    { path: '/docs', mediaType: 'text/html', current: currentPage },
    { path: '/docs/', mediaType: 'text/html', current: currentPage },
    { path: '/explore', mediaType: 'text/html', current: currentExplorer },
    { path: '/docs/openapi.json', mediaType: 'application/json', current: currentContract },
    fixed('/docs/start.js', 'text/javascript', represent(script)),
    ...Object.entries(bundles).map(toBundleDocument),
    ...(await Promise.all(
      files.map(async ([path, module, mediaType, policy]) => {
        const content = await read(new URL(import.meta.resolve(module)));
        return fixed(path, mediaType, represent(content, policy));
      }),
    )),
  ];
  return (protocol) =>
    new Elysia({ strictPath: true })
      .use(createRedirect('/', '/docs', protocol))
      .use(createDocumentRoutes(documents, protocol));
}

function fixed(path: string, mediaType: string, representation: Representation): Document {
  return { path, mediaType, current: async () => representation };
}

function toBundleDocument([name, text]: [string, string]): Document {
  const mediaType = name.endsWith('.css') ? 'text/css' : 'text/javascript';
  return fixed(`/explore/${name}`, mediaType, represent(text, name === 'files.js' ? filesPolicy : undefined));
}

async function read(url: URL): Promise<Uint8Array<ArrayBuffer>> {
  return await Bun.file(fileURLToPath(url)).bytes();
}
