-- What organizations declare about their markets. Declarations are not plans, so they are not in the stream of changes.
--
-- `markets`        hash: organization -> number of its last declaration
-- `markets:<org>`  hash: <state>:<year>:<part> -> the part as JSON

do
  local MAX_PARTS = 1000
  local MAX_BYTES = 64 * 1024 * 1024

  -- ARGV: org, then the field and JSON of each part; `[]` removes one. Returns the number of the write, or an empty
  -- string, without writing, if the organization would exceed its limits.
  function api.declare_market(_, args)
    local key = ROOT .. 'markets:' .. args[1]
    local sizes, parts, bytes = {}, 0, 0
    for _, field in ipairs(redis.call('HKEYS', key)) do sizes[field] = redis.call('HSTRLEN', key, field) end
    for i = 2, #args, 2 do sizes[args[i]] = args[i + 1] ~= '[]' and #args[i + 1] or nil end
    for _, size in pairs(sizes) do parts, bytes = parts + 1, bytes + size end
    if parts > MAX_PARTS or bytes > MAX_BYTES then return '' end
    for i = 2, #args, 2 do
      if sizes[args[i]] then redis.call('HSET', key, args[i], args[i + 1]) else redis.call('HDEL', key, args[i]) end
    end
    local number = digits(next_number())
    redis.call('HSET', ROOT .. 'markets', args[1], number)
    return number
  end

  -- ARGV: org, and fields. Returns the JSON of each; nil for those that are not declared.
  function api.read_market(_, args)
    return redis.call('HMGET', ROOT .. 'markets:' .. args[1], unpack(args, 2))
  end
end
