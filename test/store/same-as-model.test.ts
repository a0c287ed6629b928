/**
 * The model proves its own `mark` and `fail_plan` correct. These tests carry that over to the Lua functions: both get
 * every combination of small inputs, and must leave the same state.
 */
import { expect, test } from 'bun:test';
import { inGroups } from '../../src/lib/groups.ts';
import { Names } from '../../src/names.ts';
import { failPlan, mark } from '../../src/store/indexing/projection.ts';
import * as modelled from '../../workshop/model/actions/consumer-finish.ts';
import { minimal } from '../../workshop/model/bounds.ts';
import { freshToken, lowestScore } from '../../workshop/model/numbers.ts';
import { rulesWithout } from '../../workshop/model/rules.ts';
import { initialState, stages } from '../../workshop/model/state.ts';
import { startRedis } from '../support/redis.ts';

const { store } = await startRedis();
const model = { bounds: minimal, rules: rulesWithout() };
/** The revision that the consumer has written, in epoch 1. */
const written = 20;

/** As in the model, 0 stands for none: an unknown plan, no score, no token, or no leaving object. */
const values = {
  revision: [0, 10, written, 30, 40],
  searchable: [0, 10, written, 30, 40],
  pending: [0, lowestScore, 10, written, written + 1, 30],
  leaving: [0, written, 30],
  token: [0, 1, 2],
  tokenRead: [0, 1],
  epoch: [1, 2],
  backfill: [0, 1],
};

function combine(choices) {
  let combinations = [{}];
  for (const [name, list] of Object.entries(choices))
    combinations = combinations.flatMap((each) => list.map((value) => ({ ...each, [name]: value })));
  return combinations;
}

/** Whether Redis can be in this state. */
function isPossible({ revision, searchable, pending, leaving, token, closed, rejected }) {
  if (Math.max(searchable, leaving, pending - 1) > revision || (closed && rejected)) return false;
  return pending !== 0 || (searchable === revision && token === 0);
}

function runModel(action, input) {
  const { epoch, closed = 0, tokenRead, leaving, refused = 0, refusedByNext = 0, ...fields } = input;
  const state = initialState(minimal);
  Object.assign(state.redis, { epoch, closed });
  const plan = Object.assign(state.redis.plans[0], { ...fields, leaving: [0, leaving] });
  const read = { revision: written, token: tokenRead, epoch: 1, refused, refusedByNext };
  Object.assign(state.consumers[0].inFlight[0], { ...read, stage: stages.refreshed });
  expect(action.apply(state, [0, 0], model)).toBe(true);
  const { searchable, pending, token, backfill, rejected, failed } = plan;
  // The model takes for granted that a consumer can claim each requested repair.
  return { searchable, pending, token, backfill, rejected, failed, isRepairForgotten: false };
}

/** Stores each input as a plan. A script does that many times faster than separate commands. */
const storeInputs = `
  local root = ARGV[1]
  for i, input in ipairs(cjson.decode(ARGV[2])) do
    local plan = 'p' .. (i - 1)
    redis.call('HSET', root .. 'state', 'epoch', input.epoch, 'rebuild', 1)
    if input.closed == 1 then redis.call('HSET', root .. 'state', 'closed', 1) end
    if input.revision > 0 then
      redis.call('HSET', root .. 'plan:' .. plan, 'revision', input.revision, 'searchable', input.searchable)
    end
    if input.pending > 0 then
      redis.call('ZADD', root .. 'pending', input.pending == ${lowestScore} and 0 or input.pending, plan)
    end
    if input.leaving > 0 then redis.call('ZADD', root .. 'leaving:' .. plan, input.leaving, 'child') end
    if input.token > 0 then redis.call('HSET', root .. 'repair', plan, input.token) end
    if input.token > 0 and input.backfill == 0 then redis.call('ZADD', root .. 'claims', 0, plan) end
    if input.backfill == 1 then redis.call('ZADD', root .. 'backfill', 0, plan) end
    if input.rejected == 1 then
      redis.call('HSET', root .. 'rejections:1', plan, cjson.encode({ revision = tostring(input.searchable) }))
    end
  end`;

/** Reads the plans in the model's terms. */
const readResults = `
  local root, results = ARGV[1], {}
  local function to_score(score) return score and math.max(tonumber(score), ${lowestScore}) or 0 end
  for i = 1, tonumber(ARGV[2]) do
    local plan = 'p' .. (i - 1)
    local failure = redis.call('HGET', root .. 'failed', plan)
    results[i] = {
      searchable = tonumber(redis.call('HGET', root .. 'plan:' .. plan, 'searchable') or 0),
      pending = to_score(redis.call('ZSCORE', root .. 'pending', plan)),
      token = math.min(tonumber(redis.call('HGET', root .. 'repair', plan) or 0), ${freshToken}),
      backfill = redis.call('ZSCORE', root .. 'backfill', plan) and 1 or 0,
      rejected = redis.call('HEXISTS', root .. 'rejections:1', plan),
      failed = to_score(failure and cjson.decode(failure).pending),
      isRepairForgotten = redis.call('HEXISTS', root .. 'repair', plan) == 1 and
        not (redis.call('ZSCORE', root .. 'claims', plan) or redis.call('ZSCORE', root .. 'backfill', plan)),
    }
  end
  return cjson.encode(results)`;

let stores = 0;

/** Runs inputs with the same epoch and state of the rebuild, in a store of their own. */
async function runLua(call, inputs) {
  const own = { ...store, names: new Names(`store${stores++}`) };
  const root = own.names.key('');
  await store.redis.eval(storeInputs, 0, root, JSON.stringify(inputs));
  const read = inputs.map(({ tokenRead, refusedByNext }, i) => ({
    plan: `p${i}`,
    revision: String(written),
    epoch: '1',
    token: tokenRead === 0 ? '' : String(tokenRead),
    refusedByNext: refusedByNext ? 'no good' : undefined,
  }));
  await call(own, read);
  return JSON.parse(await store.redis.eval(readResults, 0, root, inputs.length));
}

/** A rebuild records at most this many rejections, a limit that the model does not have. */
const plansPerStore = 100;

async function expectSameResults(action, call, inputs) {
  const differences = [];
  for (const alike of Map.groupBy(inputs, ({ epoch, closed }) => `${epoch} ${closed}`).values()) {
    for (const group of inGroups(alike, plansPerStore)) {
      const results = await runLua(call, group);
      for (const [i, input] of group.entries()) {
        const inModel = runModel(action, input);
        if (!Bun.deepEquals(results[i], inModel)) differences.push({ input, inModel, inLua: results[i] });
      }
    }
  }
  expect(differences.slice(0, 3)).toEqual([]);
}

test('mark leaves the same state as in the model', async () => {
  const rebuilds = { refusedByNext: [0, 1], rejected: [0, 1], closed: [0, 1] };
  const inputs = combine({ ...values, ...rebuilds }).filter(isPossible);
  expect(inputs.length).toBeGreaterThan(20_000);
  await expectSameResults(modelled.mark, mark, inputs);
});

test('fail_plan leaves the same state as in the model', async () => {
  const inputs = combine({ ...values, refused: [1] }).filter(isPossible);
  expect(inputs.length).toBeGreaterThan(3_000);
  const failAll = (own, plans) => Promise.all(plans.map((plan) => failPlan(own, plan, 'no good')));
  await expectSameResults(modelled.failPlan, failAll, inputs);
});
