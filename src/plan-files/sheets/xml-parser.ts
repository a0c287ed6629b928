/**
 * Splits XML into tags and texts, and checks that they are well formed. It reads no document type, so it expands no
 * entities other than the five of XML itself. Unlike a library's parser, it lets a listener read ahead.
 */

/** Values are as written: `decodeXml` resolves their references. */
export type Attributes = Readonly<Record<string, string | undefined>>;

/** Element names come without their prefix, which some programs add and Excel omits. */
export interface XmlListener {
  open(name: string, attributes: Attributes): void;
  close?(name: string): void;
  text?(text: string): void;
  /** May read whole elements from `start` by itself, which are then not reported. Returns the position after them. */
  readAhead?(xml: string, start: number): number;
}

/** A tag or text is held until it ends. A cell has at most 32,767 characters. */
const maxTokenLength = 2 ** 20;
const maxDepth = 100;

const [doubleQuote, singleQuote, slash, less, equals, greater] = [34, 39, 47, 60, 61, 62];
/** Stands for the end of something that continues in the next chunk. */
const unfinished = -1;

/** Markup that is no tag, by its first match. */
const sections = [
  ['<![CDATA[', ']]>'],
  ['<!--', '-->'],
  ['<?', '?>'],
  ['<!', '>'],
] as const;

export class XmlParser {
  readonly #listener: XmlListener;
  readonly #open: string[] = [];
  #rest = '';
  #hasRoot = false;

  constructor(listener: XmlListener) {
    this.#listener = listener;
  }

  write(chunk: string): void {
    const xml = this.#rest + chunk;
    let at = 0;
    while (at < xml.length) {
      const end = codeAt(xml, at) === less ? this.#readMarkup(xml, at) : this.#readText(xml, at);
      if (end === unfinished) break;
      at = end;
    }
    this.#rest = xml.slice(at);
    if (this.#rest.length > maxTokenLength) throw new Error('its XML has a text of more than 1 MiB');
  }

  end(): void {
    if (!this.#hasRoot || this.#open.length > 0 || this.#rest.trim() !== '')
      throw new Error('its XML is incomplete');
  }

  // Each of these methods returns the position after what it has read.

  #readText(xml: string, start: number): number {
    const end = xml.indexOf('<', start);
    if (end === unfinished) return end;
    const text = xml.slice(start, end);
    if (this.#open.length > 0) this.#listener.text?.(decodeXml(text));
    else if (text.trim() !== '') throw new Error('its XML has text outside of its elements');
    return end;
  }

  #readMarkup(xml: string, start: number): number {
    const first = codeAt(xml, start + 1);
    if (first === slash) return this.#readEndTag(xml, start);
    if (isInName(first)) {
      const end = this.#listener.readAhead?.(xml, start) ?? start;
      return end > start ? end : this.#readStartTag(xml, start);
    }
    const [opening, closing] = sections.find(([opening]) => xml.startsWith(opening, start)) ?? [];
    if (opening === undefined) return giveUp(xml, start + 1);
    const end = xml.indexOf(closing, start + opening.length);
    if (end === unfinished) return end;
    if (closing === ']]>') this.#listener.text?.(xml.slice(start + opening.length, end));
    return end + closing.length;
  }

  #readStartTag(xml: string, start: number): number {
    let end = skipName(xml, start + 1);
    const name = xml.slice(start + 1, end);
    const attributes: Record<string, string> = {};
    let at = skipSpace(xml, end);
    while (at > end && isInName(codeAt(xml, at))) {
      end = skipName(xml, at);
      const key = xml.slice(at, end);
      at = skipSpace(xml, end);
      if (codeAt(xml, at) !== equals) return giveUp(xml, at);
      at = skipSpace(xml, at + 1);
      const quote = codeAt(xml, at);
      if (quote !== doubleQuote && quote !== singleQuote) return giveUp(xml, at);
      end = at + 1;
      while (end < xml.length && xml.charCodeAt(end) !== quote) end++;
      if (typeof attributes[key] === 'string') throw new Error('a tag in its XML repeats an attribute');
      attributes[key] = xml.slice(at + 1, end);
      at = skipSpace(xml, ++end);
    }
    const isEmpty = codeAt(xml, at) === slash;
    if (isEmpty) at++;
    if (codeAt(xml, at) !== greater) return giveUp(xml, at);

    if (this.#open.length === maxDepth) throw new Error('its XML is nested too deeply');
    this.#hasRoot = true;
    this.#listener.open(withoutPrefix(name), attributes);
    if (isEmpty) this.#listener.close?.(withoutPrefix(name));
    else this.#open.push(name);
    return at + 1;
  }

  #readEndTag(xml: string, start: number): number {
    const end = skipName(xml, start + 2);
    const at = skipSpace(xml, end);
    if (codeAt(xml, at) !== greater) return giveUp(xml, at);
    const name = xml.slice(start + 2, end);
    if (name !== this.#open.pop()) throw new Error('the tags in its XML do not match');
    this.#listener.close?.(withoutPrefix(name));
    return at + 1;
  }
}

/** For a tag that does not continue as it must: either the chunk ends here, or the tag is wrong. */
function giveUp(xml: string, at: number): number {
  if (at < xml.length) throw new Error('a tag in its XML is unreadable');
  return unfinished;
}

/** Reading past the end even once would make the engine compile slower code. */
const codeAt = (xml: string, at: number): number => (at < xml.length ? xml.charCodeAt(at) : unfinished);

/** Letters, digits, and `_:.-`. */
const isInName = (code: number): boolean =>
  (code >= 97 && code <= 122) ||
  (code >= 65 && code <= 90) ||
  (code >= 45 && code <= 58 && code !== slash) ||
  code === 95 ||
  code > 127;

function skipName(xml: string, start: number): number {
  let at = start;
  while (isInName(codeAt(xml, at))) at++;
  return at;
}

function skipSpace(xml: string, start: number): number {
  let at = start;
  while (at < xml.length && xml.charCodeAt(at) <= 32) at++;
  return at;
}

const withoutPrefix = (name: string): string => name.slice(name.indexOf(':') + 1);

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };

/** Resolves references and line ends as XML 1.0 does, in sections 4.1 and 2.11. */
export function decodeXml(text: string): string {
  if (!/[&\r]/.test(text)) return text;
  return text
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(
      /&(?:(amp|lt|gt|quot|apos)|#(\d+|x[\da-fA-F]+));/g,
      (_, name: string, code: string) => entities[name] ?? String.fromCodePoint(Number(`0${code}`)),
    );
}
