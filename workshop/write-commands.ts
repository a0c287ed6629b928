/**
 * `bun workshop/write-commands.ts`: writes docs/reference/commands.md from the commands' help. With `--check`, it only
 * fails if that page is stale.
 */
import type { Command } from '../src/commands/command.ts';
import { toHelp } from '../src/commands/help.ts';
import { loadAll } from '../src/commands/program.ts';

// The list of commands and their help depend on the environment in which they are loaded.
for (const name of Object.keys(process.env)) delete process.env[name];
const { userCommands } = await import('../cli/commands/all.ts');
const { serviceCommands } = await import('../src/commands/all.ts');
const { devCommands } = await import('./commands/all.ts');

const path = 'docs/reference/commands.md';

const head = `# Commands
<!-- Generated from the commands' help by npm run generate. -->

\`./dev COMMAND --help\` prints the same text. Outside a checkout, [the command has another name](../operate/install.md#run-a-command).
`;

const isOwn = ({ name }: Command) => !Object.hasOwn(userCommands, name);

const groups = [
  { title: 'For everyone', typed: './dev', commands: await loadAll(userCommands) },
  {
    title: 'Only in production',
    typed: 'planbase',
    commands: (await loadAll(serviceCommands)).filter(isOwn),
  },
  { title: 'Only in a checkout', typed: './dev', commands: (await loadAll(devCommands)).filter(isOwn) },
];

const lists = groups.map(({ title, commands }) => {
  const rows = commands.map(({ name, summary }) => `| [\`${name}\`](#${name}) | ${summary} |\n`);
  return `| ${title} | Use it to |\n|---|---|\n${rows.join('')}`;
});

const sections = groups.flatMap(({ typed, commands }) =>
  commands.map((command) => `## ${command.name}\n\`\`\`text\n${toHelp(typed, command)}\n\`\`\`\n`),
);

const page = [head, ...lists, ...sections].join('\n');
const file = Bun.file(new URL(`../${path}`, import.meta.url));

if (!process.argv.includes('--check')) await Bun.write(file, page);
else if ((await file.text()) !== page) {
  console.error(`${path}: not what its sources give; run npm run generate`);
  process.exit(1);
}
