import data from '@mdn/browser-compat-data' with { type: 'json' };
import { type AnyNode, parse } from 'acorn';
import { isSupported, listMembers } from './support.fixture.ts';

/** Globals as `Name`, and their members as both `Name.member` and `.member`. */
const [supported, unsupported] = [new Set<string>(), new Set<string>()];
for (const [name, feature] of Object.entries({ ...data.api, ...data.javascript.builtins })) {
  (isSupported(feature) ? supported : unsupported).add(name);
  // Code that uses a member of a missing global has to name that global. Iterators are the exception.
  if (!isSupported(feature) && name !== 'Iterator') continue;
  for (const [key, member] of listMembers(feature)) {
    const property = key.replace(/_static$/, '');
    const names = isSupported(member) ? supported : unsupported;
    names.add(`${name}.${property}`).add(`.${property}`);
    if (['Document', 'Navigator', 'Window'].includes(name)) names.add(`${name.toLowerCase()}.${property}`);
    if (name === 'Window') names.add(property);
  }
}

/** Calls `visit` with each node and its ancestors, the nearest last. */
function walk(
  node: AnyNode,
  visit: (node: AnyNode, ancestors: AnyNode[]) => void,
  ancestors: AnyNode[] = [],
) {
  visit(node, ancestors);
  ancestors.push(node);
  for (const child of Object.values(node).flat()) if (child?.type) walk(child, visit, ancestors);
  ancestors.pop();
}

/** Returns what a node uses, in the forms of `supported`. */
function listNames(node, parent): string[] {
  if (node.type === 'Identifier') return [parent.key, parent.property].includes(node) ? [] : [node.name];
  if (node.type !== 'MemberExpression' || node.computed) return [];
  const member = `.${node.property.name}`;
  if (parent.callee !== node) return [node.object.name + member];
  return parent.optional ? [] : [node.object.name + member, member];
}

/** Returns the part of a node that decides whether the rest runs. */
const findCondition = (node) => (node.type === 'LogicalExpression' ? node.left : node.test);

/** Whether a condition asks for a name without using it, as `if (URL.parse)` and `'parse' in URL` do. */
function asksFor(condition: AnyNode, name: string): boolean {
  let isAsked = false;
  walk(condition, (node, ancestors) => {
    const parent = ancestors.at(-1);
    const isRead = node.property?.name === name && ![parent?.callee, parent?.object].includes(node);
    isAsked ||= isRead || (['in', 'typeof'].includes(parent?.operator) && (node.value ?? node.name) === name);
  });
  return isAsked;
}

/**
 * Lists the globals, static members and called methods that some browser lacks, unless the script first asks for them
 * or defines them itself. Throws on newer syntax.
 */
export function listTooNewInScript(script: string): string[] {
  const [used, own] = [new Set<string>(), new Set<string>()];
  walk(parse(script, { ecmaVersion: 2023, sourceType: 'module' }), (node, ancestors) => {
    if (node.key && /Function/.test(node.value?.type)) own.add(`.${node.key.name}`);
    if (node.id ?? node.local) own.add((node.id ?? node.local).name);
    for (const name of listNames(node, ancestors.at(-1))) {
      if (!unsupported.has(name) || supported.has(name)) continue;
      const conditions = ancestors.map(findCondition).filter(Boolean);
      if (!conditions.some((each) => asksFor(each, name.split('.').at(-1)))) used.add(name);
    }
  });
  return [...used.difference(own)].sort();
}
