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

/** Returns the documentation page of all settings, in Markdown. */
export function renderSettings(): string {
  const others = Object.entries(sections).map(([title, section]) => {
    const rest = Object.values(section).filter((each) => !usual.includes(each));
    return `\n### ${title}\n${renderTable(rest)}`;
  });
  return `${head}${renderTable(usual)}\n## Advanced settings\n${others.join('').trimStart()}`;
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
