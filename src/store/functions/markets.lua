-- What organizations declare about their markets. Declarations are not plans, so they are not in the stream of changes.
--
-- `markets`        hash: organization -> number of its last declaration
-- `markets:<org>`  hash: <state>:<year>:<part> -> the part as JSON

do
  local MAX_PARTS = 1000
  local MAX_BYTES = 64 * 1024 * 1024

  -- ARGV: org, '1' if memory is tight (or empty), then the field and JSON of each part; `[]` removes one. Returns the
  -- number of the write; or, without writing, `limit` if the organization would exceed its limits, and `memory` if its
  -- declarations would grow while memory is tight.
  function api.declare_market(_, args)
    local key = ROOT .. 'markets:' .. args[1]
    local sizes, parts, bytes, before = {}, 0, 0, 0
    for _, field in ipairs(redis.call('HKEYS', key)) do sizes[field] = redis.call('HSTRLEN', key, field) end
    for _, size in pairs(sizes) do before = before + size end
    for i = 3, #args, 2 do sizes[args[i]] = args[i + 1] ~= '[]' and #args[i + 1] or nil end
    for _, size in pairs(sizes) do parts, bytes = parts + 1, bytes + size end
    if parts > MAX_PARTS or bytes > MAX_BYTES then return 'limit' end
    if args[2] == '1' and bytes > before then return 'memory' end
    for i = 3, #args, 2 do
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

  -- ARGV: org, state, and the most years. Returns the JSON of the state's ZIP codes in the newest years, oldest first.
  function api.read_zip_codes(_, args)
    local key, fields = ROOT .. 'markets:' .. args[1], {}
    for _, field in ipairs(redis.call('HKEYS', key)) do
      if field:match('^(%u+):%d+:zipCodes$') == args[2] then fields[#fields + 1] = field end
    end
    if #fields == 0 then return {} end
    table.sort(fields)
    return redis.call('HMGET', key, unpack(fields, math.max(1, #fields - args[3] + 1)))
  end

  -- ARGV: org, or empty for all. Returns the newest number, the head, a revision from which on the organization has no
  -- later change, the number of its last declaration, and the epoch.
  function api.market_state(_, args)
    local org = args[1]
    local state = redis.call('HMGET', STATE, 'number', 'head', 'epoch')
    local head = state[2] or '0'
    local newest = org == '' and head or redis.call('ZRANGE', changes_of(org), -1, -1)[1]
    if not newest then
      -- Its changes, if it had any, were trimmed.
      local first = entry('XRANGE', '-', '+')
      newest = first and revision_of(first[1]) or head
    end
    return { state[1] or '0', head, newest, redis.call('HGET', ROOT .. 'markets', org) or '0', state[3] or '0' }
  end

  -- ARGV: org (or empty for all), set, cursor. Returns the next cursor and a page of the organization's plans in the
  -- set: `failed`, `pending`, or `doubted`, which has all plans if a lost index is being replaced, and else none.
  function api.unindexed(_, args)
    local org, set, cursor = args[1], args[2], args[3]
    local command, key = 'ZSCAN', org == '' and PENDING or pending_of(org)
    if set == 'failed' then command, key = 'HSCAN', FAILED end
    if set == 'doubted' then
      if cursor == '0' and redis.call('HEXISTS', STATE, 'seedDoubts') == 0 then return { '0', {} } end
      key = org == '' and PLANS or plans_of(org)
    end
    local found, plans = redis.call(command, key, cursor, 'COUNT', 1000), {}
    for i = 1, #found[2], 2 do
      local plan = found[2][i]
      if set ~= 'failed' or org == '' or redis.call('HGET', plan_key(plan), 'org') == org then
        plans[#plans + 1] = plan
      end
    end
    return { found[1], plans }
  end
end
