-- Work that consumers find without a message, so that searches do not depend on the broker. A consumer claims (leases)
-- some plans for a limited time, and indexes them. If it dies, its claims expire and others take the plans. A claim is
-- identified by the time at which it expires, in microseconds.
--
-- A plan is pending until its latest change is searchable. Overdue plans are those that stay pending: a message was
-- lost, or is held by a process that does not work.

-- Once this many claims on a plan have expired, it counts as failed, because it seems to crash every consumer.
local MAX_EXPIRED = 10

-- Claims a plan whose previous claim has expired. A claim that ends more than `max_claim_us` from now was made before
-- the clock was set back, and counts as expired. Returns nil if there is no such plan.
local function claim_expired(now, claim, max_claim_us)
  for _, key in ipairs({ CLAIMS, BACKFILL }) do
    if max_claim_us then correct_times(key, now + max_claim_us, now) end
    local plan = redis.call('ZRANGE', key, '(0', digits(now), 'BYSCORE', 'LIMIT', 0, 1)[1]
    if plan then
      redis.call('ZADD', key, claim, plan)
      return plan
    end
  end
end

-- Returns the key of a sorted set: revision that a consumer is about to write -> when that report expires.
local function backlog_key()
  return ROOT .. 'lease:backlog'
end

-- ARGV: a revision, and the report's lifetime in milliseconds.
--
-- Records that a consumer has reached this revision in its backlog of messages. The report expires after the given
-- time.
function api.report_backlog(_, args)
  local key, now = backlog_key(), now_us()
  redis.call('ZREMRANGEBYSCORE', key, '-inf', digits(now))
  redis.call('ZADD', key, digits(now + args[2] * 1000), args[1])
  redis.call('PEXPIRE', key, args[2])
end

-- Returns the oldest revision that a consumer is about to write, or nil if none has reported a backlog. A report lasts
-- less than `age_us`, so one that expires later was made while the clock was ahead, and is ignored.
local function backlog_start(now, age_us)
  local oldest
  for _, revision in ipairs(redis.call('ZRANGE', backlog_key(), digits(now), digits(now + age_us), 'BYSCORE')) do
    oldest = math.min(oldest or math.huge, tonumber(revision))
  end
  return oldest
end

-- Claims overdue plans, and returns whether there may be more. A plan is overdue if it has been pending for `age_us`.
-- During a backlog, it must be that much older than the backlog's start: queues deliver in order, so the messages of
-- newer plans are still to come. The claim begins at an arbitrary overdue plan, so that it rarely takes those whose
-- late messages are just arriving.
--
-- After the clock was set back, revisions are ahead of it, and do not tell a plan's age. Such plans count as overdue,
-- because writing one twice is harmless, while one without a message would wait until the clock has caught up.
local function claim_overdue(plans, limit, age_us, now, claim, backlog)
  local old = redis.call('ZCOUNT', PENDING, '-inf', digits((backlog or now) - age_us))
  local ahead = backlog and 0 or redis.call('ZCOUNT', PENDING, '(' .. digits(now + math.abs(age_us)), '+inf')
  local count = old + ahead
  if limit == 0 or count == 0 then return count > 0 end
  local from = now % math.max(count - limit + 1, 1)
  for position = from, math.min(from + limit, count) - 1 do
    -- A negative rank counts from the end of the set, where the plans that are ahead are.
    local rank = digits(position < old and position or position - count)
    local plan = redis.call('ZRANGE', PENDING, rank, rank)[1]
    if not redis.call('ZSCORE', BACKFILL, plan) and redis.call('ZADD', CLAIMS, 'NX', claim, plan) == 1 then
      plans[#plans + 1] = plan
    end
  end
  return count > limit
end

-- Clears `refilling` once the replacement of a lost index has every plan. During a refill, a score of 0 in PENDING
-- means that the index may lack the plan, so searches are refused. Ordinary repairs also use that score. The flag tells
-- the two cases apart, so that repairs do not interrupt searches.
local function end_refill_if_done()
  local state = redis.call('HMGET', STATE, 'refilling', 'seedDoubts')
  if state[1] and not state[2] and redis.call('ZCOUNT', PENDING, 0, 0) == 0 then redis.call('HDEL', STATE, 'refilling') end
end

-- ARGV:
-- - maximum number of plans to claim
-- - the duration of the claim, in microseconds
-- - how long a plan must be pending to be overdue, in microseconds
-- - the longest duration of any consumer's claims, in microseconds, or empty
-- - maximum number of overdue plans to claim
-- - the remaining arguments: pairs of a plan ID and its claim, for plans that the caller gives back
--
-- Claims plans that must be written: requested ones, those that a new index still needs (`backfill`), and overdue ones.
-- A plan whose claim has expired is claimed alone, because it may crash its consumer.
--
-- Returns {claim, microseconds until more plans may be due, number of overdue plans claimed, plan ID, plan ID, ...}.
function api.claim(_, args)
  local limit, age_us, now = tonumber(args[1]), tonumber(args[3]), now_us()
  local before = now - age_us
  for i = 6, #args, 2 do
    -- Without this, a plan that another consumer has written meanwhile would be claimed for ever.
    if is_done(args[i]) then finish_claim(args[i], args[i + 1]) else unclaim(args[i], args[i + 1]) end
    redis.call('HDEL', EXPIRED, args[i])
  end
  local claim, plans = digits(now + tonumber(args[2])), {}
  if limit == 0 then return { claim, '0', 0 } end
  retry_failed_page()
  end_refill_if_done()
  local expired = claim_expired(now, claim, tonumber(args[4]))
  if expired then
    if redis.call('HINCRBY', EXPIRED, expired, 1) < MAX_EXPIRED then return { claim, '0', 0, expired } end
    local reason = 'Claimed ' .. MAX_EXPIRED .. ' times without a result. The plan may crash its consumer.'
    fail_claimed(compare(expired, {}, ''), { plan = expired, claim = claim, reason = reason }, MAX_EXPIRED)
    return { claim, '0', 0 }
  end
  if redis.call('ZCOUNT', BACKFILL, 0, 0) < limit then seed_page() end
  for _, key in ipairs({ CLAIMS, BACKFILL }) do
    for _, plan in ipairs(redis.call('ZRANGE', key, 0, 0, 'BYSCORE', 'LIMIT', 0, limit - #plans)) do
      redis.call('ZADD', key, claim, plan)
      plans[#plans + 1] = plan
    end
  end
  local requested = #plans
  local backlog = backlog_start(now, age_us)
  local has_more = claim_overdue(plans, math.min(limit - requested, tonumber(args[5])), age_us, now, claim, backlog)
  if has_more or backlog or requested == limit or seeding() then return { claim, '0', #plans - requested, unpack(plans) } end
  local next_score = redis.call('ZRANGE', PENDING, '(' .. digits(before), '+inf', 'BYSCORE', 'LIMIT', 0, 1, 'WITHSCORES')[2]
  return { claim, digits(math.min(tonumber(next_score or now), now) - before), #plans - requested, unpack(plans) }
end
