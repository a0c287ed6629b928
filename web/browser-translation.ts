/**
 * Keeps a page working that the browser has translated. The translator replaces text nodes with `<font>` elements, so
 * Preact would update nodes that nobody sees, and an old price would stay (preactjs/preact issue 948).
 *
 * Before each render, the translator's changes are undone. Afterward, they are made again in each element that still has
 * the same content. The browser translates the others anew.
 */
import { options } from 'preact';

export function surviveTranslation(root: Element): void {
  /** What others have done to the children of each element, oldest first. */
  const changes = new Map<Node, MutationRecord[]>();
  const remember = (records: readonly MutationRecord[]) => {
    for (const record of records) changes.set(record.target, [...(changes.get(record.target) ?? []), record]);
  };
  const observer = new MutationObserver(remember);
  observer.observe(root, { childList: true, subtree: true });

  options.debounceRendering = (render) =>
    queueMicrotask(() => {
      remember(observer.takeRecords());
      const translated = [...changes].filter(
        ([parent, records]) => parent.nodeName !== 'FONT' && records.some(addsFont),
      );
      changes.clear();
      for (const [, records] of translated.toReversed())
        for (const each of records.toReversed()) swap(each, each.addedNodes, each.removedNodes);
      const before = translated.map(([parent]) => listContent(parent));
      render();
      for (const [at, [parent, records]] of translated.entries()) {
        if (!parent.isConnected || !isSame(listContent(parent), before[at])) continue;
        for (const each of records) swap(each, each.removedNodes, each.addedNodes);
        changes.set(parent, records);
      }
      observer.takeRecords();
    });
}

const addsFont = ({ addedNodes }: MutationRecord): boolean =>
  [...addedNodes].some(({ nodeName }) => nodeName === 'FONT');

function swap({ target, nextSibling }: MutationRecord, leaving: NodeList, coming: NodeList): void {
  for (const node of leaving) if (node.parentNode === target) target.removeChild(node);
  for (const node of coming)
    target.insertBefore(node, nextSibling?.parentNode === target ? nextSibling : null);
}

const listContent = (parent: Node): unknown[] =>
  [...parent.childNodes].flatMap((node) => [node, node.nodeValue]);

const isSame = (a: readonly unknown[], b: readonly unknown[] = []): boolean =>
  a.length === b.length && a.every((each, at) => each === b[at]);
