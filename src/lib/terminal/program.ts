import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Folder of the checkout, or of the installed npm package. */
export const root = join(import.meta.dir, '..', '..', '..');

/**
 * Whether the commands work on a production installation that the settings describe, as in docs/operate/systemd.md,
 * rather than on a local instance that they start themselves.
 */
export const isProduction = process.env['PLANBASE_INSTANCE'] === 'none';

/** Whether this is a developer's checkout, with `./dev`. */
export const isCheckout = !isProduction && existsSync(join(root, 'dev'));

/**
 * Whether this system can run an instance without Compose. Its supervisor needs `/proc`, and its engines, such as
 * Redis, come from Debian.
 */
export const hasServers = process.platform === 'linux';

const inCheckout = process.platform === 'win32' ? 'node cli/planbase' : './dev';

/** The command as the user types it, for messages. npm sets `npm_command` for programs that npx starts. */
export const program = isCheckout ? inCheckout : process.env['npm_command'] ? 'npx planbase' : 'planbase';
