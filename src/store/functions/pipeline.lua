-- The data of `GET /v1/pipeline`, which shows how far indexing has come, read at one moment.

-- Returns the oldest revision that is not searchable yet, which is the lowest score in PENDING. Ignores the score 0,
-- which is not a revision: it marks plans that the index may lack altogether.
local function oldest_pending()
  return redis.call('ZRANGE', PENDING, '(0', '+inf', 'BYSCORE', 'LIMIT', 0, 1, 'WITHSCORES')[2]
end

-- Maximum number of unread stream entries to count if Redis does not report their number.
local MAX_UNREAD = 100

-- Returns the number of stream entries that the relays' consumer group has not acknowledged, and the revision of the
-- oldest one. Returns nothing if the group does not exist.
local function unannounced(group)
  local found, groups = pcall(redis.call, 'XINFO', 'GROUPS', CHANGES)
  if not found or groups.err then return nil, nil end
  for _, info in ipairs(groups) do
    local fields = to_table(info)
    if fields.name == group then
      local unread = redis.call('XRANGE', CHANGES, '(' .. fields['last-delivered-id'], '+', 'COUNT', MAX_UNREAD)
      local oldest = redis.call('XPENDING', CHANGES, group)[2] or (unread[1] and unread[1][1])
      -- Redis does not always know the number of unread entries (`lag`). Then `#unread` is a lower bound.
      return fields.pending + (#unread > 0 and fields.lag or #unread), oldest and revision_of(oldest)
    end
  end
end

-- ARGV: the Redis consumer group of the relays, the processes that publish changes to RabbitMQ.
--
-- Returns JSON, with revisions as strings.
function api.pipeline(_, args)
  local first = entry('XRANGE', '-', '+')
  local last = entry('XREVRANGE', '+', '-')
  local waiting, oldest_waiting = unannounced(args[1])
  local gauges = redis.call('HGETALL', GAUGES)
  local drift = redis.call('HGETALL', DRIFT)
  local lost = redis.call('HMGET', STATE, 'historyLostAt', 'historyBefore')
  return cjson.encode({
    nowMs = math.floor(now_us() / 1000),
    store = redis.call('HGET', STATE, 'store') or nil,
    generation = redis.call('HGET', STATE, 'live') or nil,
    search = { pending = pending_count(), oldest = oldest_pending(), failed = redis.call('HLEN', FAILED) },
    history = { pending = redis.call('ZCARD', PENDING_HISTORY), oldest = redis.call('ZRANGE', PENDING_HISTORY, 0, 0)[1],
      failed = redis.call('ZCARD', FAILED_HISTORY) },
    stream = { entries = redis.call('XLEN', CHANGES),
      bytes = (redis.call('HGET', STATE, 'bytes') or 0) - floor_of_stream(),
      oldest = first and revision_of(first[1]), newest = last and revision_of(last[1]) },
    deadLetters = { stored = redis.call('ZCARD', DEAD_LETTERS), redriving = 0,
      bytes = tonumber(redis.call('HGET', STATE, 'deadLetterBytes') or '0') },
    relay = { waiting = waiting, oldest = oldest_waiting },
    rebuild = find_rebuild(''),
    gauges = #gauges > 0 and gauges or nil,
    drift = #drift > 0 and drift or nil,
    lostPlans = tonumber(redis.call('HGET', GAUGES .. ':losses', 'plans') or ''),
    historyLost = lost[1] and { atMs = tonumber(lost[1]), before = lost[2] } or nil,
  })
end
