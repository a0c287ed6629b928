import { swagger } from '@elysiajs/swagger';
import type { SignIn } from '../../auth/sign-in.ts';
import type { SiteConfig } from '../../config/site-config.ts';
import type { ContractDocument } from './contract.ts';
import { sections } from './sections.ts';

/** How a page signs users in. */
interface SignInOptions {
  /** The ID of the public OAuth client. */
  readonly clientId: string;
  /** The scopes that the page requests. */
  readonly scopes: readonly string[];
}

interface ExplorerOptions {
  readonly publicOrg?: string | undefined;
  readonly site?: SiteConfig | undefined;
  readonly hasInsurance?: boolean;
}

const path = '/docs';
const text = Bun.escapeHTML;

/**
 * Creates the page with Elysia's plugin for Swagger UI, and the script that starts it. The plugin would load Swagger UI
 * from a public server, and start it with a script within the page. Here both are files of this server, which a strict
 * policy allows. `initializer.js` adds sign-in and the sections.
 */
export async function createPage({ info }: ContractDocument, { clientId, scopes }: SignInOptions) {
  const { title, summary = title } = info;
  const plugin = swagger({
    provider: 'swagger-ui',
    path,
    theme: `${path}/swagger-ui.css`,
    autoDarkMode: false,
    // Escaped, because the plugin inserts them into the page unchanged.
    documentation: { info: { title: text(title), description: text(summary), version: '' } },
    swaggerOptions: {
      deepLinking: true,
      // Descriptions refer to operations by these names.
      displayOperationId: true,
      displayRequestDuration: true,
      defaultModelsExpandDepth: 0,
    },
  });
  const page = await (await plugin.handle(new Request(`http://localhost${path}`))).text();
  const begin = page.indexOf('<script>');
  const end = page.indexOf('</script>', begin);
  if (begin < 0 || end < 0) throw new Error('the page of the plugin has no script');
  const script = page.slice(begin + '<script>'.length, end);
  const inline = page.slice(begin, end + '</script>'.length);
  const settings = `data-client-id="${text(clientId)}" data-scopes="${text(scopes.join(' '))}" data-sections="${text(JSON.stringify(sections))}"`;
  const html = page
    .replace(/https:\/\/unpkg\.com\/swagger-ui-dist@[^/"]*\//, `${path}/`)
    .replace(
      inline,
      `<script src="${path}/initializer.js" ${settings}></script>\n<script src="${path}/start.js"></script>`,
    )
    .replace(
      '</head>',
      `<link rel="icon" type="image/png" href="${path}/favicon-32x32.png">\n<link rel="stylesheet" href="${path}/index.css">\n</head>`,
    );
  return { html, script };
}

/**
 * Returns the page's Content-Security-Policy: everything is loaded from this server, except that the issuer issues
 * and revokes tokens. Swagger UI's style sheet contains its images.
 */
export function pagePolicy(signIn: SignIn | undefined, frameOrigins: readonly string[] = []): string {
  const urls = [signIn?.tokenUrl, signIn?.provider?.revocationUrl].filter((url) => url !== undefined);
  const issuer = [...new Set(urls.map((url) => ` ${new URL(url).origin}`))].join('');
  return `default-src 'self'; img-src 'self' data:; connect-src 'self'${issuer}; object-src 'none'; ${commonPolicy}; frame-ancestors ${frameOrigins.join(' ') || "'none'"}`;
}

const commonPolicy = "base-uri 'none'; form-action 'none'";

/**
 * The policy of the page to which the issuer redirects after sign-in, and which passes the code to the page that opened
 * it.
 */
export const redirectPolicy = `default-src 'none'; script-src 'self'; ${commonPolicy}; frame-ancestors 'none'`;

/** The policy of the worker that converts files: it calls the API, and packs workbooks in workers that it creates itself. */
export const filesPolicy = "default-src 'none'; connect-src 'self'; worker-src blob:; frame-ancestors 'none'";

/**
 * Writes the web app's settings into its HTML as `data-` attributes. `web/sign-in/provider.ts` reads those for sign-in.
 */
export function toExplorerPage(
  html: string,
  signIn: SignIn | undefined,
  { clientId, scopes }: SignInOptions,
  { publicOrg, site, hasInsurance = true }: ExplorerOptions,
): string {
  const settings = {
    'authorization-url': signIn?.authorizationUrl ?? '',
    'token-url': signIn?.tokenUrl ?? '',
    'client-id': clientId,
    scopes: scopes.join(' '),
    ...(signIn?.provider && { provider: JSON.stringify(signIn.provider) }),
    ...(publicOrg !== undefined && { 'public-org': publicOrg }),
    ...(site !== undefined && { site: JSON.stringify(site) }),
    ...(!hasInsurance && { insurance: 'off' }),
  };
  const attributes = Object.entries(settings).map(
    ([name, value]) => `data-${name}="${Bun.escapeHTML(value)}"`,
  );
  return html.replace('<body>', () => `<body ${attributes.join(' ')}>`);
}
