-- Reservations of removed objectIds. For an hour, no other organization can take such an id, so that references to it
-- do not lead to somebody else's object.

local reserve, reserved_for, forget_reserved

do
  local RESERVED_S = 3600
  -- Maximum number of reservations for an organization within an hour. A call of `reserve` that exceeds the limit
  -- reserves none of its IDs, but they still count toward the limit.
  local MAX_RESERVED = 100000
  -- Maximum number of reservations that one call deletes.
  local RESERVED_PAGE = 1000

  function reserve(objects, org, now)
    if #objects == 0 then return end
    local counter = RESERVED .. ':count:' .. org
    local count = redis.call('INCRBY', counter, #objects)
    -- With LT, this sets the TTL only on a new counter, or on one whose TTL grew because the clock was set back.
    redis.call('EXPIRE', counter, RESERVED_S, 'LT')
    if count > MAX_RESERVED then return end
    local ends = digits(now + RESERVED_S * 1000000)
    local values, scores = {}, {}
    for i, object in ipairs(objects) do
      values[2 * i - 1], values[2 * i] = object, ends .. ' ' .. org
      scores[2 * i - 1], scores[2 * i] = ends, object
    end
    in_chunks('HSET', RESERVED, values)
    in_chunks('ZADD', RESERVATIONS, scores)
  end

  -- Returns for each object the organization that it is reserved for; false if there is none.
  function reserved_for(objects, now)
    local found = redis.call('HMGET', RESERVED, unpack(objects))
    for i, value in ipairs(found) do
      if value then
        local ends, org = string.match(value, '^(%d+) (.*)$')
        found[i] = tonumber(ends) > now and org
      end
    end
    return found
  end

  -- After the clock was set back, reservations can end more than an hour from now. Shortens a page of them to an hour.
  local function correct_reservations(now)
    local ends = now + RESERVED_S * 1000000
    for _, object in ipairs(correct_times(RESERVATIONS, ends, ends)) do
      local org = string.match(text(redis.call('HGET', RESERVED, object)), '^%d+ (.*)$')
      if org then redis.call('HSET', RESERVED, object, digits(ends) .. ' ' .. org) end
    end
  end

  -- Deletes a page of expired reservations. Returns whether there may be more.
  function forget_reserved(now)
    correct_reservations(now)
    local expired = redis.call('ZRANGE', RESERVATIONS, '-inf', digits(now), 'BYSCORE', 'LIMIT', 0, RESERVED_PAGE)
    if #expired == 0 then return false end
    redis.call('HDEL', RESERVED, unpack(expired))
    redis.call('ZREM', RESERVATIONS, unpack(expired))
    return #expired == RESERVED_PAGE
  end
end
