import { describe } from 'bun:test';
import { hasQuotes } from '../support/has-quotes.ts';
import { edit, transact } from './actions.ts';
import { importJson } from './imports.ts';
import { properties } from './properties.ts';
import { testSequences } from './sequences.ts';
import { redo, repeatUndo, undoAny, undoRecent } from './undos.ts';

const { edits, credits, edition, ...ofStore } = properties;
const actions = [edit, edit, transact, importJson, undoRecent, undoRecent, undoAny, redo, repeatUndo];

// The sequences of quotes have all these actions, too, and a second run would take as long again.
describe.skipIf(hasQuotes)('without quotes', () =>
  testSequences({ actions, importFirst: importJson }, ofStore),
);
