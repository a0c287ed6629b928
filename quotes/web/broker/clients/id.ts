/** The 32-bit FNV-1a hash. */
function hash(text: string, start: number): number {
  let value = start;
  for (let at = 0; at < text.length; at++) value = Math.imul(value ^ text.charCodeAt(at), 0x01_00_01_93);
  return value >>> 0;
}

/**
 * Returns the ID of something that was created from these facts. It isn't random, because a change that could not be stored
 * is applied again and again, and must create the same IDs each time.
 */
export function toId(...facts: readonly unknown[]): string {
  const text = JSON.stringify(facts);
  const first = hash(text, 0x81_1c_9d_c5);
  return [first, hash(text, first)].map((part) => part.toString(36).padStart(7, '0')).join('');
}
