import type { Setting } from './setting.ts';
import { sections, settings } from './settings.ts';

/** The settings that an installation usually has: those in `compose/` and docs/operate/systemd.md. */
const usual = [
  settings.redisUrl,
  settings.redisSentinels,
  settings.rabbitmqUrl,
  settings.elasticsearchUrls,
  settings.elasticsearchApiKey,
  settings.authIssuer,
  settings.authIssuers,
  settings.authHttpIssuer,
  settings.authAudience,
  settings.authOrgClaim,
  settings.authDocsClientId,
  settings.authRequestParameters,
  settings.apiPort,
  settings.healthPort,
  settings.outdatedIndex,
  settings.otlpEndpoint,
  settings.traceRatio,
] as readonly Setting<unknown>[];

const head = `# Settings
<!-- Generated from src/config by npm run generate. -->

Settings are environment variables, read once at startup. An empty variable counts as unset. To read a value from a file, such as a container secret, append \`_FILE\` to its name: \`REDIS_URL_FILE=/run/secrets/redis_url\`. See also [Request limits](limits.md).

If any setting is invalid, the process lists every error and exits with code 1 (2 for commands). It also logs a warning for risky values and for variables that look like misspelled settings. Numeric ranges are whole numbers.

## Common settings
`;

/** Only commands read these variables, and no server process does, so they are not among `settings`. */
const commandSettings = `
## Settings of the commands
Only the [commands](commands.md) read these variables. \`_FILE\` works only for the client's ID and secret.

| Variable | Default | Description |
|---|---|---|
| \`AUTH_CLIENT_ID\` | not set | OAuth client with which commands [get their tokens](../operate/sign-in.md#sign-in-a-program) from \`AUTH_ISSUER\` |
| \`AUTH_CLIENT_SECRET\` | not set | That client's secret |
| \`AUTH_TOKEN_COMMAND\` | not set | Shell command that prints a token on its last line. It takes precedence over the client, except in the \`token\` command |
| \`PLANBASE_INSTANCE\` | dev | Installation that commands work on: \`dev\` for that of \`./dev up\`, \`test\` for that of the tests, or \`none\` for a production installation that the settings above describe |
| \`API_URL\` | from \`API_HOST\` and \`API_PORT\` | The API's address, if \`PLANBASE_INSTANCE\` is \`none\`. Otherwise, use \`--url\` |
| \`PLANBASE_PORT_BASE\` | 17480 | First of the ports that \`./dev up\` uses, from 1024 to 65300 |
| \`PLANBASE_FINDINGS\` | not set | With \`print\`, an import prints up to 5,000 entries of each report instead of the first few. Use it in a container whose files you can't read afterward |
`;

/** Returns the documentation page of all settings, in Markdown. */
export function renderSettings(): string {
  const others = Object.entries(sections).map(([title, section]) => {
    const rest = Object.values(section).filter((each) => !usual.includes(each));
    return `\n### ${title}\n${renderTable(rest)}`;
  });
  return `${head}${renderTable(usual)}\n## Advanced settings\n${others.join('').trimStart()}${commandSettings}`;
}

function renderTable(rows: readonly Setting<unknown>[]): string {
  return `| Variable | Default | Allowed values | Description |\n|---|---|---|---|\n${rows.map(renderRow).join('\n')}\n`;
}

function renderRow({ name, field, fallback, isRequired, description }: Setting<unknown>): string {
  const byDefault = fallback === undefined ? (isRequired ? 'required' : 'not set') : groupDigits(fallback);
  const allowed = field.allowed.replace(/^a whole number from /, '').replaceAll(/\d+/g, groupDigits);
  return `| \`${name}\` | ${byDefault} | ${allowed} | ${description} |`;
}

/** Formats a large number in groups of three digits. */
function groupDigits(text: string): string {
  return /^\d{5,}$/.test(text) ? Number(text).toLocaleString('en-US') : text;
}
