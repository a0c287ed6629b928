import { groupBy } from '../lib/group-by.ts';
import type { Command, Content, Options } from './command.ts';
import { groupCommands } from './groups.ts';

type Row = readonly [name: string, text: string];

const widthColumns = 100;

/** Returns what `COMMAND --help` prints. */
export function toHelp(program: string, { name, content }: Command): string {
  const { purpose, operands = [], exitCodes, examples } = content;
  const parts = [`${program} ${name} ${toUsage(content)}`.trim(), Bun.wrapAnsi(purpose, widthColumns)];
  if (operands.length > 0) parts.push(`Arguments:\n${toColumns(operands)}`);
  parts.push(...describeOptions(content));
  if (exitCodes !== undefined) parts.push(Bun.wrapAnsi(`Exit codes: ${exitCodes}`, widthColumns));
  const lines = examples.map((example) => `  ${program} ${example}`);
  parts.push([examples.length === 1 ? 'Example:' : 'Examples:', ...lines].join('\n'));
  return parts.join('\n\n');
}

/** Returns what `help` prints. */
export function toOverview(program: string, commands: readonly Command[]): string {
  const toRow = ({ name, summary }: Command): Row => [
    name,
    `${summary[0]?.toUpperCase()}${summary.slice(1)}.`,
  ];
  const indent = findIndent(commands.map(toRow));
  const groups = groupCommands(commands).map(
    (group) => `${group.title}:\n${toColumns(group.commands.map(toRow), indent)}`,
  );
  return `${program} <command>

${groups.join('\n\n')}

Run ${program} <command> --help for arguments, options, and examples, and ${program} --version for the version.`;
}

/** Returns an item of `help --json`. `options` are names without `--`; every command also has `--help`. */
export function toDescription({ name, summary, content }: Command) {
  const { purpose, options = {}, examples } = content;
  return { name, summary, usage: toUsage(content), options: Object.keys(options).sort(), purpose, examples };
}

/** Returns a paragraph for each group of options. */
function describeOptions({ options: own }: Content): string[] {
  const options: Options = { ...own, help: { text: 'Show this help.' } };
  const indent = findIndent(toOptionRows({ options }));
  const groups = groupBy(Object.entries(options), ([, { group = 'Options' }]) => group);
  return [...groups].map(([title, entries]) => {
    const rows = toOptionRows({ options: Object.fromEntries(entries) });
    return `${title}:\n${toColumns(rows, indent)}`;
  });
}

function toUsage(content: Content): string {
  const operands = (content.operands ?? []).map(([operand]) => operand);
  const options = toOptionRows(content).map(([option]) => `[${option}]`);
  return content.usage ?? [...operands, ...options].join(' ');
}

function toOptionRows({ options = {} }: Pick<Content, 'options'>): Row[] {
  return Object.entries(options).map(([name, { value, text, default: preset }]) => [
    value === undefined ? `--${name}` : `--${name} ${value}`,
    preset === undefined ? text : `${text} Default: ${preset}.`,
  ]);
}

/** Returns the column at which the texts begin. */
function findIndent(rows: readonly Row[]): number {
  return Math.max(...rows.map(([name]) => name.length)) + 4;
}

/** Aligns names and texts in two columns, and wraps the texts. */
function toColumns(rows: readonly Row[], indent = findIndent(rows)): string {
  const lines = rows.map(([name, text]) => {
    const wrapped = Bun.wrapAnsi(text, widthColumns - indent).replaceAll('\n', `\n${' '.repeat(indent)}`);
    return `  ${name}`.padEnd(indent) + wrapped;
  });
  return lines.join('\n');
}
