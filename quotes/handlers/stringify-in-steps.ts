/** Like `JSON.stringify`, but yields after each item of the object's lists, because megabytes at once delay other requests. */
export function* stringifyInSteps(object: object): Generator<void, string> {
  const properties: string[] = [];
  for (const [name, value] of Object.entries(object)) {
    if (value === undefined) continue;
    const text = Array.isArray(value) ? yield* stringifyList(value) : JSON.stringify(value);
    properties.push(`${JSON.stringify(name)}:${text}`);
  }
  return `{${properties.join(',')}}`;
}

function* stringifyList(list: readonly unknown[]): Generator<void, string> {
  const items: string[] = [];
  for (const item of list) {
    items.push(JSON.stringify(item));
    yield;
  }
  return `[${items.join(',')}]`;
}
