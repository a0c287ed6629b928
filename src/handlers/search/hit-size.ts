import type { Schemas } from './compilation.ts';

type HitOptions = Pick<Schemas['SearchRequest'], 'sort' | 'highlight' | '_source'>;

/** The longest indexed text is a name. A document has at most one: `name` or `planName`. */
const nameCharacters = 1_000;
const nameBytes = 4 * nameCharacters;
/** All other fields of a document together, which are ids, labels and numbers. */
const otherBytes = 3_000;

/** Returns the maximum size of a hit or an inner hit with these options, in bytes. */
export function measureHit({ sort = [], highlight, _source: source }: HitOptions): number {
  const sortFields = sort.flatMap((each) => (typeof each === 'string' ? [each] : Object.keys(each)));
  const sortedNames = sortFields.filter((field) => field.endsWith('.keyword')).length;
  const names = sortedNames + (source === false ? 0 : 1);
  return otherBytes + names * nameBytes + (highlight === undefined ? 0 : measureHighlight(highlight));
}

/** In Chinese, each character is a word, and gets its own pair of tags. */
function measureHighlight({
  pre_tags = ['<em>'],
  post_tags = ['</em>'],
}: Schemas['SearchHighlight']): number {
  const tagBytes = Buffer.byteLength(JSON.stringify([...pre_tags, ...post_tags].join('')));
  return nameBytes + nameCharacters * tagBytes;
}
