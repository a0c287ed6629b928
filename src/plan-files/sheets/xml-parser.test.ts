import { expect, test } from 'bun:test';
import { XmlParser } from './xml-parser.ts';

function parse(...chunks: string[]): unknown[] {
  const events: unknown[] = [];
  const parser = new XmlParser({
    open: (name, attributes) => events.push([name, attributes]),
    close: (name) => events.push(`/${name}`),
    text: (text) => events.push(text),
  });
  for (const chunk of chunks) parser.write(chunk);
  parser.end();
  return events;
}

/** The text in two chunks, cut at each position, and in chunks of one character. */
const listCuts = (xml: string): string[][] => [
  ...Array.from(xml, (_, at) => [xml.slice(0, at), xml.slice(at)]),
  [...xml],
];

test('reads every kind of markup, wherever a chunk ends', () => {
  const xml = `<?xml version="1.0"?>\r\n<!DOCTYPE a><x:a r:id="1>'2" constructor = '"&lt;'\n><!-- <b> --><c/><é t="" />
&amp;lt;&#233;&#xE9;&own;\r\n<![CDATA[<d>&amp;]]]></x:a >\n`;
  const events = [
    ['a', { 'r:id': "1>'2", constructor: '"&lt;' }],
    ...[['c', {}], '/c', ['é', { t: '' }], '/é'],
    ...['\n&lt;éé&own;\n', '<d>&amp;]', '/a'],
  ];
  for (const chunks of listCuts(xml)) expect(parse(...chunks)).toEqual(events);
});

test.each([
  ['', 'incomplete'],
  ['<a><b/>', 'incomplete'],
  ['<a/><b c="', 'incomplete'],
  ['<a><!-- </a>', 'incomplete'],
  ['<a></ab>', 'do not match'],
  ['<x:a></y:a>', 'do not match'],
  ['<a/></a>', 'do not match'],
  ['a<a/>', 'text outside'],
  ['<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>', 'text outside'],
  ['<a>1 < 2</a>', 'unreadable'],
  ['<a b/>', 'unreadable'],
  ['<a b=1/>', 'unreadable'],
  ['<a b="1"c="2"/>', 'unreadable'],
  ['<a></a b>', 'unreadable'],
  ['<c t="s" t="n"/>', 'repeats an attribute'],
])('rejects %j, wherever a chunk ends', (xml, reason) => {
  for (const chunks of listCuts(xml)) expect(() => parse(...chunks)).toThrow(reason);
});
