import { hasQuotes } from '#add-on/installed.ts';
import { sayNeedsQuotes } from '../lib/not-installed.ts';
import { settings } from './settings.ts';

/** The settings that only quotes read, each with the value, if it has one, that asks nothing of them. */
const quoteSettings: readonly { readonly name: string; readonly harmless?: string }[] = [
  { name: settings.insurance.name, harmless: 'off' },
  { name: settings.frameOrigins.name, harmless: 'none' },
  { name: settings.marketBytes.name },
];

/** Returns a mistake for each setting that would have no effect, because quotes are not installed. */
export function findSettingsWithoutQuotes(env: Readonly<Record<string, string | undefined>>): string[] {
  if (hasQuotes) return [];
  return quoteSettings.flatMap(({ name, harmless }) => {
    const value = env[name]?.trim() ?? '';
    if (value === '' || value === harmless) return [];
    return `${sayNeedsQuotes(`The setting ${name}`)} To run the store alone, unset ${name}.`;
  });
}
