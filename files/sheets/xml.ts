/** Streams the XML in a workbook. Faults of the XML are plain errors, which `workbook.ts` explains. */
/// <reference path="./saxen.d.ts" />
import { Parser } from 'saxen';
import { type Chunks, toUtf8 } from '../text/decode.ts';

/** Raw attribute values. `decodeXml` resolves their entity and character references. */
export type Attributes = Readonly<Record<string, string | undefined>>;

/** Element names come without their prefix, which some programs add and Excel omits. */
export interface XmlListener {
  open(name: string, attributes: () => Attributes): void;
  close?(name: string): void;
  text?(text: string): void;
}

/** The parser holds a tag or text until it ends. A cell has at most 32,767 characters. */
const maxTokenLength = 2 ** 20;
const maxDepth = 100;

const withoutPrefix = (name: string): string => name.slice(name.indexOf(':') + 1);

/** Calls the listener for each element, and pauses after each chunk. */
export async function* streamXml(
  source: Chunks,
  listener: XmlListener,
): AsyncGenerator<void, void, undefined> {
  let depth = 0;
  let sinceTag = 0;
  const fail = (error: Error) => {
    throw error;
  };
  const parser = new Parser().on('error', fail).on('warn', fail);
  parser.on('openTag', (name, attributes) => {
    if (++depth > maxDepth) throw new Error('its XML is nested too deeply');
    sinceTag = 0;
    listener.open(withoutPrefix(name), attributes);
  });
  parser.on('closeTag', (name) => {
    depth--;
    listener.close?.(withoutPrefix(name));
  });
  parser.on('text', (text) => listener.text?.(decodeXml(text)));
  parser.on('cdata', (text) => listener.text?.(text));

  let rest = '';
  const decoder = new TextDecoder('utf-8', { fatal: true });
  for await (const chunk of toUtf8(source)) {
    sinceTag += chunk.length;
    const xml = rest + decoder.decode(chunk, { stream: true });
    // The last tag waits for the next chunk: in half an attribute value, saxen takes a `>` for the end of the tag.
    const end = Math.max(0, xml.lastIndexOf('<'));
    parser.write(xml.slice(0, end));
    rest = xml.slice(end);
    if (sinceTag > maxTokenLength) throw new Error('its XML has a text of more than 1 MiB');
    yield;
  }
  parser.write(rest).end();
}

export async function readXml(source: Chunks, listener: XmlListener): Promise<void> {
  for await (const _ of streamXml(source, listener));
}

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

export const isTrue = (attribute: string | undefined): boolean => attribute === '1' || attribute === 'true';
