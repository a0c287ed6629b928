/** Serializes a value into a blob, which a browser may move to disk. Returns a function that reads a copy back. */
export function park<Value>(value: Value): () => Promise<Value> {
  const blob = new Blob([JSON.stringify(value)]);
  return async () => JSON.parse(await blob.text());
}
