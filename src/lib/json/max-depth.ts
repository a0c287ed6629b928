// Apart from depth.ts, whose functions would otherwise be part of a shopper's first download.

/**
 * Maximum nesting depth of lists and objects in JSON. A plan needs five levels. Parsers, validators and patches
 * recurse, and some take more than linear time in the depth.
 */
export const maxJsonDepth = 64;
