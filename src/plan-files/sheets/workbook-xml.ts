import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';

/** A million rows with twenty columns. */
const maxBytes = 2 ** 30;

/**
 * Prepares an xlsx file for `read` of `@e965/xlsx`, which trusts the sizes that a file states, and may never end on
 * damaged content: only its XML is left, uncompressed.
 */
export function unpackXml(bytes: Uint8Array): Uint8Array {
  let total = 0;
  const files = unzipSync(bytes, {
    filter({ name, originalSize }) {
      if (!/\.(xml|rels)$/i.test(name)) return false;
      total += originalSize;
      if (total > maxBytes) throw new Error('its sheets are too large');
      return true;
    },
  });
  if (files['[Content_Types].xml'] === undefined) throw new Error('it has another format');
  for (const [name, xml] of Object.entries(files)) files[name] = adapt(xml);
  return zipSync(files, { level: 0 });
}

/**
 * Changes what `read` does not expect. It keeps an object for each formatted cell without a value, of which there may be
 * millions; drops a carriage return before a line break; knows no references to characters above 65535; and decodes the
 * text that a formula returns twice.
 */
function adapt(xml: Uint8Array): Uint8Array<ArrayBuffer> {
  // As Latin-1, because each byte then is a character.
  const text = strFromU8(xml, true)
    .replace(/<c r="[^"<>]*"[^<>]*\/>/g, '')
    .replace(/_x000D_(?=\n|_x000A_|&#10;|&#xA;)/gi, '$&$&')
    .replace(/&#(?:x([\da-f]+)|(\d+));/gi, (reference, hex, decimal) => {
      const code = hex === undefined ? Number(decimal) : Number.parseInt(hex, 16);
      return code < 128 ? reference : strFromU8(strToU8(String.fromCodePoint(code)), true);
    })
    .replace(
      /( t="str"[^<>]*>(?:<f[^<>]*\/>|<f[^<>]*>[^<]*<\/f>)?<v[^<>]*>)([^<]*)/g,
      (_, before, result) => before + result.replaceAll('&', '&amp;'),
    );
  return strToU8(text, true);
}
