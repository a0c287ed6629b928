/** Adds CMS's files, tax credits, and `publish` to the store's random sequences. */
import { edit, transact } from '../../../test/stateful/actions.ts';
import { importJson } from '../../../test/stateful/imports.ts';
import type { Scenario } from '../../../test/stateful/org.ts';
import { properties } from '../../../test/stateful/properties.ts';
import { testSequences } from '../../../test/stateful/sequences.ts';
import { redo, repeatUndo, undoAny, undoRecent } from '../../../test/stateful/undos.ts';
import { checkCredit, publish } from './actions.ts';
import { importMarket } from './import-market.ts';

const scenario: Scenario = {
  actions: [
    edit,
    edit,
    transact,
    importJson,
    importMarket,
    importMarket,
    undoRecent,
    undoRecent,
    undoAny,
    redo,
    repeatUndo,
    publish,
  ],
  importFirst: importMarket,
  afterAction: checkCredit,
  async finishImport(org) {
    if (org.interrupted.has('market')) await importMarket(org);
  },
};

testSequences(scenario, properties);
