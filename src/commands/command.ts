import { parseArgs } from 'node:util';
import type { Environment } from '../config.ts';

/** Exit codes that mean the same for every command. */
export const exitCodes = {
  success: 0,
  /** The command ran, but found a problem. */
  failure: 1,
  /** The options or the settings have mistakes. */
  usage: 2,
  /** The command did not finish, usually because an engine is unreachable. */
  unreachable: 3,
  /** The code that shells use after SIGINT. */
  interrupted: 130,
} as const;

/** The arguments are invalid. The message is printed above the command's help. */
export class UsageError extends Error {}

interface Option {
  /** Placeholder of the value in the help. An option without it is a flag. */
  readonly value?: string;
  readonly default?: string;
  /** Whether it may be given several times. Its value is then a list. */
  readonly isRepeated?: true;
  readonly text: string;
  /** The heading under which the help lists it. */
  readonly group?: string;
}

export type Options = Readonly<Record<string, Option>>;

/** Puts options under one heading of the help. */
export function inGroup<const Named extends Options>(group: string, options: Named): Named {
  const entries = Object.entries(options).map(([name, option]) => [name, { ...option, group }]);
  // The entries have the same names and kinds as before.
  return Object.fromEntries(entries) as Named;
}

export type Values<Named extends Options> = {
  readonly [Name in keyof Named]: Named[Name] extends { isRepeated: true }
    ? readonly string[]
    : Named[Name] extends { value: string }
      ? string | (Named[Name] extends { default: string } ? never : undefined)
      : boolean;
};

/** What a command accepts. The parser, `--help` and `help --json` are all derived from this. */
export interface Content<Named extends Options = Options> {
  /** The operands and options on one line. Default: derived from them. */
  readonly usage?: string;
  /** What the command does, in full sentences. */
  readonly purpose: string;
  readonly operands?: readonly (readonly [name: string, text: string])[];
  readonly options?: Named;
  /** Meanings of the exit codes other than 0 for success and 1 for failure. */
  readonly exitCodes?: string;
  /** Command lines without the name of the program. */
  readonly examples: readonly string[];
}

export interface Command {
  readonly name: string;
  /** One line for the list of commands. */
  readonly summary: string;
  readonly content: Content;
  /** Whether it is a long-running process, which writes warnings to its log instead of standard error. */
  readonly hasLog?: boolean;
  /** Resolves with the exit code. */
  run(args: readonly string[], env: Environment): Promise<number>;
}

/** Commands by name, in the order of `help --json`. Only the one that runs is loaded, with its libraries. */
export type Commands = Readonly<Record<string, () => Promise<Command>>>;

/** The parsed arguments of a command, and its environment. */
export interface Call<Named extends Options> {
  /** The options by name. */
  readonly values: Values<Named>;
  readonly operands: readonly string[];
  readonly env: Environment;
}

export function defineCommand<const Named extends Options>(
  name: string,
  summary: string,
  content: Content<Named>,
  run: (call: Call<Named>) => Promise<number>,
): Command {
  return {
    name,
    summary,
    content,
    async run(args, env) {
      const { values, positionals } = parse(args, content);
      // The cast restores the option names of `content`, which the type of the result of `parseArgs` lacks.
      return await run({ values: values as Values<Named>, operands: positionals, env });
    },
  };
}

function parse(args: readonly string[], { operands = [], options = {} }: Content) {
  const types = Object.entries(options).map(([name, option]) => [name, toParserOption(option)] as const);
  try {
    return parseArgs({
      args: [...args],
      options: Object.fromEntries(types),
      allowPositionals: operands.length > 0,
    });
  } catch (cause) {
    throw cause instanceof TypeError ? new UsageError(cause.message, { cause }) : cause;
  }
}

function toParserOption({ value, default: preset, isRepeated }: Option) {
  if (isRepeated) return { type: 'string' as const, multiple: true, default: [] as string[] };
  if (value === undefined) return { type: 'boolean', default: false } as const;
  return { type: 'string', ...(preset !== undefined && { default: preset }) } as const;
}
