-- What organizations declare about their markets. A market is one state and plan year. Its declaration has parts, such
-- as its ZIP codes and its optional plans. Those count toward the benchmark premium for the tax credit, but are never
-- reported as missing. Declarations are not plans, so they are not in the stream of changes.
--
-- `markets`        hash: organization -> sequence number of its last write of a declaration or of drug data
-- `markets:<org>`  hash: <state>:<year>:<part> -> the part as JSON

-- What a transaction needs to update declarations.
local declarations = {}

do
  local MAX_PARTS = 1000
  local MAX_BYTES = 64 * 1024 * 1024
  -- The `maxItems` of `optionalPlans` in the contract.
  local MAX_OPTIONAL = 5000

  local function markets_of(org)
    return ROOT .. 'markets:' .. org
  end

  -- `parts` has the JSON of each field; `[]` removes one. Returns whether the organization would stay within its
  -- limits, and whether its declarations would grow.
  local function measure(org, parts)
    local key = markets_of(org)
    local sizes, count, bytes, before = {}, 0, 0, 0
    for _, field in ipairs(redis.call('HKEYS', key)) do sizes[field] = redis.call('HSTRLEN', key, field) end
    for _, size in pairs(sizes) do before = before + size end
    for field, json in pairs(parts) do sizes[field] = json ~= '[]' and #json or nil end
    for _, size in pairs(sizes) do count, bytes = count + 1, bytes + size end
    return count <= MAX_PARTS and bytes <= MAX_BYTES, bytes > before
  end

  function declarations.write(org, parts, number)
    local key = markets_of(org)
    for field, json in pairs(parts) do
      if json ~= '[]' then redis.call('HSET', key, field, json) else redis.call('HDEL', key, field) end
    end
    redis.call('HSET', ROOT .. 'markets', org, number)
  end

  -- Returns the stored list of optional plans, without these ids.
  local function optional_without(org, field, ids)
    local omitted, kept = {}, {}
    for _, id in ipairs(ids) do omitted[id] = true end
    for _, id in ipairs(cjson.decode(redis.call('HGET', markets_of(org), field) or '[]')) do
      if not omitted[id] then kept[#kept + 1] = id end
    end
    return kept
  end

  -- `additions` maps fields to plan IDs. Returns each field's list of optional plans with those IDs added, as JSON; nil
  -- if that would exceed a limit. MAX_OPTIONAL applies to these lists together, which bounds the work.
  function declarations.with_optional(org, additions)
    local parts, count = {}, 0
    for field, ids in pairs(additions) do
      local list = optional_without(org, field, ids)
      push(list, unpack(ids))
      count = count + #list
      if count > MAX_OPTIONAL then return nil end
      parts[field] = cjson.encode(list)
    end
    return (count == 0 or measure(org, parts)) and parts or nil
  end

  -- ARGV:
  -- - an organization
  -- - '1' if Redis is short of memory, or else empty
  -- - the field of `markets:<org>` that lists the market's optional plans
  -- - the plan IDs to remove from that list, as JSON; ignored if this call also replaces the list
  -- - the remaining arguments: pairs of a field and its new JSON, where `[]` removes the field
  --
  -- Returns the write's sequence number. A refused write returns `limit` if the organization would exceed its limits,
  -- or `memory` if its declarations would grow while Redis is short of memory.
  function api.declare_market(_, args)
    local org, optional, parts = args[1], args[3], to_table({ unpack(args, 5) })
    if not parts[optional] and args[4] ~= '[]' and redis.call('HEXISTS', markets_of(org), optional) == 1 then
      local kept = optional_without(org, optional, cjson.decode(args[4]))
      parts[optional] = #kept > 0 and cjson.encode(kept) or '[]'
    end
    local fits, grows = measure(org, parts)
    if not fits then return 'limit' end
    if args[2] == '1' and grows then return 'memory' end
    local number = digits(next_number())
    declarations.write(org, parts, number)
    return number
  end

  -- ARGV: an organization, followed by fields of `markets:<org>`.
  --
  -- Returns a list with each field's JSON, or with nil in its place if the field does not exist.
  function api.read_market(_, args)
    return redis.call('HMGET', markets_of(args[1]), unpack(args, 2))
  end

  -- ARGV: an organization, a state such as `TX`, and the maximum number of years.
  --
  -- Returns the state's declared ZIP codes for the latest years that have any: one JSON text per year, oldest first.
  function api.read_zip_codes(_, args)
    local key, fields = markets_of(args[1]), {}
    for _, field in ipairs(redis.call('HKEYS', key)) do
      if field:match('^(%u+):%d+:zipCodes$') == args[2] then fields[#fields + 1] = field end
    end
    if #fields == 0 then return {} end
    table.sort(fields)
    return redis.call('HMGET', key, unpack(fields, math.max(1, #fields - args[3] + 1)))
  end

  -- ARGV: org, or empty for all.
  --
  -- Returns a list of:
  -- - the store's last sequence number
  -- - the store's newest revision
  -- - a revision after which none of the organization's plans has changed
  -- - the sequence number of the organization's last write of a declaration or of drug data
  -- - the search index's epoch, a number that changes whenever the index is replaced
  function api.market_state(_, args)
    local org = args[1]
    local state = redis.call('HMGET', STATE, 'number', 'head', 'epoch')
    local head = state[2] or '0'
    local newest = org == '' and head or redis.call('ZRANGE', changes_of(org), -1, -1)[1]
    if not newest then
      -- The organization's changes, if it had any, were trimmed, so all are older than the stream's first entry.
      local first = entry('XRANGE', '-', '+')
      newest = first and revision_of(first[1]) or head
    end
    return { state[1] or '0', head, newest, redis.call('HGET', ROOT .. 'markets', org) or '0', state[3] or '0' }
  end

  -- ARGV: an organization (or empty for all), the name of a set, and a Redis scan cursor ('0' to start).
  --
  -- Lists a page of the organization's plans that the search index may lack. Returns {next cursor, {plan IDs}}. The
  -- sets are:
  -- - `failed`: plans that the index has rejected
  -- - `pending`: plans whose latest change is not indexed yet
  -- - `doubted`: all plans while they are being queued for the replacement of a lost index, and otherwise none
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
