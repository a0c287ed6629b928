import type { SignIn } from '../../auth/sign-in.ts';
import { type ProblemCode, problems } from '../generated/problems.ts';

/**
 * The parts of a contract that the documentation reads. The generator has checked it against the OpenAPI 3.1 schema.
 */
export interface ContractDocument {
  readonly info: { readonly title: string; readonly summary?: string };
  readonly components?: {
    readonly securitySchemes?: Readonly<Record<string, SecurityScheme>>;
    readonly responses?: Readonly<Record<string, ErrorResponse>>;
  };
}

interface ErrorResponse {
  readonly content?: Readonly<Record<string, object>>;
  readonly 'x-problems'?: readonly ProblemCode[];
}

interface SecurityScheme {
  readonly type: string;
  readonly flows?: {
    readonly authorizationCode?: Flow;
    readonly clientCredentials?: Flow;
    readonly implicit?: Flow;
  };
}

interface Flow {
  readonly scopes: Readonly<Record<string, string>>;
}

/** Returns all scopes that users can request when they sign in. */
export function listScopes({ components }: ContractDocument): readonly string[] {
  const flows = Object.values(components?.securitySchemes ?? {}).map(({ flows }) => flows?.authorizationCode);
  return [...new Set(flows.flatMap((flow) => Object.keys(flow?.scopes ?? {})))];
}

/** Adds each kind of error as an example to the responses that have it. Swagger UI would make one up otherwise. */
export function withProblems(contract: ContractDocument): ContractDocument {
  const responses = Object.entries(contract.components?.responses ?? {}).map(([name, response]) => {
    const codes = response['x-problems'] ?? [];
    const examples = Object.fromEntries(codes.map((code) => [code, { value: problems[code] }]));
    const content = Object.entries(response.content ?? {}).map(([type, body]) => [
      type,
      // An error in another media type, such as Elasticsearch's, has another shape.
      type === 'application/problem+json' ? { ...body, examples } : body,
    ]);
    return [name, codes.length === 0 ? response : { ...response, content: Object.fromEntries(content) }];
  });
  return { ...contract, components: { ...contract.components, responses: Object.fromEntries(responses) } };
}

/**
 * Returns the contract with the addresses of the issuer, because the file cannot know which one a deployment trusts.
 *
 * @param signIn undefined if the issuer does not publish its endpoints
 */
export function withIssuer(contract: ContractDocument, signIn: SignIn | undefined): ContractDocument {
  if (signIn === undefined) return contract;
  const { authorizationUrl, tokenUrl } = signIn;
  return mapSchemes(contract, ({ flows: { authorizationCode, clientCredentials } = {}, ...scheme }) => ({
    ...scheme,
    flows: {
      ...(authorizationCode && { authorizationCode: { ...authorizationCode, authorizationUrl, tokenUrl } }),
      ...(clientCredentials && { clientCredentials: { ...clientCredentials, tokenUrl } }),
    },
  }));
}

/**
 * Returns the contract as Swagger UI shows it, with a single way to sign in. That is normally the authorization code
 * flow, because a page cannot keep a client's secret. It is the implicit flow if the authorization URL asks for an ID
 * token. If sign-in is not available, the page asks the user for a token instead.
 */
export function contractFor(contract: ContractDocument, signIn: SignIn | undefined): ContractDocument {
  if (signIn === undefined) return mapSchemes(contract, () => ({ type: 'http', scheme: 'bearer' }));
  const parameters = new URL(signIn.authorizationUrl).searchParams;
  return mapSchemes(withIssuer(contract, signIn), ({ flows: { authorizationCode } = {}, ...scheme }) => {
    if (authorizationCode === undefined) return { ...scheme, flows: {} };
    // If the authorization URL already sets the scopes, the page offers none to choose from.
    const flow = parameters.has('scope') ? { ...authorizationCode, scopes: {} } : authorizationCode;
    return parameters.get('response_type') === 'id_token'
      ? { ...scheme, 'x-tokenName': 'id_token', flows: { implicit: flow } }
      : { ...scheme, flows: { authorizationCode: flow } };
  });
}

/** Applies `change` to each OAuth 2 security scheme. */
function mapSchemes(
  contract: ContractDocument,
  change: (scheme: SecurityScheme) => SecurityScheme & { readonly scheme?: string },
): ContractDocument {
  const schemes = Object.entries(contract.components?.securitySchemes ?? {});
  const securitySchemes = schemes.map(([name, one]) => [name, one.type === 'oauth2' ? change(one) : one]);
  return {
    ...contract,
    components: { ...contract.components, securitySchemes: Object.fromEntries(securitySchemes) },
  };
}

type Members = Readonly<Record<string, unknown>>;

/**
 * Moves the example of every optional parameter into its description. Swagger UI sends examples as if the user had
 * typed them, but an optional header is usually a precondition such as `If-Match`. With a made-up value, the request
 * would fail.
 */
export function withEmptyOptions<Contract extends object>(contract: Contract): Contract {
  const { components } = contract as Members;
  const schemas = toMembers(toMembers(components)['schemas']);
  // Only optional parameters change. A parameter is recognized by its `name` and `in`.
  return JSON.parse(JSON.stringify(contract), (_key, value: unknown) => {
    const { name, in: place, required } = toMembers(value);
    const isOptional = typeof name === 'string' && typeof place === 'string' && required !== true;
    return isOptional ? moveExample(toMembers(value), schemas) : value;
  }) as Contract;
}

function moveExample(parameter: Members, schemas: Members): Members {
  const { example, examples, schema, description, ...rest } = parameter;
  const { example: ofSchema, examples: listed, ...plain } = resolveSchema(schema, schemas);
  const [named] = Object.values(toMembers(examples));
  const [first] = Array.isArray(listed) ? listed : [];
  const value = [example, toMembers(named)['value'], ofSchema, first].find((one) => one !== undefined);
  const sentences = [description, value === undefined ? undefined : `For example \`${toText(value)}\`.`];
  return {
    ...rest,
    description: sentences.filter((one) => one !== undefined).join('\n\n'),
    ...(schema !== undefined && { schema: plain }),
  };
}

/** Returns the schema itself, or the component that it refers to, whose example Swagger UI would also use. */
function resolveSchema(schema: unknown, schemas: Members): Members {
  const { $ref } = toMembers(schema);
  if (typeof $ref !== 'string') return toMembers(schema);
  return resolveSchema(schemas[$ref.replace('#/components/schemas/', '')], schemas);
}

function toText(example: unknown): string {
  return typeof example === 'string' ? example : JSON.stringify(example);
}

function toMembers(value: unknown): Members {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Members) : {};
}
