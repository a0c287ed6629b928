import type { Answer, Content, Model, Operation, Parameter } from '../model.ts';
import { pathOfRef } from '../source.ts';
import { banner, key, quoted } from './text.ts';

/** Modules that the generated files import, relative to the output folder. */
export interface Imports {
  /** Exports `Body`, `ClientSignal`, `Incoming`, `NoHeaders`, `ProblemAnswer`, `Stream`. */
  readonly answer: string;
  /** Exports `bindHandlers`, `protocol`, and the types `Answers` and `ProtocolOptions`. */
  readonly protocol: string;
  /** Exports the type `Principal`. */
  readonly principal: string;
}

/** Emits `handlers.ts`: the types of each operation's request and responses, and of all handlers. */
export function emitHandlers(model: Model, imports: Imports): string {
  const requests = model.operations.map(
    (operation) => `  ${operation.operationId}: ${requestType(operation)};\n`,
  );
  const answers = model.operations.map(
    (operation) => `  ${operation.operationId}: ${answerType(operation)};\n`,
  );
  const names = model.operations.flatMap(({ answers: all }) => all.flatMap(({ headers }) => headers));
  const headerNames = [...new Set(names.map(({ name }) => quoted(name.toLowerCase())))].sort();
  const text = `
/** All response headers of the contract. */
type HeaderName = ${headerNames.join(' | ') || 'never'};

/**
 * Exactly these headers: TypeScript does not check most returned values for surplus properties. Headers that are not in
 * the contract at all are detected at run time.
 */
type Only<Headers> = Headers & { readonly [Name in Exclude<HeaderName, keyof Headers>]?: never };

/** The request that a handler receives, by operation. Header names are lower case. */
export interface Requests {
${requests.join('')}}

/** The responses that a handler may return, by operation. Header names are lower case. */
export interface Answers {
${answers.join('')}}

export type OperationId = keyof Requests;

/** One function for each operation. The application passes \`Context\` to all of them. */
export type Handlers<Context> = {
  readonly [Id in OperationId]: (request: Requests[Id], context: Context) => Answers[Id] | Promise<Answers[Id]>;
};
`;
  const used = ['Body', 'ClientSignal', 'Incoming', 'NoHeaders', 'ProblemAnswer', 'Stream'].filter((name) =>
    new RegExp(`\\b${name}\\b`).test(text),
  );
  const lines = [
    ...(used.length > 0 ? [`import type { ${used.join(', ')} } from ${quoted(imports.answer)};`] : []),
    ...(text.includes('principal: Principal')
      ? [`import type { Principal } from ${quoted(imports.principal)};`]
      : []),
    ...(text.includes('operations[') ? ["import type { operations } from './types.ts';"] : []),
  ];
  return `${banner}${lines.join('\n')}\n${text}`;
}

/** Returns the type in `types.ts` of a referenced component. */
export function typeOfComponent(ref: string): string {
  const path = pathOfRef(ref) ?? [];
  return path.reduce((type, step, index) => (index === 0 ? step : `${type}[${quoted(step)}]`), '');
}

function requestType(operation: Operation): string {
  const members = [
    ...(['path', 'query', 'header'] as const).map((place) => {
      return `readonly ${memberByPlace[place]}: ${parametersType(operation, place)};`;
    }),
    `readonly body: ${bodyType(operation)};`,
    `readonly principal: ${operation.scopes === undefined ? 'undefined' : 'Principal'};`,
    ...acceptMember(operation),
    '/** A W3C traceparent. */',
    'readonly trace: string;',
    '/** Aborted when the client disconnects before the response is complete. */',
    'readonly signal: ClientSignal;',
  ];
  return `{\n${members.map((member) => `    ${member}\n`).join('')}  }`;
}

/** Returns the media types of all responses except problems. */
export function listProduced({ answers }: Operation): string[] {
  const produced = answers.filter(({ problems }) => problems.length === 0).flatMap(({ content }) => content);
  return [...new Set(produced.map(({ mediaType }) => mediaType))];
}

/** Returns the member `accept` if the operation produces more than one media type. */
function acceptMember(operation: Operation): string[] {
  const types = listProduced(operation).map(quoted);
  if (types.length < 2) return [];
  return [
    '/** The media type that the client prefers (RFC 9110 §12.5.1). */',
    `readonly accept: ${types.join(' | ')};`,
  ];
}

const memberByPlace = { path: 'params', query: 'query', header: 'headers' } as const;

function parametersType(operation: Operation, place: Parameter['in']): string {
  const all = operation.parameters.filter((parameter) => parameter.in === place);
  if (all.length === 0) return 'Readonly<Record<never, never>>';
  const anyRequired = all.some(({ required }) => required);
  const of = `operations[${quoted(operation.operationId)}]['parameters'][${quoted(place)}]`;
  const group = anyRequired ? of : `NonNullable<${of}>`;
  const members = all.map(({ name, required, fallback }) => {
    const type = required ? `${group}[${quoted(name)}]` : `NonNullable<${group}[${quoted(name)}]>`;
    const always = required || fallback !== undefined;
    const written = place === 'header' ? name.toLowerCase() : name;
    return `readonly ${key(written)}${always ? '' : '?'}: ${type};`;
  });
  return `{ ${members.join(' ')} }`;
}

function bodyType({ operationId, body }: Operation): string {
  if (body === undefined) return 'undefined';
  const of = `operations[${quoted(operationId)}]['requestBody']`;
  const content = `${body.required ? of : `NonNullable<${of}>`}['content']`;
  const [only, ...others] = body.content;
  const one = ({ written, kind }: Content) =>
    kind === 'stream' ? 'Incoming' : `${content}[${quoted(written)}]`;
  const type =
    only !== undefined && others.length === 0
      ? one(only)
      : body.content
          .map((each) => `{ readonly type: ${quoted(each.mediaType)}; readonly value: ${one(each)} }`)
          .join(' | ');
  return body.required ? type : `${type} | undefined`;
}

function answerType(operation: Operation): string {
  if (operation.answers.length === 0) return 'never';
  return operation.answers.map((answer) => `\n    | ${oneAnswer(operation.operationId, answer)}`).join('');
}

function oneAnswer(operationId: string, answer: Answer): string {
  const of = `operations[${quoted(operationId)}]['responses'][${answer.status}]`;
  const headers = headersType(of, answer);
  if (answer.problems.length > 0) {
    return `ProblemAnswer<${answer.problems.map(quoted).join(' | ')}, ${headers}>`;
  }
  const optional = answer.headers.some(({ required }) => required) ? '' : '?';
  const start = `readonly status: ${answer.status}; readonly headers${optional}: ${headers}`;
  if (answer.content.length === 0) return `{ ${start}; readonly body?: undefined }`;
  const several = answer.content.length > 1;
  return answer.content
    .map((content) => {
      const type = several ? `readonly type: ${quoted(content.mediaType)}; ` : '';
      return `{ ${start}; ${type}readonly body: ${contentType(of, content)} }`;
    })
    .join('\n    | ');
}

function headersType(of: string, { headers }: Answer): string {
  if (headers.length === 0) return 'Only<NoHeaders>';
  const members = headers.map(({ name, required }) => {
    const type = `${of}['headers'][${quoted(name)}]`;
    const mark = required ? '' : '?';
    return `readonly ${key(name.toLowerCase())}${mark}: ${required ? type : `NonNullable<${type}>`}`;
  });
  return `Only<{ ${members.join('; ')} }>`;
}

function contentType(of: string, { written, kind }: Content): string {
  if (kind === 'stream') return 'Stream';
  const type = `${of}['content'][${quoted(written)}]`;
  return kind === 'json' ? `Body<${type}>` : type;
}
