// This constant has its own file, so that the functions of `depth.ts` stay out of the web app's first download.

/**
 * Maximum nesting depth of lists and objects in JSON. A plan needs five levels. Parsers, validators and patches
 * recurse, and some take more than linear time in the depth.
 */
export const maxJsonDepth = 64;
