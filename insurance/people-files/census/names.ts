/** Splits a person's name, written as `Ada M. Alder` or `ALDER, Ada M.` */

export interface NameParts {
  /** As written. */
  readonly first: string;
  /** In lowercase. */
  readonly last: string;
  /** In lowercase, sorted, and without initials, so that both forms of a name have the same words. */
  readonly words: readonly string[];
}

const suffix = /,? (?:jr|sr|ii|iii|iv)\b\.?/i;

export function splitName(name: string): NameParts {
  const [before = [], after = before] = name
    .replace(suffix, '')
    .split(',')
    .map((part) => part.trim().split(/\s+/));
  const all = name.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];
  const withoutInitials = all.filter((word) => !/^\p{L}$/u.test(word));
  return {
    first: after[0] ?? '',
    last: before.at(-1)?.toLowerCase() ?? '',
    words: (withoutInitials.length > 1 ? withoutInitials : all).sort(),
  };
}
