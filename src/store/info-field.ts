/** Returns the value of a field in Redis's answer to `INFO`; undefined if it has none. */
export function readInfoField(info: string, name: string): string | undefined {
  const line = info.split('\n').find((each) => each.startsWith(`${name}:`));
  return line?.slice(name.length + 1).trim();
}
