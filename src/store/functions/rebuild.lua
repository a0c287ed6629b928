-- A generation is one physical search index. A rebuild fills the next generation, which then replaces the live one.
-- `backfill` is the queue of plans that the new generation still needs. Consumers claim (lease) plans from it.
--
--   requested ── index created ──► filling ── all plans are written ──► closed ── alias moved ──► finished
--   filling or closed ── failed or abandoned ──► abandoning ── index removed ──► ended
--
-- Fields of `state`: `rebuild` is the requested or running rebuild, `next` its generation once filling has begun.
-- `closed` and `abandoning` are set in these states.

local MAX_REBUILDS = 100
-- A rebuild fails if its index rejects more plans than this, which is more than an operator would fix one by one.
local MAX_REJECTIONS = 100

local function generation_of(id)
  return SCOPE .. '-plans-' .. id
end

local function rebuild_key(id)
  return ROOT .. 'rebuild:' .. id
end

local function rejections_key(id)
  return ROOT .. 'rejections:' .. id
end

local function now_ms()
  return digits(math.floor(now_us() / 1000))
end

-- Records that the next generation rejects a plan which the live one accepts. Returns false if the next generation is
-- closed: then the plan must be marked as failed.
local function reject(state, plan, revision, reason)
  if state.is_closed then return false end
  local key = rejections_key(state.rebuild)
  if redis.call('HEXISTS', key, plan) == 0 and redis.call('HLEN', key) >= MAX_REJECTIONS then
    redis.call('HSET', rebuild_key(state.rebuild), 'tooMany', '1')
  else
    redis.call('HSET', key, plan, cjson.encode({ revision = revision, reason = reason }))
  end
  return true
end

-- Returns the revision of a plan that the next generation has rejected, or 0.
local function rejected_revision(state, plan)
  local rejection = state.rebuild and redis.call('HGET', rejections_key(state.rebuild), plan)
  return rejection and tonumber(cjson.decode(rejection).revision) or 0
end

-- Removes a plan from the rejections, because every generation has accepted it.
local function accept(state, plan)
  if state.rebuild then redis.call('HDEL', rejections_key(state.rebuild), plan) end
end

-- Queues the next page of failed (rejected) plans for indexing, which makes them pending again. Does nothing unless
-- `retryFailed`, the cursor of that page, is set.
--
-- Each Redis process orders a hash in its own way, so after a restart or a failover the cursor would skip plans. The
-- scan therefore starts again unless `retryFailedRun` is the `run_id` of this process.
local function retry_failed_page()
  local cursor, cursor_run = unpack(redis.call('HMGET', STATE, 'retryFailed', 'retryFailedRun'))
  if not cursor then return end
  -- Claims must go on even if a managed service refuses INFO in a function.
  local info = redis.pcall('INFO', 'server')
  local run = type(info) == 'string' and string.match(info, 'run_id:(%w+)') or ''
  if run ~= cursor_run then cursor = '0' end
  local found = redis.call('HSCAN', FAILED, cursor, 'COUNT', 200)
  local failed = found[2]
  for i = 1, #failed, 2 do
    local plan = failed[i]
    retry_plan(plan, redis.call('HGET', plan_key(plan), 'org'), failed[i + 1])
  end
  if found[1] == '0' then
    redis.call('HDEL', STATE, 'retryFailed', 'retryFailedRun')
  else
    redis.call('HSET', STATE, 'retryFailed', found[1], 'retryFailedRun', run)
  end
end

-- Makes failed plans pending again with their former scores, because a new generation may accept them. This call
-- handles one page, and each later api.claim handles the next.
local function retry_failed()
  redis.call('HSET', STATE, 'retryFailed', '0')
  retry_failed_page()
end

-- Removes unclaimed plans from `backfill`. Claimed plans stay, and are written again when the claim expires, because
-- its holder may have died while a write was in flight.
local function drop_backfill()
  local seed = seeding()
  -- With `seedDoubts` (see pending.lua), seeding must go on, because nothing else records those plans as pending.
  if seed and not seed.doubts then end_seeding() end
  redis.call('ZREMRANGEBYSCORE', BACKFILL, 0, 0)
end

-- Ends the rebuild with this live generation. It also changes `epoch`. By that, api.mark recognizes a consumer that
-- read a plan before now, and may have written it to the wrong index.
local function end_with(live)
  redis.call('HSET', STATE, 'live', live, 'epoch', digits(next_number()))
  redis.call('HDEL', STATE, 'liveUuid', 'rebuild', 'next', 'closed', 'abandoning')
  drop_backfill()
  retry_failed()
end

-- ARGV: a hash of the index mapping, and who requests the rebuild.
--
-- Requests a rebuild, and returns {its ID, '1'}. If a rebuild is already requested or running, only returns {that
-- rebuild's ID, ''}.
function api.rebuild_request(_, args)
  local running = redis.call('HGET', STATE, 'rebuild')
  if running then return { running, '' } end
  local id = digits(next_number())
  redis.call('HSET', STATE, 'rebuild', id)
  redis.call('HSET', rebuild_key(id), 'mapping', args[1], 'actor', args[2], 'requestedAt', now_ms())
  redis.call('ZADD', REBUILDS, id, id)
  for _, old in ipairs(redis.call('ZRANGE', REBUILDS, 0, -1 - MAX_REBUILDS)) do
    redis.call('DEL', rebuild_key(old), rejections_key(old))
    redis.call('ZREM', REBUILDS, old)
  end
  return { id, '1' }
end

-- ARGV: the rebuild's ID.
--
-- Starts filling the next generation, whose index must exist: every consumer writes to it, and backfill writes all
-- plans. Returns 0 if the rebuild has ended.
function api.rebuild_begin(_, args)
  local state = redis.call('HMGET', STATE, 'rebuild', 'next')
  if state[1] ~= args[1] then return 0 end
  if not state[2] then
    redis.call('HSET', STATE, 'next', generation_of(args[1]), 'epoch', digits(next_number()))
    begin_seeding(false)
    redis.call('HSET', rebuild_key(args[1]), 'beganAt', now_ms(), 'total', backfill_count())
  end
  return 1
end

-- ARGV: the rebuild's ID.
--
-- Closes the next generation before it becomes live: plans that it rejects from now on have failed. Returns 0 while
-- plans must still be written or are rejected, or if the rebuild is being abandoned.
function api.rebuild_close(_, args)
  local state = redis.call('HMGET', STATE, 'rebuild', 'next', 'closed', 'abandoning')
  if state[1] ~= args[1] or not state[2] or state[4] then return 0 end
  if state[3] then return 1 end
  if backfill_count() > 0 or redis.call('HLEN', rejections_key(args[1])) > 0 or
    redis.call('HEXISTS', rebuild_key(args[1]), 'tooMany') == 1 then return 0 end
  redis.call('HSET', STATE, 'closed', '1')
  return 1
end

-- Whether the generation is of a rebuild that failed or was abandoned: its index is being removed, or is gone.
local function is_abandoned(generation)
  local outcome = redis.call('HGET', rebuild_key(generation:sub(#generation_of('') + 1)), 'outcome')
  return outcome and outcome ~= 'finished'
end

-- ARGV: the live generation, and the generation that the search alias points to.
--
-- Makes the latter live, because a rebuild has moved the alias, or Redis was restored to a state before a rebuild
-- ended. Returns 0 if the state has changed meanwhile, or a rebuild fills another generation or was abandoned.
function api.adopt_generation(_, args)
  local live, aliased = args[1], args[2]
  local state = redis.call('HMGET', STATE, 'live', 'rebuild', 'next')
  local rebuild, filled = state[2], state[3]
  if state[1] ~= live or (filled and filled ~= aliased) or is_abandoned(aliased) then return 0 end
  if redis.call('SISMEMBER', LOST, aliased) == 1 then return 0 end
  end_with(aliased)
  if filled then
    redis.call('HSET', rebuild_key(rebuild), 'outcome', 'finished', 'endedAt', now_ms())
  elseif rebuild then
    -- `end_with` has cleared a rebuild that was requested but has not begun, so put the request back.
    redis.call('HSET', STATE, 'rebuild', rebuild)
  end
  return 1
end

-- ARGV: the rebuild's ID, its outcome (`failed` or `abandoned`), and the reason.
--
-- Prevents the rebuild from finishing. It ends when its index is removed, or at once if it has none yet. Returns 0 if
-- it has ended or is being abandoned already.
function api.rebuild_abandon(_, args)
  local state = redis.call('HMGET', STATE, 'rebuild', 'next', 'abandoning')
  if state[1] ~= args[1] or state[3] then return 0 end
  redis.call('HSET', rebuild_key(args[1]), 'outcome', args[2], 'reason', args[3])
  if state[2] then
    redis.call('HSET', STATE, 'abandoning', '1')
  else
    redis.call('HDEL', STATE, 'rebuild')
    redis.call('HSET', rebuild_key(args[1]), 'endedAt', now_ms())
  end
  return 1
end

-- ARGV:
-- - the rebuild's ID
-- - '1' to request a new rebuild afterward, or else empty
--
-- Ends an abandoned rebuild after its index was removed.
function api.rebuild_clear(_, args)
  local state = redis.call('HMGET', STATE, 'rebuild', 'live', 'abandoning')
  if state[1] ~= args[1] or not state[3] then return 0 end
  end_with(state[2])
  redis.call('HSET', rebuild_key(args[1]), 'endedAt', now_ms())
  if args[2] == '1' then api.rebuild_request(nil, redis.call('HMGET', rebuild_key(args[1]), 'mapping', 'actor')) end
  return 1
end

-- Returns a rebuild by its id, or without an id the requested or running one; nil if there is none.
local function find_rebuild(id)
  local state = redis.call('HMGET', STATE, 'rebuild', 'next', 'closed', 'abandoning')
  id = id ~= '' and id or state[1]
  local fields = id and redis.call('HGETALL', rebuild_key(id)) or {}
  if #fields == 0 then return nil end
  local rejections = redis.call('HGETALL', rejections_key(id))
  local runs = id == state[1]
  return { id = id, generation = generation_of(id), record = to_table(fields), runs = runs,
    begun = runs and state[2] ~= false, closed = runs and state[3] ~= false, abandoning = runs and state[4] ~= false,
    left = runs and state[2] and backfill_count() or 0,
    rejections = #rejections > 0 and rejections or nil }
end

-- ARGV: a rebuild's ID, or empty for the requested or running rebuild.
--
-- Returns the result of find_rebuild as JSON, or nil if there is no such rebuild.
function api.rebuild_read(_, args)
  local found = find_rebuild(args[1])
  return found and cjson.encode(found)
end
