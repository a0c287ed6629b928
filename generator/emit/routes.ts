import type { Model, Operation } from '../model.ts';
import { type Imports, listProduced } from './handlers.ts';
import { banner, literal, quoted } from './text.ts';

/** Emits `routes.ts`: an Elysia route for each operation. */
export function emitRoutes(model: Model, imports: Imports): string {
  const paths = Map.groupBy(model.operations, ({ path }) => path);
  const additions = [...paths].flatMap(([path, operations]) => listAdditions(path, operations));
  const routes = additions.filter(({ condition }) => condition === undefined).map(({ calls }) => calls);
  const conditional = additions.filter(({ condition }) => condition !== undefined).map(emitConditional);
  return `${banner}import { Elysia } from 'elysia';
import { bindHandlers, type ProtocolOptions, protocol } from ${quoted(imports.protocol)};
import { answers } from './answers.ts';
import type { AllHandlers } from './handlers.ts';
import * as inputs from './inputs.ts';

/** Returns an Elysia plugin with a route for each operation. Handlers also get \`context\`. */
export function createRoutes<Context>(
  handlers: Partial<AllHandlers<Context>>,
  context: Context,
  options: ProtocolOptions,
) {
  // The protocol layer answers for a missing handler.
  const answer = bindHandlers(handlers as AllHandlers<Context>, context);
  const routes0 = new Elysia({ strictPath: true })
    .use(protocol(options))
${routes.join('').trimEnd()};
${conditional.join('')}  return routes${conditional.length};
}
${conditional.length > 0 ? addIf : ''}`;
}

/** Calls that add routes, and the code of the condition under which they do. Most have none. */
interface Addition {
  readonly calls: string;
  readonly condition: string | undefined;
}

const addIf = `
/**
 * Leaves out an optional operation that has no handler, so that it cannot hide a route that the app had before the
 * contract gained the operation. The type has the route in either case, as it has the others without a handler.
 */
function addIf<Before, After>(hasHandler: boolean, routes: Before, add: (routes: Before) => After): After {
  return hasHandler ? add(routes) : (routes as unknown as After);
}
`;

function emitConditional({ calls, condition }: Addition, index: number): string {
  return `  const routes${index + 1} = addIf(${condition}, routes${index}, (routes) => routes\n${calls.trimEnd()});\n`;
}

/** Returns the code that tests whether any of these operations has a route; undefined if one always has. */
function toCondition(operations: readonly Operation[]): string | undefined {
  if (!operations.every(({ isHandlerOptional }) => isHandlerOptional)) return undefined;
  return operations.map(({ operationId }) => `handlers.${operationId} !== undefined`).join(' || ');
}

function listAdditions(path: string, operations: readonly Operation[]): Addition[] {
  const accepts: Record<string, string> = Object.assign({}, ...operations.map(listMediaTypes));
  const otherMethods = `    .all(${quoted(routePath(path))}, () => undefined, {
      parse: 'none',
      methods: ${literal({ path, allow: listMethods(operations), accepts }, 3)},
    })
`;
  return [
    ...operations.map((each) => ({ calls: emitOperation(each), condition: toCondition([each]) })),
    { calls: otherMethods, condition: toCondition(operations) },
  ];
}

/** Converts a path template of OpenAPI to Elysia's syntax. */
function routePath(path: string): string {
  return path.replaceAll(/\{([^}]+)\}/g, ':$1');
}

function listMethods(operations: readonly Operation[]): string {
  const methods: string[] = operations.map(({ method }) => method);
  if (methods.includes('GET')) methods.push('HEAD');
  return [...methods, 'OPTIONS'].sort().join(', ');
}

/** Returns `Accept-Post` (LDP §7.1) or `Accept-Patch` (RFC 5789 §3.1). */
function listMediaTypes({ method, body }: Operation): Record<string, string> {
  if (body === undefined) return {};
  const types = body.content.map(({ mediaType }) => mediaType).join(', ');
  if (method === 'POST') return { 'accept-post': types };
  return method === 'PATCH' ? { 'accept-patch': types } : {};
}

/** The order of the members matters: Elysia runs the macros of a route in this order. */
function emitOperation(operation: Operation): string {
  const { operationId, method, path, scopes, publicExcept, body } = operation;
  const access = publicExcept === undefined ? '' : `, publicExcept: ${literal([...publicExcept], 3)}`;
  const mediaTypes = body?.content.map(({ mediaType }) => mediaType) ?? [];
  const produces = listProduced(operation);
  const members = [
    `operation: { id: ${quoted(operationId)}, path: ${quoted(path)}, answers: answers.${operationId}${access} }`,
    ...(scopes === undefined ? [] : [`scopes: ${literal([...scopes], 3)}`]),
    ...(body === undefined ? [] : [`consumes: ${literal({ required: body.required, mediaTypes }, 3)}`]),
    ...(produces.length === 0 ? [] : [`produces: ${literal(produces, 3)}`]),
    `parameters: inputs.${operationId}Input.parameters`,
    ...(body === undefined ? [] : [`requestBody: inputs.${operationId}Input.requestBody`, `parse: 'none'`]),
  ];
  return `    .${method.toLowerCase()}(${quoted(routePath(path))}, answer(${quoted(operationId)}), {
${members.map((member) => `      ${member},\n`).join('')}    })
`;
}
