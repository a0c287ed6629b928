type Sort = string | object | readonly (string | object)[];

interface Tags {
  readonly pre_tags?: readonly string[];
  readonly post_tags?: readonly string[];
}

/** The options that determine a hit's size. This type fits both a client's request and the compiled search. */
interface HitOptions {
  readonly sort?: Sort | undefined;
  readonly highlight?: Tags;
  readonly _source?: unknown;
}

/** The longest indexed text is a name. A document has at most one: `name` or `planName`. */
const nameCharacters = 1_000;
const nameBytes = 4 * nameCharacters;
/** All other fields of a document together, which are ids, labels and numbers. */
const otherBytes = 3_000;
const sortValueBytes = 300;

/** Returns the maximum size of a hit or an inner hit with these options, in bytes. */
export function measureHit({ sort = [], highlight, _source: source }: HitOptions): number {
  const names = listNameFields(sort).length + (source === false ? 0 : 1);
  return otherBytes + names * nameBytes + (highlight === undefined ? 0 : measureHighlight(highlight));
}

/** Returns the maximum size of a skipped hit, of which Elasticsearch keeps only the sort values. */
export function measureSort(sort: Sort = []): number {
  // A document has only one of the names, but keeps it again each time that the sort repeats that field.
  const byField = Map.groupBy(listNameFields(sort), (field) => field);
  const names = Math.max(0, ...byField.values().map(({ length }) => length));
  return [sort].flat().length * sortValueBytes + names * nameBytes;
}

function listNameFields(sort: Sort): string[] {
  const fields = [sort].flat().flatMap((each) => (typeof each === 'string' ? [each] : Object.keys(each)));
  return fields.filter((field) => field.endsWith('.keyword'));
}

/**
 * Returns the maximum size of a highlighted name. At worst, as in Chinese, each character gets its own pair of tags.
 */
function measureHighlight({ pre_tags = ['<em>'], post_tags = ['</em>'] }: Tags): number {
  const tagBytes = Buffer.byteLength(JSON.stringify([...pre_tags, ...post_tags].join('')));
  return nameBytes + nameCharacters * tagBytes;
}
