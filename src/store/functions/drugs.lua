-- Drug lists and drug names. Like market declarations (markets.lua), they are not in the stream of changes. Instead,
-- each write raises the organization's sequence number in the hash `markets`.
--
-- `drugs:<org>`  hash: <state>:<year>:<insurer> -> the insurer's lists as JSON; `names` -> the names as JSON

do
  local MAX_FIELDS = 5000
  local MAX_BYTES = 256 * 1024 * 1024
  -- One market (a state and year) has lower limits, because a quote loads all of its lists.
  local MAX_MARKET_FIELDS = 100
  local MAX_MARKET_BYTES = 16 * 1024 * 1024

  -- ARGV:
  -- - an organization
  -- - '1' if Redis is short of memory, or else empty
  -- - a field of `drugs:<org>`
  -- - the field's new JSON, or empty to remove the field
  --
  -- Returns the write's sequence number. A refused write returns `limit` if it would exceed one of the limits above, or
  -- `memory` if the field would grow while Redis is short of memory.
  function api.write_drugs(_, args)
    local key, field, json = ROOT .. 'drugs:' .. args[1], args[3], args[4]
    if json == '' then
      redis.call('HDEL', key, field)
    else
      local market = field:sub(1, 8)
      local fields, bytes, market_fields, market_bytes = 1, #json, 1, #json
      for _, other in ipairs(redis.call('HKEYS', key)) do
        if other ~= field then
          local size = redis.call('HSTRLEN', key, other)
          fields, bytes = fields + 1, bytes + size
          if other:sub(1, 8) == market then market_fields, market_bytes = market_fields + 1, market_bytes + size end
        end
      end
      if fields > MAX_FIELDS or bytes > MAX_BYTES then return 'limit' end
      if market_fields > MAX_MARKET_FIELDS or market_bytes > MAX_MARKET_BYTES then return 'limit' end
      if args[2] == '1' and #json > redis.call('HSTRLEN', key, field) then return 'memory' end
      redis.call('HSET', key, field, json)
    end
    local number = digits(next_number())
    redis.call('HSET', ROOT .. 'markets', args[1], number)
    return number
  end

  -- ARGV: an organization, and a field of `drugs:<org>`.
  --
  -- Returns the field's JSON, or nil if there is no such field.
  function api.read_drugs(_, args)
    return redis.call('HGET', ROOT .. 'drugs:' .. args[1], args[2])
  end

  -- ARGV: an organization, and a market's prefix, such as `TX:2026:`.
  --
  -- Returns the names of the fields with that prefix, one for each insurer that has drug lists in the market.
  function api.list_drugs(_, args)
    local fields = {}
    for _, field in ipairs(redis.call('HKEYS', ROOT .. 'drugs:' .. args[1])) do
      if field:sub(1, 8) == args[2] then fields[#fields + 1] = field end
    end
    return fields
  end
end
