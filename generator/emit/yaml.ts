import { isObject, type JsonValue } from '../json.ts';

/** Words that YAML 1.1 or 1.2 would not read as text. */
const reserved = /^(?:null|true|false|y|n|yes|no|on|off)$/i;

/**
 * Writes `key: value` as YAML, to continue a line that is indented by `indent`. Each property of a schema and each
 * schema in a list gets a line of its own.
 */
export function writeEntry(key: string, value: JsonValue, indent: string): string {
  const inner = `${indent}  `;
  const start = `${writeFlow(key)}:`;
  if (Array.isArray(value) && value.some(isObject))
    return start + value.map((item) => `\n${inner}- ${writeFlow(item)}`).join('');
  const entries = isObject(value) ? Object.entries(value) : [];
  if (entries.length === 0 || (key !== 'properties' && !hasProperties(value)))
    return `${start} ${writeFlow(value)}`;
  return start + entries.map(([name, each = null]) => `\n${inner}${writeEntry(name, each, inner)}`).join('');
}

function hasProperties(value: JsonValue | undefined): boolean {
  return isObject(value) && (value.properties !== undefined || Object.values(value).some(hasProperties));
}

function writeFlow(value: JsonValue): string {
  if (Array.isArray(value)) return `[${value.map(writeFlow).join(', ')}]`;
  if (isObject(value)) {
    const entries = Object.entries(value).map(
      ([key, each = null]) => `${writeFlow(key)}: ${writeFlow(each)}`,
    );
    return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
  }
  if (typeof value !== 'string') return String(value);
  if (/^[A-Za-z_$][\w.-]*$/.test(value) && !reserved.test(value)) return value;
  return /^[ -&(-~]*$/.test(value) ? `'${value}'` : JSON.stringify(value);
}
