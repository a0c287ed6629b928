-- Dead letters: messages that have failed, moved here from RabbitMQ until somebody redrives (retries) or drops them. A
-- plan or revision is pending while it waits to be indexed, and failed once the index has rejected it.

local function dead_letter_key(id)
  return ROOT .. 'dead-letter:' .. id
end

local function dead_letters_of(queue)
  return queue == '' and DEAD_LETTERS or DEAD_LETTERS .. ':' .. queue
end

local function remove_dead_letter(id)
  local key = dead_letter_key(id)
  local fields = redis.call('HMGET', key, 'queue', 'bytes')
  if not fields[1] then return 0 end
  redis.call('ZREM', DEAD_LETTERS, id)
  redis.call('ZREM', dead_letters_of(fields[1]), id)
  -- Store formats 1 and 2 kept the letters that were waiting for a redrive in this set.
  redis.call('ZREM', DEAD_LETTERS .. ':redrive', id)
  redis.call('HINCRBY', STATE, 'deadLetterBytes', -fields[2])
  redis.call('DEL', key)
  return 1
end

-- Stores a letter. `summary` and `message` are JSON.
local function add_dead_letter(id, queue, plan, revision, summary, message, bytes)
  local number = digits(next_number())
  redis.call('HSET', dead_letter_key(id), 'number', number, 'queue', queue, 'plan', plan, 'revision', revision,
    'summary', summary, 'message', message, 'bytes', bytes)
  redis.call('ZADD', DEAD_LETTERS, number, id)
  redis.call('ZADD', dead_letters_of(queue), number, id)
  redis.call('HINCRBY', STATE, 'deadLetterBytes', bytes)
end

-- Estimates a letter's memory. The constant stands for its other fields and keys.
local function dead_letter_bytes(summary, message)
  return #summary + #message + 512
end

-- ARGV:
-- - the letter's ID, queue, plan ID, revision, summary (JSON), and message (JSON), as six arguments
-- - maximum number of stored letters
-- - maximum bytes of all stored letters
--
-- Stores the letter. Returns `stored`, `kept` if it was stored before, or `full` if there is no room.
function api.store_dead_letter(_, args)
  local id, queue, plan, revision, summary, message = unpack(args, 1, 6)
  if redis.call('EXISTS', dead_letter_key(id)) == 1 then return 'kept' end
  local bytes = dead_letter_bytes(summary, message)
  local taken = tonumber(redis.call('HGET', STATE, 'deadLetterBytes') or '0')
  if redis.call('ZCARD', DEAD_LETTERS) >= tonumber(args[7]) or taken + bytes > tonumber(args[8]) then
    return 'full'
  end
  add_dead_letter(id, queue, plan, revision, summary, message, bytes)
  return 'stored'
end

-- ARGV:
-- - a revision that the history (the index of all revisions) has rejected
-- - the reason for the rejection
-- - the plan's ID
-- - the dead letter's ID, summary (JSON), and message (JSON), as three arguments
--
-- Moves a revision from pending to failed, and stores the letter. Does nothing if it is not pending, because the
-- history has it already. These letters need no limit of their own, because each failed revision stays in the Redis
-- stream of changes, whose size is limited. If the revision is stored later, mark_history clears the failure.
function api.fail_history(_, args)
  local revision, reason, plan, id, summary, message = unpack(args, 1, 6)
  if redis.call('ZREM', PENDING_HISTORY, revision) == 0 then return 0 end
  redis.call('ZADD', FAILED_HISTORY, revision, revision)
  redis.call('HSET', REASONS_HISTORY, revision, reason)
  -- The revision may have failed before, and was retried without a redrive.
  remove_dead_letter(id)
  add_dead_letter(id, 'history', plan, revision, summary, message, dead_letter_bytes(summary, message))
  return 1
end

-- ARGV:
-- - a queue, or empty for all queues
-- - the sequence number after which to start
-- - maximum number of letters
--
-- Returns a flat list with each letter's sequence number and summary, in the order in which the letters were stored.
function api.list_dead_letters(_, args)
  local found = redis.call('ZRANGE', dead_letters_of(args[1]), '(' .. args[2], '+inf', 'BYSCORE', 'LIMIT', 0, args[3])
  local answer = {}
  for _, id in ipairs(found) do
    push(answer, unpack(redis.call('HMGET', dead_letter_key(id), 'number', 'summary')))
  end
  return answer
end

-- Stores a dead letter for a plan that a consumer took by a claim (claims.lua), so that RabbitMQ has no message to
-- dead-letter. The limits on letters do not apply, because a plan has at most one for each revision.
local function store_rejection(plan, revision, reason, attempts)
  local id = string.sub(redis.sha1hex(plan .. '\n' .. revision), 1, 32)
  local now = math.floor(now_us() / 1000)
  local summary = { id = id, queue = 'search', reason = reason, attempts = attempts, firstMs = now, lastMs = now,
    storedMs = now, plan = plan, revision = revision }
  local message = { contentType = 'application/json', headers = {}, encoding = 'utf-8',
    content = cjson.encode({ plan = plan, revision = revision, trace = '' }) }
  api.store_dead_letter(nil, { id, 'search', plan, revision, cjson.encode(summary), cjson.encode(message), math.huge,
    math.huge })
end

-- ARGV: the letter's ID.
--
-- Makes the plan or revision of a letter pending again, and removes the letter. A failed plan gets back its former
-- score in PENDING, its oldest unsearchable revision. Returns 1; 0 if there is no such letter, or its message is
-- unreadable.
function api.redrive_dead_letter(_, args)
  local fields = redis.call('HMGET', dead_letter_key(args[1]), 'queue', 'plan', 'revision')
  local queue, plan, revision = unpack(fields, 1, 3)
  if queue == 'history' and revision ~= '' then
    if clear_failed_history(revision) then retry_revision(revision) end
  elseif queue == 'search' and plan ~= '' then
    local failed = redis.call('HGET', FAILED, plan)
    if failed then retry_plan(plan, redis.call('HGET', plan_key(plan), 'org'), failed) end
    request_write(plan)
  else
    return 0
  end
  return remove_dead_letter(args[1])
end

-- ARGV: the letter's ID.
--
-- Returns 0 if there is no such letter. Dropping the letter of a revision that the history has rejected abandons the
-- revision, which then no longer prevents trimming.
function api.drop_dead_letter(_, args)
  local fields = redis.call('HMGET', dead_letter_key(args[1]), 'queue', 'revision')
  if fields[1] == 'history' and clear_failed_history(fields[2]) then api.note_gap(nil, {}) end
  return remove_dead_letter(args[1])
end

-- ARGV: a queue that was lost with its messages.
--
-- If it was a queue of retries or dead letters, nothing would retry the failed plans any more, so all of them become
-- pending again.
function api.note_loss(_, args)
  redis.call('HSET', ROOT .. 'losses', args[1], now_ms())
  local kind = string.match(args[1], '^search%.(%a+)')
  if kind == 'retry' or kind == 'dead' then retry_failed() end
end
