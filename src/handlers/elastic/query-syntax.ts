/**
 * Parses the part of Lucene's query syntax that filters need. The search UI library Searchkit has a proxy that lets a
 * browser name only certain fields, and finds those names as `[\w.-]+` directly before a colon. So every other way to
 * name a field is refused, because it would bypass that restriction.
 */

export type Occurrence = 'must' | 'should' | 'must_not';

export type Syntax = { readonly field: string | undefined } & (
  | { readonly kind: 'group'; readonly members: readonly Member[] }
  /** A `run` is several plain words in a row. A pattern keeps its escapes. */
  | { readonly kind: 'word' | 'run' | 'phrase' | 'pattern'; readonly text: string }
  | { readonly kind: 'range'; readonly bounds: Readonly<Record<string, string | null>> }
);

interface Member {
  occurrence: Occurrence;
  readonly syntax: Syntax;
}

/** The message has no subject, as in "ends too early", because it is shown after the query's JSON pointer. */
export class QuerySyntaxError extends Error {
  override readonly name = 'QuerySyntaxError';
}

const tokenPatterns = {
  field: /^\w[\w.-]*:/,
  phrase: /^"(?:\\.|[^"\\])*"/s,
  range: /^[[{][^\]}]*[\]}]/,
  sign: /^(?:[()]|[+!-](?=\S))/,
  word: /^(?![+-])(?:\\.|[^\s!():^[\]"{}~\\/])+/s,
};

interface Token {
  readonly kind: string;
  readonly text: string;
  readonly position: number;
}

const operators = new Map(
  Object.entries({
    AND: 'and',
    '&&': 'and',
    OR: 'or',
    '||': 'or',
    NOT: 'not',
    '!': 'not',
    '-': 'not',
    '+': '+',
    '(': '(',
    ')': ')',
  }),
);

const remediesOfSigns: Readonly<Record<string, string>> = {
  ':': 'write the name of a field directly before it, without escapes or wildcards, or put the value in quotation marks',
  '~': 'for typos, use match with fuzziness, and for gaps, match_phrase with slop',
  '^': 'give weights in fields, or use bool with boost',
  '/': 'put the value in quotation marks, or use a wildcard in place of a regular expression',
};

const maxDepth = 6;

function refuse(token: Omit<Token, 'kind'> | undefined, remedy: string): never {
  const place = token
    ? `cannot have ${token.text.slice(0, 40).toWellFormed()} at character ${token.position + 1}`
    : 'ends too early';
  throw new QuerySyntaxError(`${place}; ${remedy}`);
}

export const withoutEscapes = (text: string): string => text.replaceAll(/\\(.)/gs, '$1');

function readToken(rest: string, position: number): Token {
  for (const [kind, pattern] of Object.entries(tokenPatterns)) {
    const [text] = pattern.exec(rest) ?? [];
    if (text === undefined) continue;
    if (text.match(/\\./gs)?.includes('\\u'))
      refuse({ text, position }, 'write the character itself instead of a Unicode escape');
    const isPattern = kind === 'word' && /[*?]/.test(text.replaceAll(/\\./gs, ''));
    return { kind: operators.get(text) ?? (isPattern ? 'pattern' : kind), text, position };
  }
  const text = rest.charAt(0);
  return refuse(
    { text, position },
    remediesOfSigns[text] ?? 'escape it with a backslash, or use multi_match for any text',
  );
}

/** @throws {QuerySyntaxError} */
export function parseQuery(query: string, operator: 'or' | 'and'): Syntax {
  const tokens: Token[] = [];
  for (let rest = query.trimStart(); rest !== '';) {
    const token = readToken(rest, query.length - rest.length);
    tokens.push(token);
    rest = rest.slice(token.text.length).trimStart();
  }
  const syntax = readGroup(tokens, { operator, field: undefined, depth: 1 });
  return tokens.length === 0 ? syntax : refuse(tokens[0], 'add its opening parenthesis');
}

interface Scope {
  readonly operator: 'or' | 'and';
  readonly field: string | undefined;
  readonly depth: number;
}

/** Removes the next token, if it has one of these kinds. */
const take = (tokens: Token[], ...kinds: string[]) =>
  kinds.includes(tokens[0]?.kind ?? '') ? tokens.shift() : undefined;

/** Lucene has no precedence: an operator only changes its two neighbors. So `a OR b AND c` requires both b and c. */
function readGroup(tokens: Token[], scope: Scope): Syntax {
  const members: Member[] = [];
  do {
    const previous = members.at(-1);
    const conjunction = previous && take(tokens, 'and', 'or')?.kind;
    const modifier = take(tokens, '+', 'not')?.kind;
    const loosens = conjunction === 'or' && scope.operator === 'and';
    if (previous !== undefined && previous.occurrence !== 'must_not') {
      if (conjunction === 'and') previous.occurrence = 'must';
      if (loosens) previous.occurrence = 'should';
    }
    const isRequired = !loosens && (scope.operator === 'and' || conjunction === 'and' || modifier === '+');
    const run = conjunction || modifier ? undefined : readRun(tokens, scope);
    const occurrence = isRequired ? 'must' : 'should';
    members.push({
      occurrence: modifier === 'not' ? 'must_not' : occurrence,
      syntax: run ?? readClause(tokens, scope),
    });
  } while (tokens.length > 0 && tokens[0]?.kind !== ')');
  return { kind: 'group', field: scope.field, members };
}

/** Reads consecutive words as one text, as Elasticsearch does. A word before AND, OR, or `*` is not included. */
function readRun(tokens: Token[], { field }: Scope): Syntax | undefined {
  const claims = (token?: Token) => token?.kind === 'and' || token?.kind === 'or' || token?.text === '*';
  let length = 0;
  while (tokens[length]?.kind === 'word' && !claims(tokens[length + 1])) length += 1;
  if (length < 2) return undefined;
  const words = tokens.splice(0, length);
  const comparison = words.find(({ text }) => /^[<>=]/.test(text));
  if (comparison) refuse(comparison, 'write comparisons as in planYear:>=2026, with AND or OR between them');
  return { kind: 'run', field, text: words.map(({ text }) => withoutEscapes(text)).join(' ') };
}

function readClause(tokens: Token[], scope: Scope): Syntax {
  const name = take(tokens, 'field');
  const field = name?.text.slice(0, -1) ?? scope.field;
  if (field === '_exists_') refuse(name, 'write FIELD:*, or use an exists clause');
  const token = tokens.shift();
  switch (token?.kind) {
    case '(': {
      if (scope.depth >= maxDepth) refuse(token, `nest at most ${maxDepth - 1} parentheses`);
      const group = readGroup(tokens, { ...scope, field, depth: scope.depth + 1 });
      return take(tokens, ')') ? group : refuse(undefined, 'close each parenthesis');
    }
    case 'phrase':
      return { kind: 'phrase', field, text: withoutEscapes(token.text.slice(1, -1)) };
    case 'pattern':
      return { kind: 'pattern', field, text: token.text };
    case 'range':
      return { kind: 'range', field, bounds: readBounds(token) };
    case 'word':
      return readWord(token, field);
    default:
      return refuse(token, 'write a value there, in quotation marks if it has a colon or begins with a sign');
  }
}

function readWord(token: Token, field: string | undefined): Syntax {
  if (!/[<>=]/.test(token.text.replaceAll(/\\./gs, '')))
    return { kind: 'word', field, text: withoutEscapes(token.text) };
  const [, sign, equals, value] = /^([<>])(=?)([^=].*)$/s.exec(token.text) ?? [];
  if (value === undefined) refuse(token, 'write a comparison as in planYear:>=2026, without spaces');
  const bound = `${sign === '<' ? 'lt' : 'gt'}${equals ? 'e' : ''}`;
  return { kind: 'range', field, bounds: { [bound]: withoutEscapes(value) } };
}

function readBounds(token: Token): Record<string, string | null> {
  const { text } = token;
  const [lower, separator, upper, surplus] = text.slice(1, -1).trim().split(/\s+/);
  if (!lower || separator !== 'TO' || !upper || surplus)
    refuse(token, 'write a range as in [100 TO 500] or {100 TO *]');
  const read = (bound: string) => (bound === '*' ? null : withoutEscapes(bound.replace(/^"(.*)"$/s, '$1')));
  return {
    [text.startsWith('[') ? 'gte' : 'gt']: read(lower),
    [text.endsWith(']') ? 'lte' : 'lt']: read(upper),
  };
}
