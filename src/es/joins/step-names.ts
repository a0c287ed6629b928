/**
 * The name of the aggregation within `children` and `parent` that has only visible documents. Results are read from
 * there.
 */
export const visiblePart = 'visible';

/** The name of an aggregation within a step toward its path, or if that is a join, within its `visiblePart`. */
export const movedPart = 'moved';
