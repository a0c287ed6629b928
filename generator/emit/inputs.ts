import type { Model, Operation, Parameter } from '../model.ts';
import { emitContents } from './answers.ts';
import type { Names } from './names.ts';
import { banner, list, literal, quoted } from './text.ts';

/** Emits `inputs.ts`: what each operation accepts. It needs no server, and a bundler keeps only the operations in use. */
export function emitInputs(model: Model, names: Names): string {
  const bulk = findBulkOperation(model);
  const inputs = model.operations.map((operation) => emitInput(operation, names, bulk));
  return `${banner}import * as checks from './validators.js';\n${inputs.join('')}`;
}

function emitInput(operation: Operation, names: Names, bulk: Operation | undefined): string {
  const { operationId, parameters, body } = operation;
  const limit = body?.maxBytes === undefined ? '' : `, maxBytes: ${body.maxBytes}`;
  const text = body?.content.some(({ kind }) => kind === 'text') ? ', isText: true' : '';
  const requestBody =
    body === undefined
      ? ''
      : `  requestBody: { content: ${emitContents(body.content, names)}${limit}${text}${emitBulk(operation, bulk)} },\n`;
  const emitted = parameters.map((parameter) => emitParameter(parameter, names));
  return `
export const ${operationId}Input = {
  parameters: ${list(emitted, 1)},
${requestBody}} as const;
`;
}

/** The media type of bodies with one value per line. */
const lines = 'application/x-ndjson';

/** Returns the first operation that accepts any number of values, one per line. */
function findBulkOperation({ operations }: Model): Operation | undefined {
  return operations.find(({ body }) =>
    body?.content.some(({ mediaType, kind }) => mediaType === lines && kind === 'stream'),
  );
}

function emitBulk({ method }: Operation, bulk: Operation | undefined): string {
  if (method !== 'POST' || bulk === undefined) return '';
  return `, bulk: ${quoted(`${bulk.method} ${bulk.path}`)}`;
}

function emitParameter(parameter: Parameter, names: Names): string {
  const name = parameter.in === 'header' ? parameter.name.toLowerCase() : parameter.name;
  const members = [
    `in: ${quoted(parameter.in)}`,
    `name: ${quoted(name)}`,
    `required: ${parameter.required}`,
    `scalar: ${quoted(parameter.scalar)}`,
    `list: ${parameter.list}`,
    `fallback: ${parameter.fallback === undefined ? 'undefined' : literal(parameter.fallback)}`,
    `check: checks.${names.toName(parameter.schema)}`,
  ];
  return `{ ${members.join(', ')} }`;
}
