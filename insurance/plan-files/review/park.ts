/** Returns a function that gives a copy of a value back. Meanwhile it is a blob, which a browser may keep on the disk. */
export function park<Value>(value: Value): () => Promise<Value> {
  const blob = new Blob([JSON.stringify(value)]);
  return async () => JSON.parse(await blob.text());
}
