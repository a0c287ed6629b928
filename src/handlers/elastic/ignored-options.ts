/** The options that libraries add to their requests, and that change no result here. */
import type { Json } from '../../lib/json/value.ts';

/** For each option, the values that are ignored. Any other value is refused. */
export type IgnoredOptions = Readonly<Record<string, readonly Json[] | 'any'>>;

const words = {
  auto_generate_synonyms_phrase_query: [true],
  fuzzy_transpositions: [true],
  // Planbase refuses a value of the wrong type, whatever `lenient` says.
  lenient: 'any',
  // Planbase always expands to every matching word of the index.
  max_expansions: 'any',
  zero_terms_query: ['none', 'NONE'],
} as const;

const days = { time_zone: ['UTC', 'Z', '+00:00'] } as const;

// `version` can have any value, because top-level hits include `_version` either way. Inner hits never do.
const hits = {
  explain: [false],
  seq_no_primary_term: [false],
  track_scores: [false],
  version: 'any',
} as const;

export const ignored = {
  // `timeout` is ignored, because the server's configured timeout applies.
  search: { ...hits, profile: [false], timeout: 'any' },
  // `ignore_unmapped` and `unmapped_type` have no effect, because an unknown field or path is always refused.
  innerHits: { ...hits, from: [0], ignore_unmapped: 'any' },
  nested: { ignore_unmapped: 'any' },
  sort: { unmapped_type: 'any' },
  bool: { adjust_pure_negative: [true] },
  words,
  queryString: { ...words, allow_leading_wildcard: [true], analyze_wildcard: 'any' },
  fuzzy: { max_expansions: 'any' },
  range: { ...days, format: ['yyyy-MM-dd', 'date_optional_time', 'strict_date_optional_time'] },
  highlight: { no_match_size: [0], order: ['none'], type: ['unified'] },
  terms: {
    collect_mode: 'any',
    execution_hint: 'any',
    min_doc_count: [1],
    shard_min_doc_count: [0],
    // `shard_size` is ignored, and `doc_count_error_upper_bound` in the result says how exact the counts are.
    shard_size: 'any',
    show_term_doc_count_error: [false],
  },
  filters: { other_bucket: [false] },
  histogram: { keyed: [false], offset: [0] },
  dateHistogram: { ...days, format: ['yyyy-MM-dd'], keyed: [false], offset: [0] },
} as const satisfies Record<string, IgnoredOptions>;
