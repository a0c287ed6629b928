import { parseArgs } from 'node:util';
import type { Environment, Instance } from '../../local/instance.ts';
import { program } from '../../local/program.ts';

interface Option {
  /** Placeholder of the value in the help. An option without it is a flag. */
  readonly value?: string;
  readonly default?: string;
  readonly text: string;
}

export type Options = Readonly<Record<string, Option>>;

type Values<Named extends Options> = {
  readonly [Name in keyof Named]: Named[Name] extends { value: string }
    ? string | (Named[Name] extends { default: string } ? never : undefined)
    : boolean;
};

/** The environment in which a command runs. */
interface Surroundings {
  readonly instance: Instance;
  readonly env: Environment;
}

/** A subcommand of ./dev. */
export interface Command {
  readonly name: string;
  /** Its operands and options on one line; empty if it has none. */
  readonly usage: string;
  /** One line for the list of commands. */
  readonly summary: string;
  /** Returns what `--help` prints. */
  help(): string | Promise<string>;
  /** Resolves with the exit code. */
  run(args: readonly string[], surroundings: Surroundings): Promise<number>;
}

/** The arguments of a command and its environment. */
export interface Call<Named extends Options> extends Surroundings {
  /** The options by name. */
  readonly values: Values<Named>;
  readonly operands: readonly string[];
}

/** What a command accepts, and its help. */
interface Content<Named extends Options> {
  /** Default: derived from operands and options. */
  readonly usage?: string;
  /** In full sentences. */
  readonly purpose: string;
  readonly operands?: readonly (readonly [name: string, text: string])[];
  readonly options?: Named;
  /** Meanings of the exit codes other than 0 for success and 1 for failure. */
  readonly exitCodes?: string;
  /** Command lines without `./dev`. */
  readonly examples: readonly string[];
}

const widthColumns = 100;

export function defineCommand<const Named extends Options>(
  name: string,
  summary: string,
  content: Content<Named>,
  run: (call: Call<Named>) => Promise<number>,
): Command {
  const { operands = [], options = {} }: Content<Options> = content;
  const types = Object.entries(options).map(([option, { value, default: preset }]) => [
    option,
    value === undefined
      ? { type: 'boolean' as const, default: false }
      : { type: 'string' as const, ...(preset !== undefined && { default: preset }) },
  ]);
  return {
    ...describeCommand(name, summary, content),
    async run(args, surroundings) {
      const config = { options: Object.fromEntries(types), allowPositionals: operands.length > 0 };
      const { values, positionals } = parseArgs({ args: [...args], ...config });
      // Object.fromEntries loses the names of the options.
      return run({ ...surroundings, values: values as Values<Named>, operands: positionals });
    },
  };
}

/** Returns a command without the function that runs it. */
export function describeCommand(
  name: string,
  summary: string,
  content: Content<Options>,
): Omit<Command, 'run'> {
  const { operands = [], options = {} } = content;
  const words = [
    ...operands.map(([operand]) => operand),
    ...Object.entries(options).map(([option, { value }]) => `[--${option}${value ? ` ${value}` : ''}]`),
  ];
  const { usage = words.join(' ') } = content;
  return { name, usage, summary, help: () => helpText(name, usage, content) };
}

function helpText(name: string, usage: string, content: Content<Options>): string {
  const { purpose, operands = [], options = {}, exitCodes, examples } = content;
  const optionRows = Object.entries(options).map(([option, { value, text, default: preset }]) => {
    const addition = preset !== undefined ? ` Default: ${preset}.` : '';
    return [`--${option}${value ? ` ${value}` : ''}`, `${text}${addition}`] as const;
  });
  const rows = [...optionRows, ['--help', 'Show this help.'] as const];
  return [
    `${program} ${name}${usage && ` ${usage}`}`,
    Bun.wrapAnsi(purpose, widthColumns),
    ...(operands.length > 0 ? [`Arguments:\n${columns(operands)}`] : []),
    `Options:\n${columns(rows)}`,
    ...(exitCodes === undefined ? [] : [Bun.wrapAnsi(`Exit codes: ${exitCodes}`, widthColumns)]),
    `${examples.length === 1 ? 'Example' : 'Examples'}:\n${examples.map((line) => `  ${program} ${line}`).join('\n')}`,
  ].join('\n\n');
}

/** Aligns names and texts in two columns, and wraps the texts. */
export function columns(rows: readonly (readonly [name: string, text: string])[]): string {
  const width = Math.max(...rows.map(([name]) => name.length)) + 2;
  return rows
    .map(([name, text]) => {
      const [first = '', ...rest] = Bun.wrapAnsi(text, widthColumns - width - 2).split('\n');
      const indent = ' '.repeat(width + 2);
      return [`  ${name.padEnd(width)}${first}`, ...rest.map((line) => `${indent}${line}`)].join('\n');
    })
    .join('\n');
}
