-- Shares Elasticsearch's memory among the costly searches of all API processes: see search-turns.ts. A turn is one
-- search's reservation of memory. Its owner is usually the organization that sent the search. The keys begin with
-- `lease:`, so that a backup leaves them out.

-- ARGV:
-- - the owner
-- - the turn, as '<bytes to reserve> <id>'
-- - maximum bytes of all running turns together
-- - milliseconds after which a running turn expires
-- - patienceMs: how long a waiting owner keeps its place in line without asking again
--
-- Returns 1 if the search may run. Returns 0 if the owner must wait in line, and ask again within patienceMs.
function api.take_search_turn(_, args)
  local owner, turn, max_bytes, lease_ms = args[1], args[2], tonumber(args[3]), tonumber(args[4])
  local running, line, asked = ROOT .. 'lease:searches', ROOT .. 'lease:searches:line', ROOT .. 'lease:searches:asked'
  local now = now_us()
  local ends = now + 1000 * lease_ms
  local function leave_line(name)
    redis.call('ZREM', line, name)
    redis.call('ZREM', asked, name)
  end
  local function bytes_of(name) return tonumber(string.match(name, '^%d+')) end

  correct_times(running, ends, ends)
  correct_times(line, now, now)
  correct_times(asked, now, now)
  redis.call('ZREMRANGEBYSCORE', running, '-inf', digits(now))
  redis.call('ZADD', line, 'NX', digits(now), owner)
  redis.call('ZADD', asked, digits(now), owner)
  for _, gone in ipairs(redis.call('ZRANGE', asked, '-inf', digits(now - 1000 * args[5]), 'BYSCORE')) do
    leave_line(gone)
  end

  local bytes = bytes_of(turn)
  for _, other in ipairs(redis.call('ZRANGE', running, 0, -1)) do bytes = bytes + bytes_of(other) end
  -- Nobody passes the first in line, or small searches could keep a large one waiting forever.
  local begins = bytes <= max_bytes and redis.call('ZRANK', line, owner) == 0
  if begins then
    leave_line(owner)
    redis.call('ZADD', running, digits(ends), turn)
  end
  for _, key in ipairs { running, line, asked } do redis.call('PEXPIRE', key, lease_ms) end
  return begins and 1 or 0
end

-- ARGV: turn, milliseconds.
--
-- Sets a running turn to expire that many milliseconds from now.
function api.end_search_turn(_, args)
  local running = ROOT .. 'lease:searches'
  redis.call('ZADD', running, 'XX', digits(now_us() + 1000 * args[2]), args[1])
  redis.call('PEXPIRE', running, args[2], 'GT')
end
