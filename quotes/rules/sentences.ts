export type Sentence = string | false | undefined;

/** Joins the sentences that apply, each once. */
export const join = (...sentences: Sentence[]): string => [...new Set(sentences)].filter(Boolean).join(' ');
