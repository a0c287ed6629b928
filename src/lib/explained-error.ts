/** A failure whose message explains the cause and the remedy to the person who caused it. */
export class ExplainedError extends Error {}
