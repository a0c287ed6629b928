/** Streams the XML in a workbook. Faults of the XML are plain errors, which `workbook.ts` explains. */
import { type Chunks, toUtf8 } from './decode.ts';
import { type XmlListener, XmlParser } from './xml-parser.ts';

/** Calls the listener for each element, and pauses after each chunk. */
export async function* streamXml(
  source: Chunks,
  listener: XmlListener,
): AsyncGenerator<void, void, undefined> {
  const parser = new XmlParser(listener);
  const decoder = new TextDecoder('utf-8', { fatal: true });
  for await (const chunk of toUtf8(source)) {
    parser.write(decoder.decode(chunk, { stream: true }));
    yield;
  }
  parser.end();
}

export async function readXml(source: Chunks, listener: XmlListener): Promise<void> {
  for await (const _ of streamXml(source, listener));
}

export const isTrue = (attribute: string | undefined): boolean => attribute === '1' || attribute === 'true';
