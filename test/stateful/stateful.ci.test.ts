import { edit, transact } from './actions.ts';
import { importJson } from './imports.ts';
import { properties } from './properties.ts';
import { testSequences } from './sequences.ts';
import { redo, repeatUndo, undoAny, undoRecent } from './undos.ts';

const { edits, credits, edition, ...ofStore } = properties;
const actions = [edit, edit, transact, importJson, undoRecent, undoRecent, undoAny, redo, repeatUndo];

testSequences({ actions, importFirst: importJson }, ofStore);
