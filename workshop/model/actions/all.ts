import type { Action } from '../action.ts';
import { antiEntropy } from './anti-entropy.ts';
import { claim, move } from './claim.ts';
import { commit } from './commit.ts';
import { bulk, failBulk } from './consumer-bulk.ts';
import { acknowledge, crash, failPlan, mark, refreshIndex } from './consumer-finish.ts';
import { find, read, touch } from './consumer-read.ts';
import { forgetDeletes, repair, tamper, wipe, wipeHistory } from './elasticsearch.ts';
import { forget } from './forget.ts';
import * as history from './history.ts';
import * as indices from './index-reconciler.ts';
import * as message from './message.ts';
import * as rebuild from './rebuild.ts';
import { comeBackEmpty, promote, replicate, rewind, save } from './redis.ts';
import * as relay from './relay.ts';

/** Steps that happen without any fault. They must bring every state to rest. */
export const fairActions: readonly Action[] = [
  indices.beginLive,
  indices.createLive,
  indices.replaceLive,
  rebuild.clear,
  rebuild.adopt,
  rebuild.drop,
  rebuild.giveUp,
  rebuild.finish,
  acknowledge,
  mark,
  refreshIndex,
  failPlan,
  touch,
  bulk,
  find,
  read,
  message.delivered,
  history.mark,
  history.create,
  history.fail,
  history.claim,
  relay.acknowledge,
  relay.announce,
  relay.read,
  indices.restoreHistory,
  indices.noteHistory,
  indices.loseHistory,
  indices.listIndices,
  claim,
  replicate,
  forgetDeletes,
  rebuild.swapAlias,
  rebuild.close,
  rebuild.audit,
  move,
  antiEntropy,
];

/** All steps. Those with the same name are the same step of the protocol, in different circumstances. */
export const actions: readonly Action[] = [
  commit,
  read,
  find,
  touch,
  bulk,
  failBulk,
  refreshIndex,
  mark,
  acknowledge,
  failPlan,
  crash,
  message.lost,
  message.duplicated,
  message.delivered,
  message.givenUp,
  claim,
  forget,
  antiEntropy,
  forgetDeletes,
  repair,
  save,
  rewind,
  replicate,
  promote,
  wipe,
  indices.replaceLive,
  indices.createLive,
  comeBackEmpty,
  indices.beginLive,
  tamper,
  wipeHistory,
  indices.listIndices,
  indices.loseHistory,
  indices.noteHistory,
  indices.restoreHistory,
  relay.read,
  relay.announce,
  relay.acknowledge,
  history.claim,
  history.create,
  history.mark,
  history.fail,
  history.trim,
  history.crash,
  rebuild.begin,
  move,
  rebuild.audit,
  rebuild.close,
  rebuild.swapAlias,
  rebuild.finish,
  rebuild.drop,
  rebuild.abandon,
  rebuild.giveUp,
  rebuild.clear,
  rebuild.adopt,
  rebuild.crash,
];
