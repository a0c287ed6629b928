/** Reads the syntax of Kibana's Dev Console, for `planbase console` and the web app's Query view. */
import { toReason } from './error-reason.ts';
import { ExplainedError } from './explained-error.ts';

/** A request in the syntax of Kibana's Dev Console. */
export interface ConsoleRequest {
  readonly method: string;
  /** Without a leading slash. */
  readonly path: string;
  /** JSON; undefined if there is none. */
  readonly body: string | undefined;
  /** The number of its first line, from 1. */
  readonly line: number;
}

/** A part of the text that cannot be sent. */
export interface Unreadable {
  /** What is wrong, with the line number. */
  readonly mistake: string;
}

/** Consecutive lines: a request and its body, or other text. */
interface Block {
  readonly request?: Pick<ConsoleRequest, 'method' | 'path'>;
  readonly line: number;
  text: string;
}

const requestLine = /^[ \t]*(GET|POST|PUT|PATCH|DELETE|HEAD)[ \t]+(\S+)/i;
/**
 * Matches a request line, a string, a comment, or an unclosed block comment. Request lines and strings are matched so
 * that a `#` or `//` inside them starts no comment.
 */
const token =
  /^[ \t]*(?:GET|POST|PUT|PATCH|DELETE|HEAD)[ \t]+\S+|"(?:[^"\\\n]|\\.)*"?|(?<comment>(?:#|\/\/).*|\/\*[\s\S]*?\*\/)|(?<unclosed>\/\*[\s\S]*)/gim;

/**
 * Parses requests: each has a line with method and path, followed by JSON. `#` and `//` begin a comment that ends with
 * the line, and `/*` a block comment. A mistake affects no other request.
 */
export function parseConsole(text: string): (ConsoleRequest | Unreadable)[] {
  const blocks: Block[] = [];
  const lines = removeComments(text.replaceAll(/\r\n?/g, '\n')).split('\n');
  for (const [index, line] of lines.entries()) {
    const [head = '', method, path] = requestLine.exec(line) ?? [];
    const last = blocks.at(-1);
    if (method !== undefined && path !== undefined) {
      const request = { method: method.toUpperCase(), path: path.replace(/^\/+/, '') };
      blocks.push({ request, line: index + 1, text: line.slice(head.length) });
    } else if (last !== undefined && continues(last, line)) last.text += `\n${line}`;
    else if (line.trim() !== '') blocks.push({ line: index + 1, text: line });
  }
  return blocks.map(readBlock);
}

export const hasRequestLine = (text: string): boolean =>
  removeComments(text)
    .split('\n')
    .some((line) => requestLine.test(line));

/** Blanks out comments, and keeps line numbers. An unclosed comment leaves its opening marker, to be reported later. */
function removeComments(text: string): string {
  return text.replaceAll(token, (found, ...details) => {
    const { comment, unclosed } = details.at(-1);
    if (unclosed !== undefined) return '/*';
    return comment === undefined ? found : found.replaceAll(/.+/g, ' ');
  });
}

/** Whether a line belongs to the block before it. A heading or a note after a complete request does not. */
function continues(block: Block, line: string): boolean {
  const mayBeJson = line.trim() === '' || /^\s*[{}[\]",:]/.test(line);
  return mayBeJson || 'mistake' in readBlock(block);
}

function readBlock({ request, line, text }: Block): ConsoleRequest | Unreadable {
  const body = text.trim();
  if (body.endsWith('/*')) {
    const lastLine = line + text.split('\n').length - 1;
    return { mistake: `The comment on line ${lastLine} has no end. Close it with */.` };
  }
  if (request === undefined)
    return {
      mistake: `Line ${line} is not a request. Start with a line such as GET _search, or with # for a comment.`,
    };
  if (body === '') return { ...request, line, body: undefined };
  try {
    JSON.parse(body);
    return { ...request, line, body };
  } catch (error) {
    return { mistake: `The body of the request on line ${line} is not JSON: ${toReason(error)}.` };
  }
}

const search = /^(?:[^/]+\/)?_search\/?$/;

/**
 * Returns the body for `POST /v1/search`, with the options that Elasticsearch also takes from the URL; undefined if the
 * request is no `_search`. Responses are always pretty.
 *
 * @param otherWay text to append to the error message about an unsupported URL parameter
 */
export function toSearchBody({ path, body = '{}', line }: ConsoleRequest, otherWay = ''): string | undefined {
  const [route = ''] = path.split('?', 1);
  if (!search.test(route)) return undefined;
  const parameters = new URLSearchParams(path.slice(route.length));
  parameters.delete('pretty');
  if (parameters.size === 0) return body;
  const options = [...parameters].map(([name, value]) => {
    if (['size', 'from'].includes(name) && /^\d+$/.test(value)) return [name, Number(value)];
    throw new ExplainedError(
      `The API has no ${name}=${value} (line ${line}): write the search in the body${otherWay}.`,
    );
  });
  return JSON.stringify({ ...JSON.parse(body), ...Object.fromEntries(options) });
}
