/**
 * `bun workshop/write-commands.ts`: writes docs/reference/commands.md from the commands' help. With `--check`, it only
 * fails if that page is stale.
 */

import { hasQuotes } from '#add-on/installed.ts';
import type { Command } from '../src/commands/command.ts';
import { groupCommands } from '../src/commands/groups.ts';
import { toHelp } from '../src/commands/help.ts';
import { loadAll } from '../src/commands/program.ts';
import { sayNeedsQuotes } from '../src/lib/not-installed.ts';
import { writeOrCheck } from './stale-files.ts';

// The list of commands and their help depend on the environment in which they are loaded.
for (const name of Object.keys(process.env)) delete process.env[name];
const { userCommands } = await import('../cli/commands/all.ts');
const { serviceCommands } = await import('../src/commands/all.ts');
const { devCommands } = await import('./commands/all.ts');

const path = 'docs/reference/commands.md';

// The page also describes the commands of quotes. The other generated files can be written without them.
if (!hasQuotes) {
  console.error(`Skipped ${path}. ${sayNeedsQuotes('Generating it')}`);
  process.exit(0);
}

const head = `# Commands
<!-- Generated from the commands' help by npm run generate. -->

\`./dev COMMAND --help\` prints a command's full help. Outside a checkout, [the command has another name](../operate/install.md#run-a-command).

In a usage line, \`[API]\` stands for \`--url URL\`, the address of another API, and \`--token TOKEN\`. By default, the token comes from the settings, your login, or the development provider.
`;

const groups = groupCommands(await loadAll({ ...serviceCommands, ...devCommands }));

const isOnlyInProduction = (name: string) => !Object.hasOwn(devCommands, name);

function describeAvailability(name: string): string {
  if (isOnlyInProduction(name)) return ' (only in production)';
  return Object.hasOwn(userCommands, name) ? '' : ' (only in a checkout)';
}

const processes = '../operate/processes.md';

/** The list leads to these pages instead of to a section that would repeat them. */
const guides: Readonly<Record<string, string>> = {
  api: processes,
  relay: processes,
  'search-consumer': processes,
  'history-consumer': processes,
  test: '../develop/testing.md',
  load: '../develop/testing.md#load',
  chaos: '../develop/testing.md#chaos',
  bench: '../develop/performance.md',
  pact: '../store/pacts.md',
  watch: '../../CONTRIBUTING.md#work-on-the-service',
  page: '../../CONTRIBUTING.md#work-on-the-web-app',
  model: '../../workshop/model/README.md',
};

const lists = groups.map(({ title, commands }) => {
  const rows = commands.map(
    ({ name, summary }) =>
      `| [\`${name}\`](${guides[name] ?? `#${name}`}) | ${summary}${describeAvailability(name)} |\n`,
  );
  return `| ${title} | Use it to |\n|---|---|\n${rows.join('')}`;
});

const contents = new Map(
  groups.flatMap(({ commands }) => commands).map(({ name, content }) => [name, content]),
);

/** A section refers to these commands for the options that it shares with them. */
const relatives: Readonly<Record<string, string>> = {
  publish: 'import',
  update: 'fetch',
  renewals: 'census',
};

/** Returns a command's help without what the page says elsewhere. */
function toSection(command: Command): string {
  const { name, content } = command;
  const typed = isOnlyInProduction(name) ? 'planbase' : './dev';
  const { options = {}, operands = [] } = content;
  const isSameIn = (other: string) => (option: string) =>
    Bun.deepEquals(options[option], contents.get(other)?.options?.[option]);

  const api = ['url', 'token'].every(isSameIn('import')) ? ['url', 'token'] : [];
  const rest = Object.entries(options).filter(([option]) => !api.includes(option));
  const relative = relatives[name] ?? '';
  const shared = rest.map(([option]) => option).filter(isSameIn(relative));
  const own = Object.fromEntries(rest.filter(([option]) => !shared.includes(option)));

  const parts = [...operands.map(([operand]) => operand), ...(rest.length > 0 ? ['[options]'] : [])];
  const start = content.usage ?? parts.join(' ');
  const usage = `${start}${api.length > 0 ? ' [API]' : ''}`;
  // Without a value, an example shows no more than the list of options.
  const examples = content.examples.filter((example) => / [^-]/.test(example));

  const help = toHelp(typed, { ...command, content: { ...content, usage, options: own, examples } })
    .replace(/\n {2}--help .*/, '')
    .replaceAll(/\n\n(Options|Examples):(?!\n {2})/g, '');
  const names = shared.map((option) => `\`--${option}\``).join(', ');
  const reference = names && `Options shared with [\`${relative}\`](#${relative}): ${names}.\n`;
  return `## ${name}\n\`\`\`text\n${help}\n\`\`\`\n${reference}`;
}

const sections = groups.flatMap(({ commands }) =>
  commands.filter(({ name }) => !(name in guides)).map(toSection),
);

await writeOrCheck(path, [head, ...lists, ...sections].join('\n'));
