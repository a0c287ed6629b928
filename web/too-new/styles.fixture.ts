import data from '@mdn/browser-compat-data' with { type: 'json' };
import type { Identifier } from '@mdn/browser-compat-data';
import { parse, walk } from 'css-tree';
import { isAddedLater, isSupported, listMembers } from './support.fixture.ts';

const { properties, selectors, types, 'at-rules': atRules } = data.css;

/** A function is listed as a type, or under the type of its result. */
const functions = { ...Object.fromEntries(Object.values(types).flatMap(listMembers)), ...types };

/** Returns the name of what a node uses, and MDN's entry for it. */
function findFeature(node, { declaration, rule }): [string, Identifier | undefined] | [] {
  switch (node.type) {
    case 'Atrule':
      if (rule) return ['nesting', selectors.nesting];
      // A browser without `@page` uses the printer's margins, and `@supports` cannot ask for it.
      return node.name === 'page' ? [] : [`@${node.name}`, atRules[node.name]];
    case 'Rule':
      return rule ? ['nesting', selectors.nesting] : [];
    case 'Feature':
      return [`(${node.name})`, atRules.media[node.name]];
    case 'PseudoClassSelector':
    case 'PseudoElementSelector':
      // One with a prefix is for a part that only its engine draws.
      return node.name.startsWith('-') ? [] : [`:${node.name}`, selectors[node.name]];
    case 'Declaration':
      return node.property === 'text-decoration' && node.value.children.size > 1
        ? ['text-decoration as a shorthand', properties[node.property].includes_thickness]
        : [node.property, properties[node.property]];
    case 'Identifier':
      return [`${declaration?.property}: ${node.name}`, properties[declaration?.property]?.[node.name]];
    case 'Function':
      return [`${node.name}()`, functions[node.name]];
    case 'Dimension':
      return [node.unit, types.length[node.unit]];
    default:
      return [];
  }
}

function isLacking(node, feature: Identifier, { declaration, block }): boolean {
  const hasPrefix = block?.children.some(
    ({ property }) => property === `-webkit-${declaration?.property ?? node.property}`,
  );
  // A keyword may mean nothing to a browser of any age, as `cursor: help` on a phone.
  if (node.type === 'Identifier') return !hasPrefix && isAddedLater(feature);
  return !isSupported(feature, hasPrefix ? '-webkit-' : undefined);
}

/** Lists what some browser lacks, unless an `@supports` around it asks for it. Throws on what it cannot read. */
export function listTooNewInStyles(styles: string): string[] {
  const found = new Set<string>();
  /** What each enclosing at-rule asks for. */
  const asked: string[][] = [];
  const onParseError = (error: Error) => {
    throw error;
  };
  walk(parse(styles, { parseCustomProperty: true, onParseError }), {
    enter(node) {
      if (node.type === 'Atrule') asked.push([]);
      const [name, feature] = findFeature(node, this);
      if (feature?.__compat === undefined) return;
      if (this.atrulePrelude && this.atrule.name === 'supports') asked.at(-1).push(name);
      if (isLacking(node, feature, this) && !asked.flat().includes(name)) found.add(name);
    },
    leave(node) {
      if (node.type === 'Atrule') asked.pop();
    },
  });
  return [...found].sort();
}
