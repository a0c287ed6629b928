-- State of the index reconciler, which restores indices that were deleted from Elasticsearch, or replaced by others of
-- the same name.
--
-- A generation is one physical search index, and the live one serves searches. The history is the index of all
-- revisions. The stream is the Redis stream of recent changes. A plan or revision is pending while it waits to be
-- indexed. A pending plan has the score 0 if none of its revisions is known to be searchable.
--
-- A "known UUID" is the one that the caller last read from Redis. If Redis has another one by now, a function does
-- nothing.
--
-- The reconciler uses these fields of the hash `state`:
--
--   liveUuid       UUID of the live index; absent until a process has read it, `new` until the index is created
--   replacement    number of the last live index that began empty although there were plans
--   refilling      set until that index has all plans; meanwhile, a pending plan with score 0 may be missing from it
--   historyUuid    UUID of the index of the history; absent until a process has read it
--   historyEpoch   changes with each new index of the history
--   historyFrom    revision up to which the stream was requeued for a new history index; absent when that is complete
--   historyLostAt  time of the last loss of the history
--   historyBefore  the first revision that was not lost

-- Returns what Redis knows about the indices, as JSON.
function api.index_state()
  local state = redis.call('HMGET', STATE, 'live', 'liveUuid', 'historyUuid', 'historyFrom', 'next', 'store')
  local lost = redis.call('SMEMBERS', LOST)
  return cjson.encode({ store = state[6] or nil, live = state[1] or nil, next = state[5] or nil,
    liveUuid = state[2] or nil, lost = #lost > 0 and lost or nil, historyUuid = state[3] or nil,
    restores = state[4] ~= false, pending = pending_count(),
    isComplete = redis.call('EXISTS', PLANS) == 1 and pending_count() == 0 and backfill_count() == 0 })
end

-- ARGV: live generation, its known UUID, its new UUID.
--
-- Stores the new UUID. Returns 0 if the state has changed meanwhile.
function api.note_live_index(_, args)
  local state = redis.call('HMGET', STATE, 'live', 'liveUuid')
  if state[1] ~= args[1] or text(state[2]) ~= args[2] then return 0 end
  redis.call('HSET', STATE, 'liveUuid', args[3])
  return 1
end

-- Abandons a running rebuild, which cannot finish without the live index that it started with.
local function end_rebuild()
  local state = redis.call('HMGET', STATE, 'rebuild', 'next')
  if not state[2] then return end
  redis.call('HSET', rebuild_key(state[1]), 'outcome', 'abandoned', 'reason', 'the live index was removed',
    'endedAt', now_ms())
  redis.call('HDEL', STATE, 'rebuild', 'next', 'closed', 'abandoning')
  redis.call('SADD', LOST, state[2])
end

-- ARGV: live generation and its known UUID (both empty if there is none), then generations whose indices must be
-- removed.
--
-- Names a new live generation, which must get all plans. Until a plan is there, no revision of it counts as searchable.
-- Returns the new name; an empty string if the state has changed meanwhile.
function api.replace_live_index(_, args)
  local state = redis.call('HMGET', STATE, 'live', 'liveUuid')
  if text(state[1]) ~= args[1] or text(state[2]) ~= args[2] then return '' end
  end_rebuild()
  if #args > 2 then redis.call('SADD', LOST, unpack(args, 3)) end
  local number = digits(next_number())
  redis.call('HSET', STATE, 'live', generation_of(number), 'liveUuid', 'new', 'epoch', number)
  retry_failed()
  if redis.call('EXISTS', PLANS) == 1 then
    begin_seeding(true)
    redis.call('HSET', STATE, 'replacement', number, 'refilling', '1')
  end
  return generation_of(number)
end

-- ARGV: known UUID of the history's index, its new UUID.
--
-- Stores the new UUID, and starts to make the whole stream pending again, because revisions that count as stored may be
-- only in the old index. Returns 0 if the state has changed meanwhile.
function api.note_history_index(_, args)
  if text(redis.call('HGET', STATE, 'historyUuid')) ~= args[1] then return 0 end
  redis.call('HSET', STATE, 'historyUuid', args[2], 'historyEpoch', digits(next_number()), 'historyFrom', '0')
  retry_failed_history()
  return 1
end

-- ARGV: known UUID of the history's index.
--
-- Records that this index is lost. The stream is then not trimmed until all its revisions are pending for a new index.
-- Returns the first revision of the stream; nil if the state has changed meanwhile.
function api.replace_history_index(_, args)
  if text(redis.call('HGET', STATE, 'historyUuid')) ~= args[1] then return nil end
  local first = entry('XRANGE', '-', '+')
  redis.call('HDEL', STATE, 'historyUuid')
  local before = first and revision_of(first[1]) or digits(next_number())
  redis.call('HSET', STATE, 'historyFrom', '0', 'historyLostAt', now_ms(), 'historyBefore', before)
  api.note_gap(nil, {})
  return before
end

-- ARGV: maximum number of stream entries to read.
--
-- Makes the next entries of the stream pending for a new index of the history. Returns the number of entries read,
-- which is 0 once none are left.
function api.restore_history(_, args)
  local from = redis.call('HGET', STATE, 'historyFrom')
  if not from then return 0 end
  local found = redis.call('XRANGE', CHANGES, '(' .. from .. '-0', '+', 'COUNT', args[1])
  if #found == 0 then
    redis.call('HDEL', STATE, 'historyFrom')
    return 0
  end
  for _, change in ipairs(found) do
    local revision = revision_of(change[1])
    if not redis.call('ZSCORE', FAILED_HISTORY, revision) then
      set_pending_history(revision, change_of(change).org)
    end
  end
  redis.call('HSET', STATE, 'historyFrom', revision_of(found[#found][1]))
  return #found
end
