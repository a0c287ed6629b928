/** Counts the documents in bulk requests to the search index, to show how much work is repeated. */
export class SentDocuments {
  /** The number of documents that were sent. */
  sent = 0;
  readonly #actions = new Set<string>();

  /** The number of documents that differ in their index, ID, or version. */
  get needed(): number {
    return this.#actions.size;
  }

  /** Documents sent for each one needed. */
  get ratio(): number {
    return this.sent / this.needed;
  }

  /** Counts a line of a request if it is the action of a document. The history uses another action, `create`. */
  readLine(line: string): void {
    if (!line.startsWith('{"index":{"_index":')) return;
    this.sent += 1;
    this.#actions.add(line);
  }
}
