/** Social Security numbers and the like are replaced as a file is read, so that no later step can show or keep them. */
import { squash } from '../../../files/sheets/header.ts';
import { toHeaderWords } from './vocabulary/phrases.ts';
import { secrets } from './vocabulary/topics.ts';

/** `123-45-6789`, also with other dashes, spaces, dots or slashes. */
const separated = /(?<!\d)\d{3} ?[\p{Pd} ./] ?\d\d ?[\p{Pd} ./] ?\d{4}(?!\d)/gu;
/** `123456789` may also be an ID or a ZIP+4. The digits of a plan's ID follow a number and a state. */
const bare = /(?<!\d|\d[a-z]{2})\d{9}(?!\d)/gi;
const mask = '***-**-****';
const standIn = 'hidden_number_';

/** Masks all that may be such a number, in a text that is only shown, such as a note. */
export const maskSecrets = (text: string): string => text.replaceAll(separated, mask).replaceAll(bare, mask);

export const isStandIn = (text: string): boolean => text.startsWith(standIn);

/** Whether a text may be such a number without its hyphens, or its leading zero. */
export const mayBeSecret = (text: string): boolean => /^\d{8,9}$/.test(text);

/** `Social Security income` is an amount. */
export const namesSecret = (text: string): boolean =>
  secrets.isIn(toHeaderWords(text)) && !text.toLowerCase().includes('income');

/** Returns what is kept of a cell. A number that was in a secret column is hidden in all later cells, too. */
export type Hide = (text: string, isInSecretColumn: boolean) => string;

/** Equal numbers get equal stand-ins, which still link the rows of a family. */
export function createHider(): Hide {
  const standIns = new Map<string, string>();
  // A spreadsheet may have made a number of it in some rows.
  const toKey = (text: string) =>
    squash(Number.isNaN(Number(text)) ? text : `${Number(text)}`).padStart(9, '0');
  const replace = (text: string) => {
    if (!/[1-9]/.test(text)) return '';
    const name = standIns.get(toKey(text)) ?? standIn + String(standIns.size).padStart(7, '0');
    standIns.set(toKey(text), name);
    return name;
  };
  return (text, isInSecretColumn) => {
    if (isInSecretColumn || (mayBeSecret(text) && standIns.has(toKey(text)))) return replace(text);
    const [number] = text.match(separated) ?? [];
    if (number === undefined) return text.search(bare) >= 0 && namesSecret(text) ? maskSecrets(text) : text;
    // An insurer's ID may be the subscriber's number with an ending for each person.
    const rest = text.replace(number, '');
    return rest.length <= 4 ? replace(number) + rest : maskSecrets(text);
  };
}
