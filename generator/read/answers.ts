import type { Answer, Header, Problem } from '../model.ts';
import type { Path, Source } from '../source.ts';
import { readContent } from './content.ts';
import { readSchema, readTextual } from './schema.ts';

export const problemMediaType = 'application/problem+json';

/** Reads all responses of an operation, in order of status. */
export function readAnswers(
  source: Source,
  operation: Path,
  operationId: string,
  problems: readonly Problem[],
): Answer[] {
  const responses = [...operation, 'responses'];
  const answers = source.keys(responses).map((status) => {
    const at = [...responses, status];
    if (/^[1-5][0-9][0-9]$/.test(status))
      return readAnswer(source, at, operationId, Number(status), problems);
    return source.fail(at, `response ${status}`, 'it is not supported', 'name each status');
  });
  return answers.sort((a, b) => a.status - b.status);
}

function readAnswer(
  source: Source,
  at: Path,
  operationId: string,
  status: number,
  problems: readonly Problem[],
): Answer {
  const { path } = source.resolve(at);
  const name = path[0] === 'components' ? String(path.at(-1)) : `${operationId} ${status}`;
  const content = readContent(source, [...path, 'content'], name, 'answer');
  if (content.length > 0 && (status === 204 || status === 304)) {
    source.fail([...path, 'content'], `content of a ${status}`, 'HTTP forbids it', 'leave it out');
  }
  const codes = readCodes(source, [...path, 'x-problems'], status, problems);
  const isProblem = content.some(({ mediaType }) => mediaType === problemMediaType);
  if (isProblem !== codes.length > 0 || (isProblem && content[0]?.mediaType !== problemMediaType)) {
    const why = 'handlers return a problem by its code';
    const fix = `list its codes in \`x-problems\`, with ${problemMediaType} as the first content`;
    source.fail(path, 'an incomplete problem', why, fix);
  }
  return { status, headers: readHeaders(source, [...path, 'headers'], name), content, problems: codes };
}

function readHeaders(source: Source, headers: Path, owner: string): Header[] {
  return source.keys(headers).map((name) => {
    const { path, value } = source.resolve([...headers, name]);
    const at = [...path, 'schema'];
    const shared = path[1] === 'headers' ? String(path.at(-1)) : undefined;
    const schema = readSchema(source, at, shared ?? `${owner} ${name}`);
    if (readTextual(source, at).list)
      source.fail(at, `a list in ${name}`, 'it is not supported', 'use a string');
    return { name, required: value.required === true, schema };
  });
}

function readCodes(source: Source, path: Path, status: number, problems: readonly Problem[]): string[] {
  return source.keys(path).map((index) => {
    const code = source.get([...path, index]);
    const problem = problems.find((candidate) => candidate.code === code);
    if (problem?.status === status) return problem.code;
    const why =
      problem === undefined ? 'it is not defined' : `its status is ${problem.status}, not ${status}`;
    return source.fail(
      [...path, index],
      `problem ${code}`,
      why,
      'correct it here or in the table of problems',
    );
  });
}
