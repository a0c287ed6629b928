import { expect, test } from 'bun:test';
import { SheetParser } from './sheet-parser.ts';
import { readXml } from './xml.ts';

async function* toChunks(texts: readonly string[]) {
  for (const text of texts) yield new TextEncoder().encode(text);
}

async function listEvents(chunks: readonly string[]): Promise<unknown[]> {
  const events: unknown[] = [];
  await readXml(toChunks(chunks), {
    open: (name, attributes) => events.push([name, attributes()]),
    close: (name) => events.push(`/${name}`),
    text: (text) => events.push(text),
  });
  return events;
}

/** The text in two chunks, cut at each position, and in chunks of one character. */
const listCuts = (xml: string): string[][] => [
  ...Array.from(xml, (_, at) => [xml.slice(0, at), xml.slice(at)]),
  [...xml],
];

test('reads every kind of markup, wherever a chunk ends', async () => {
  const xml = `<?xml version="1.0"?>\r\n<!DOCTYPE a><x:a r:id="1>'2" constructor='"&lt;'\n><!-- <b> --><c/><e t="" />
&amp;lt;&#233;&#xE9;é&own;\r\n<![CDATA[<d>&amp;]]]></x:a >\n`;
  const events = [
    ['a', { 'r:id': "1>'2", constructor: '"&lt;' }],
    ...[['c', {}], '/c', ['e', { t: '' }], '/e'],
    ...['\n&lt;ééé&own;\n', '<d>&amp;]', '/a'],
  ];
  for (const chunks of listCuts(xml)) expect(await listEvents(chunks)).toEqual(events);
});

test('the sheet parser ignores cells inside comments and CDATA, wherever a chunk ends', async () => {
  const cell = (column: string) => `<c r="${column}1"><v>${column}</v></c>`;
  const hidden = `<b/>${cell('Y')}${cell('Z')}`;
  const contents = [`<!--${hidden}-->`, `<![CDATA[${hidden}]]>`, `<?a ${hidden}?>`, '<a b="1>2"/>', ' > '];
  for (const content of contents) {
    const xml = `<row>${cell('A')}${content}${cell('B')}<c r="C1"><f>1>2</f><v>C</v></c>${cell('D')}</row>`;
    for (const chunks of listCuts(xml)) {
      const values: unknown[] = [];
      await readXml(toChunks(chunks), new SheetParser(({ value }) => values.push(value)));
      expect(values).toEqual([...'ABCD']);
    }
  }
});

test.each([
  ['', 'missing start tag'],
  ['<a><b/>', 'unexpected end'],
  ['<a/><b c="', 'unclosed tag'],
  ['<a><!-- </a>', 'unclosed comment'],
  ['<x:a></y:a>', 'mismatch'],
  ['a<a/>', 'outside of root'],
  ['<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>', 'outside of root'],
  ['<a b=1/>', 'missing attribute value quotes'],
  ['<c t="s" t="n"/>', 'already defined'],
])('rejects %j, wherever a chunk ends', async (xml, reason) => {
  for (const chunks of listCuts(xml)) await expect(listEvents(chunks)).rejects.toThrow(reason);
});
