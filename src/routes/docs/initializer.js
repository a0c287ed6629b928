/**
 * Runs in the browser between Swagger UI's own script and that of the plugin, and adds what the plugin has no options
 * for.
 */
const { clientId, scopes } = document.currentScript.dataset;

/** Links to the contract itself, instead of the copy that Swagger UI shows. */
const contractLinks = () => ({
  wrapComponents: {
    InfoUrl:
      (_original, { React }) =>
      () =>
        React.createElement(
          'p',
          null,
          React.createElement('a', { className: 'link', href: '/openapi.yaml' }, '/openapi.yaml'),
          ' · ',
          React.createElement('a', { className: 'link', href: '/openapi.json' }, '/openapi.json'),
        ),
  },
});

/**
 * The issuer's address may have parameters, which replace those of Swagger UI. An ID token needs a nonce (OpenID Connect
 * Core 1.0 §3.2.2.1).
 */
const issuerParameters = () => ({
  statePlugins: {
    auth: {
      wrapActions: {
        authPopup: (open) => (address, request) => {
          const url = new URL(address);
          // Those of the issuer's address come first.
          for (const name of new Set(url.searchParams.keys()))
            url.searchParams.set(name, url.searchParams.get(name));
          if (url.searchParams.get('response_type') === 'id_token')
            url.searchParams.set('nonce', request.state);
          return open(url.href, request);
        },
      },
    },
  },
});

/** Highlighting a response as long as an export would freeze the page. */
const maxHighlighted = 50_000;
const plainLongTexts = () => ({
  wrapComponents: {
    SyntaxHighlighter:
      (Original, { React, getComponent }) =>
      (props) =>
        React.createElement(
          props.children?.length > maxHighlighted ? getComponent('PlainTextViewer') : Original,
          props,
        ),
  },
});

/** Swagger UI takes NDJSON for JSON, and would quote an example or spread it over several lines. */
const ndjsonExamples = () => ({
  afterLoad() {
    const { getSampleSchema } = this.fn;
    this.fn.getSampleSchema = (schema, mediaType, options, example) =>
      mediaType === 'application/x-ndjson' && typeof example === 'string'
        ? example
        : getSampleSchema(schema, mediaType, options, example);
  },
});

// Wide tables scroll by themselves, so that the page fits a phone.
const styles = new CSSStyleSheet();
styles.replaceSync('.swagger-ui .responses-inner { overflow-x: auto }');
document.adoptedStyleSheets.push(styles);

const createSwaggerUi = window.SwaggerUIBundle;

window.SwaggerUIBundle = (options) => {
  const ui = createSwaggerUi({
    ...options,
    // The plugin's URL is relative, and would be wrong under /docs/.
    url: '/docs/openapi.json',
    oauth2RedirectUrl: new URL('/docs/oauth2-redirect.html', location.href).href,
    presets: [createSwaggerUi.presets.apis],
    plugins: [contractLinks, issuerParameters, plainLongTexts, ndjsonExamples],
    layout: 'BaseLayout',
  });
  // A public client has no secret, but uses PKCE (RFC 7636).
  ui.initOAuth({ clientId, scopes, usePkceWithAuthorizationCodeGrant: true });
  return ui;
};
