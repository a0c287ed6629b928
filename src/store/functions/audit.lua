-- Reads for anti-entropy and audits, which compare Redis with the indices. Each call reads a consistent state.
--
-- Plans are hashed into buckets, and Redis keeps a document count and a checksum for each. A plan is pending until its
-- latest change is searchable. The stream is the Redis stream of recent changes.

-- Number of values that plan_states returns for each plan.
local STATE_FIELDS = 10

-- Returns a flat list with each plan's ID, revision, body, bucket, checksum, state, org, actor, time and trace. It
-- stops before the bodies exceed `bytes`, but always includes the first plan.
local function plan_states(plans, bytes)
  local answer = {}
  local seed = seeding()
  for _, plan in ipairs(plans) do
    if #answer > 0 and redis.call('HSTRLEN', plan_key(plan), 'body') > bytes then break end
    local fields = redis.call('HMGET', plan_key(plan), 'revision', 'body', 'bucket', 'checksum', 'org', 'actor', 'at',
      'trace')
    local body = text(fields[2])
    push(answer, plan, fields[1] or '0', body, text(fields[3]), text(fields[4]),
      state_of(plan, seed, body ~= '' and fields[1]))
    for i = 5, 8 do push(answer, text(fields[i])) end
    bytes = bytes - #body
    if bytes <= 0 then break end
  end
  return answer
end

-- ARGV: maximum number of pending plans.
--
-- Returns the name of the live index, the buckets with pending plans, and the hash of counts and checksums. Returns an
-- empty list if more plans are pending, or if plans are still being added to `backfill` (see pending.lua).
function api.drift_sums(_, args)
  if redis.call('ZCARD', PENDING) > tonumber(args[1]) or seeding() then return {} end
  local moving, seen = {}, {}
  for _, plan in ipairs(redis.call('ZRANGE', PENDING, 0, -1)) do
    local bucket = bucket_of(plan)
    if not seen[bucket] then moving[#moving + 1] = digits(bucket) end
    seen[bucket] = true
  end
  return { text(redis.call('HGET', STATE, 'live')), moving, redis.call('HGETALL', BUCKETS) }
end

-- ARGV: after, upTo (revisions), limit, bytes, then buckets, or none for all.
--
-- Reads the next existing plans by revision, above `after` and up to `upTo`. Returns the last revision that was read,
-- then the plans of these buckets as plan_states does; an empty list at the end.
function api.audit_page(_, args)
  local wanted = {}
  for i = 5, #args do wanted[tonumber(args[i])] = true end
  local found = redis.call('ZRANGEBYSCORE', PLANS, '(' .. args[1], args[2], 'WITHSCORES', 'LIMIT', 0, args[3])
  if #found == 0 then return {} end
  local plans, revisions = {}, {}
  for i = 1, #found, 2 do
    if #args == 4 or wanted[bucket_of(found[i])] then
      push(plans, found[i])
      push(revisions, found[i + 1])
    end
  end
  local states = plan_states(plans, tonumber(args[4]))
  -- The next page continues with the plans that did not fit into this one.
  local count = #states / STATE_FIELDS
  local reached = count < #plans and revisions[count] or found[#found]
  return { digits(tonumber(reached)), unpack(states) }
end

-- ARGV: bytes, plans.
--
-- Returns plan_states for as many of these plans as fit into `bytes`.
function api.audit_plans(_, args)
  local plans = { unpack(args, 2) }
  return plan_states(plans, tonumber(args[1]))
end

-- ARGV: after, upTo (revisions), limit.
--
-- Reads the next entries of the stream, above `after` and up to `upTo`. Returns the last revision that was read and the
-- number of entries, then revision and plan of each that the history must have; an empty list at the end.
function api.audit_history(_, args)
  local found = redis.call('XRANGE', CHANGES, '(' .. args[1] .. '-0', args[2] .. '-0', 'COUNT', args[3])
  local answer = {}
  for _, found_entry in ipairs(found) do
    local revision = revision_of(found_entry[1])
    answer[1], answer[2] = revision, tostring(#found)
    if not redis.call('ZSCORE', PENDING_HISTORY, revision) and not redis.call('ZSCORE', FAILED_HISTORY, revision) then
      answer[#answer + 1] = revision
      answer[#answer + 1] = change_of(found_entry).plan
    end
  end
  return answer
end
