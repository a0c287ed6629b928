/** Writes a program that compiles only if today's exports can take the place of the released ones. */
import { join } from 'node:path';
import { compile, type Declarations, openFolder } from './declarations.ts';
import { type Exported, prepareModule } from './released-module.ts';

interface Rules {
  /** Returns the path of the declarations that a released path leads to today. */
  readonly resolve: (path: string) => string;
  /** By module: the types that may gain required members, because programs only get and pass on their values. */
  readonly given: Readonly<Record<string, readonly string[]>>;
  /** Modules of which only the names are compared. Released signatures use today's types from them. */
  readonly current: readonly string[];
  /** Chooses the exports to compare. Default: all. */
  readonly isPromised?: (module: string, name: string) => boolean;
}

const helpers = `
type Signature<T> = T extends (...all: never) => unknown ? T : unknown;
type Arguments<T> = T extends (...all: infer All) => unknown ? All
  : T extends abstract new (...all: infer All) => unknown ? All : never;
type Keys<T> = T extends object ? keyof T : never;
type Options<All> = { [At in keyof All]: {} extends All[At] ? Keys<All[At]> : never };
type Properties<All> = { [At in keyof All]: unknown extends All[At] ? PropertyKey : Keys<All[At]> };
type Members<T> = { [Key in keyof T]: T[Key] };
`;

const assign = (from: string, to: string) => `(value: ${from}): ${to} => value;`;

/** A function is assignable even without its last parameter or an option, but a call that passes them fails. */
const keepArguments = (released: string, today: string) =>
  assign(`Arguments<${released}>`, `Arguments<${today}>`) +
  assign(`Options<Arguments<${released}>>`, `Properties<Arguments<${today}>>`);

const checks: Record<Exported['kind'], (released: string, today: string) => string> = {
  value: (released, today) =>
    assign(`typeof ${today}`, `Signature<typeof ${released}>`) +
    keepArguments(`typeof ${released}`, `typeof ${today}`),
  // The members of a class include its prototype.
  class: (released, today) =>
    assign(`typeof ${today}`, `Members<typeof ${released}$released>`) +
    keepArguments(`typeof ${released}$released`, `typeof ${today}`),
  given: (released, today) => assign(today, `${released}$released`),
  type: (released, today) => assign(`Keys<${released}>`, `Keys<${today}>`),
  name: () => '',
};

/** Returns the compiler's error for each export that breaks programs, by `MODULE NAME`. */
export function findBreaks(
  released: Declarations,
  today: Declarations,
  rules: Rules,
): Record<string, string> {
  using folder = openFolder();
  const files: string[] = [];
  const write = (path: string, text: string) => {
    folder.write(path, withoutBrand(text));
    files.push(path);
  };
  for (const [path, text] of Object.entries(today)) write(`today/${path}`, text);

  const lines: { subject: string; code: string }[] = [];
  for (const [path, text] of Object.entries(released)) {
    // Describes another package.
    if (/^declare module /m.test(text)) continue;
    const module = withoutExtension(path);
    const target = join(folder.path, 'today', withoutExtension(rules.resolve(path)));
    const isCurrent = rules.current.includes(module);
    const prepared = prepareModule(text, target, rules.given[module] ?? []);
    write(`released/${path}`, isCurrent ? `export * from '${target}';` : prepared.text);
    for (const { name, kind } of prepared.exported) {
      if (rules.isPromised?.(module, name) === false) continue;
      const alias = `${name}$${lines.length}`;
      const check = checks[isCurrent ? 'name' : kind](`import('./released/${module}').${name}`, alias);
      const code = `import type { ${name} as ${alias} } from '${target}'; ${check}`;
      lines.push({ subject: `${module} ${name}`, code });
    }
  }
  write('program.ts', [...lines.map(({ code }) => code), helpers].join('\n'));

  const breaks: Record<string, string> = {};
  for (const error of compile(folder.path, files)) {
    const line = lines[Number(/^program\.ts\((\d+)/.exec(error)?.[1]) - 1];
    if (line === undefined) throw new Error(`The compiler failed: ${error}`);
    breaks[line.subject] ??= toCause(error.replaceAll(`${folder.path}/`, ''));
  }
  return breaks;
}

/** The key is a private symbol without a value, so no program can read it. A problem's status and body still count. */
const withoutBrand = (text: string) => text.replaceAll(/readonly \[?codeOfProblem\]?\?: .+;/g, '');

/** The last lines of an error are the most specific. */
const toCause = (error: string) =>
  error
    .replace(/^.*?TS\d+: /, '')
    .split(/\n\s*/)
    .slice(-2)
    .join(' ');

const withoutExtension = (path: string) => path.replace(/\.d\.ts$/, '');
