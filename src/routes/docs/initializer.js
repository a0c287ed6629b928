/**
 * Runs in the browser between Swagger UI's own script and that of Elysia's Swagger plugin, and adds what the plugin has
 * no options for.
 */
const { clientId, scopes } = document.currentScript.dataset;

/** See `sections.ts`. */
const sections = JSON.parse(document.currentScript.dataset.sections);
const findSection = (operationId) => sections.find(({ operationIds }) => operationIds.includes(operationId));

/** Swagger UI groups operations by their tags, so its copy of the contract gets the sections as tags. */
function tagBySection(contract) {
  const operations = Object.values(contract.paths)
    .flatMap(Object.values)
    .filter(({ operationId }) => operationId !== undefined);
  for (const operation of operations) {
    const section = findSection(operation.operationId);
    if (section !== undefined) operation.tags = [section.name];
  }
  // With INSURANCE=off, one section has no operations.
  contract.tags = sections.filter(({ name }) =>
    operations.some((operation) => operation.tags.includes(name)),
  );
}

/** Swagger UI preselects an operation's first example, so the search that the introduction names comes first. */
function preselectTourSearch(contract) {
  const body = contract.paths['/v1/search'].post.requestBody.content['application/json'];
  body.examples = { physical: body.examples.physical, ...body.examples };
}

/**
 * A search clause has a property for every field and path. Swagger UI resolves the schema of each one separately, which
 * freezes the page when searchPlans opens. So fields with the same schema share one line.
 */
function groupSearchFields(contract) {
  const clauses = Object.values(contract.components.schemas).filter(
    (schema) => 'x-index-properties' in schema,
  );
  for (const clause of clauses) {
    const namesBySchema = new Map();
    for (const [name, schema] of Object.entries(clause.properties)) {
      const text = JSON.stringify(schema);
      namesBySchema.set(text, [...(namesBySchema.get(text) ?? []), name]);
    }
    clause.properties = Object.fromEntries(
      [...namesBySchema].map(([text, names]) => [names.join(', '), JSON.parse(text)]),
    );
  }
}

/**
 * Elasticsearch's clients label the same body with several media types. Only the first has examples, and for the others,
 * Swagger UI would make up a body that fails.
 */
function hideElasticMediaTypes(contract) {
  for (const [path, item] of Object.entries(contract.paths)) {
    if (!path.startsWith('/v1/elastic/')) continue;
    for (const { requestBody } of Object.values(item)) {
      if (requestBody === undefined) continue;
      const [first] = Object.entries(requestBody.content);
      requestBody.content = Object.fromEntries([first]);
    }
  }
}

/** Changes only the copy of the contract that this page shows. */
const shownContract = () => ({
  statePlugins: {
    spec: {
      wrapActions: {
        updateJsonSpec: (update) => (contract) => {
          tagBySection(contract);
          preselectTourSearch(contract);
          groupSearchFields(contract);
          hideElasticMediaTypes(contract);
          return update(contract);
        },
      },
    },
  },
});

const order = sections.flatMap(({ operationIds }) => operationIds);
function findPosition(entry) {
  const position = order.indexOf(entry.getIn(['operation', 'operationId']));
  return position < 0 ? order.length : position;
}

/** These tags of the contract have no section, so a link to one leads to its main operation. */
const mainOperations = new Map([
  ['search', 'searchPlans'],
  ['feed', 'changes'],
  ['quotes', 'createQuote'],
]);

/** A link may name a tag of the contract, as in `#/search/searchPlans`, but Swagger UI only knows the sections. */
function redirectLink() {
  const [tag, named] = location.hash.replace(/^#!?\/?/, '').split('/');
  const operationId = named || mainOperations.get(tag);
  const section = findSection(operationId);
  if (section !== undefined) history.replaceState(null, '', `#/${section.name}/${operationId}`);
}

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
          // Keep the first value of a repeated parameter, which is the one from the issuer's address.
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

const styles = new CSSStyleSheet();
styles.replaceSync(`
  /* Wide tables scroll by themselves, so that the page fits a phone. */
  .swagger-ui .responses-inner { overflow-x: auto }

  /* While a body can be edited, the parameters scroll by themselves, so that it is in view. */
  .swagger-ui .opblock:has(.body-param__text) .parameters-container { max-height: 19rem; overflow-y: auto }

  /* The curl command repeats the whole body, between Execute and the result. */
  .swagger-ui .opblock .curl-command pre.curl { max-height: 6rem; overflow-y: auto }

  /* The result takes the place of all possible responses and their heading, until Clear brings them back. */
  .swagger-ui .responses-inner:has(.live-responses-table) > .responses-table,
  .swagger-ui .responses-inner:has(.live-responses-table) > div > h4 { display: none }
`);
document.adoptedStyleSheets.push(styles);

const createSwaggerUi = window.SwaggerUIBundle;

window.SwaggerUIBundle = (options) => {
  redirectLink();
  const ui = createSwaggerUi({
    ...options,
    // The plugin's URL is relative, and would be wrong under /docs/.
    url: '/docs/openapi.json',
    oauth2RedirectUrl: new URL('/docs/oauth2-redirect.html', location.href).href,
    presets: [createSwaggerUi.presets.apis],
    operationsSorter: (one, other) => findPosition(one) - findPosition(other),
    plugins: [
      shownContract,

      contractLinks,
      issuerParameters,
      plainLongTexts,
      ndjsonExamples,
    ],
    layout: 'BaseLayout',
  });
  // A public client has no secret, but uses PKCE (RFC 7636).
  ui.initOAuth({ clientId, scopes, usePkceWithAuthorizationCodeGrant: true });
  return ui;
};
