-- Reads for an export or a manifest (a list of plan IDs and revisions), a page at a time.

-- ARGV: org, all ('1' or empty), after, upTo (revisions), plans, bytes.
--
-- Reads the next plans that the caller may see by revision, above `after` and up to `upTo`: at most `plans`, and at
-- most `bytes` of bodies unless it is one plan. Returns the revision and the body of each; an empty list at the end.
function api.page(_, args)
  local org, all, after, up_to, count, left = args[1], args[2] == '1', args[3], args[4], args[5], tonumber(args[6])
  local plans = all and PLANS or plans_of(org)
  local found = redis.call('ZRANGEBYSCORE', plans, '(' .. after, up_to, 'WITHSCORES', 'LIMIT', 0, count)
  local answer = {}
  for i = 1, #found, 2 do
    local key = plan_key(found[i])
    left = left - redis.call('HSTRLEN', key, 'body')
    if #answer > 0 and left < 0 then break end
    push(answer, digits(tonumber(found[i + 1])), redis.call('HGET', key, 'body'))
  end
  return answer
end

-- ARGV: org, all ('1' or empty), after (a revision), maximum number of plans.
--
-- Returns the store's newest revision, then the id and the revision of the next plans that the caller may see.
function api.manifest(_, args)
  local plans = args[2] == '1' and PLANS or plans_of(args[1])
  local found = redis.call('ZRANGEBYSCORE', plans, '(' .. args[3], '+inf', 'WITHSCORES', 'LIMIT', 0, args[4])
  return { redis.call('HGET', STATE, 'head') or '0', found }
end
