/**
 * The name of the filter aggregation inside a `children` or `parent` aggregation that keeps only the documents that the
 * caller may see. Results are read from inside that filter.
 */
export const visiblePart = 'visible';

/**
 * The name under which an aggregation is nested in a wrapper that leads to the documents with its field, such as from
 * plans to benefits. If the wrapper is a join, the aggregation is inside the wrapper's `visiblePart`.
 */
export const movedPart = 'moved';
