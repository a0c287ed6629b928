import { ExplainedError } from '../../src/lib/explained-error.ts';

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

const requestLine = /^(GET|POST|PUT|PATCH|DELETE|HEAD)\s+(\S+)\s*$/i;
const comment = /^\s*(#|\/\/)/;

/**
 * Parses requests: each has a line with method and path, followed by JSON. Lines that begin with `#` or `//` are
 * comments. Throws a ExplainedError with the line number if the text is invalid.
 */
export function parseConsole(text: string): ConsoleRequest[] {
  const requests: (Omit<ConsoleRequest, 'body'> & { readonly lines: string[] })[] = [];
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    if (comment.test(line)) continue;
    const [, method, path] = requestLine.exec(line.trim()) ?? [];
    if (method !== undefined && path !== undefined) {
      const plainPath = path.replace(/^\/+/, '');
      requests.push({ method: method.toUpperCase(), path: plainPath, line: index + 1, lines: [] });
    } else if (requests.length > 0) {
      requests.at(-1)?.lines.push(line);
    } else if (line.trim() !== '') {
      throw new ExplainedError(`Line ${index + 1} is not a request. Start with a line such as GET _search.`);
    }
  }
  return requests.map(({ lines, ...request }) => ({ ...request, body: parseBody(lines, request.line) }));
}

function parseBody(lines: readonly string[], line: number): string | undefined {
  const text = lines.join('\n').trim();
  if (text === '') return undefined;
  try {
    JSON.parse(text);
    return text;
  } catch (error) {
    throw new ExplainedError(
      `The body of the request on line ${line} is not JSON: ${error instanceof Error ? error.message : error}.`,
    );
  }
}
