import type { Answer, Content, Header, Model } from '../model.ts';
import type { Imports } from './handlers.ts';
import type { Names } from './names.ts';
import { banner, key, list, quoted } from './text.ts';

/** Emits `answers.ts`: the responses that each operation declares, to check them at run time. */
export function emitAnswers({ operations }: Model, names: Names, imports: Imports): string {
  const rows = operations.map(({ operationId, answers }) => {
    return `  ${operationId}: {\n${answers.map((one) => emitAnswer(one, names)).join('')}  },\n`;
  });
  return `${banner}import type { Answers } from ${quoted(imports.protocol)};
import type { OperationId } from './handlers.ts';
import * as checks from './validators.js';

/** The declared responses of each operation, by status. */
export const answers: Readonly<Record<OperationId, Answers>> = {
${rows.join('')}};
`;
}

function emitAnswer({ status, headers, content, problems }: Answer, names: Names): string {
  const [first, ...others] = content;
  // A handler always returns a problem as such. Only the protocol layer may convert it to one of the other types.
  const isChosenByHandler = others.length > 0 && problems.length === 0;
  const members = [
    `mediaType: ${first === undefined || isChosenByHandler ? 'undefined' : quoted(first.mediaType)}`,
    `headers: ${list(
      headers.map((header) => emitHeader(header, names)),
      3,
    )}`,
    `content: ${emitContents(content, names)}`,
  ];
  return `    ${status}: {\n${members.map((member) => `      ${member},\n`).join('')}    },\n`;
}

function emitHeader({ name, required, schema }: Header, names: Names): string {
  return `{ name: ${quoted(name.toLowerCase())}, required: ${required}, check: checks.${names.toName(schema)} }`;
}

/** Emits an object: media type → check of the value, or undefined. */
export function emitContents(content: readonly Content[], names: Names): string {
  if (content.length === 0) return '{}';
  const entries = content.map(({ mediaType, schema }) => {
    return `${key(mediaType)}: ${schema === undefined ? 'undefined' : `checks.${names.toName(schema)}`}`;
  });
  return `{ ${entries.join(', ')} }`;
}
