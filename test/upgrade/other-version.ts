import { copyTree } from '../evolution/tree.ts';
import { atEnd } from '../support/at-end.ts';

/**
 * Copies today's code, and adds a field to its search index, as another version would. Returns the copy's folder, which
 * is removed `atEnd`.
 *
 * @param hasOwnMarker whether the new field replaces today's marker, so that today's code cannot search the copy's plans
 */
export function copyWithField({ hasOwnMarker = false } = {}): string {
  const tree = copyTree(process.cwd());
  atEnd(tree.remove);
  tree.edit(
    'src/es/generation.ts',
    '  ...planHitMapping,',
    "  ...planHitMapping,\n  isOther: { type: 'boolean' },",
  );
  if (hasOwnMarker)
    for (const file of ['src/es/documents.ts', 'src/es/indexed-fields.ts'])
      tree.edit(file, 'hasEntryForms: true', 'isOther: true');
  return tree.folder;
}
