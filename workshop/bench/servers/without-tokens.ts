/** An API process that preloads this file believes that the index has no tokens, and so filters by the nested copies. */
import { IndexedFields } from '../../../src/es/indexed-fields.ts';

const { has } = IndexedFields.prototype;

IndexedFields.prototype.has = function (group) {
  return group !== 'tokens' && has.call(this, group);
};
