-- Requests to write plans and revisions to Elasticsearch again. Until that is done, they are pending. A plan's score in
-- `pending` is normally its oldest unsearchable revision. `backfill` is the queue of plans that a rebuild waits for.

-- ARGV:
-- - '1' to also add the plans to `backfill`, or else empty
-- - the remaining arguments: plan IDs
--
-- Requests a repair of each plan, even if it is unknown, or pending already: a consumer may have read it before the
-- request. Its score in `pending` becomes 0, because no revision is known to be searchable any more. Plans that the
-- index has rejected are skipped, since they would be rejected again. Returns the number of requested repairs.
function api.request_repair(_, args)
  local requested = 0
  for _, plan in ipairs({ unpack(args, 2) }) do
    if redis.call('HEXISTS', FAILED, plan) == 0 then
      redis.call('HSET', REPAIR, plan, digits(next_number()))
      set_pending(plan, redis.call('HGET', plan_key(plan), 'org'), 'LT', 0)
      if args[1] == '1' then redis.call('ZADD', BACKFILL, 'NX', 0, plan) end
      request_write(plan)
      requested = requested + 1
    end
  end
  return requested
end

-- ARGV: revisions.
--
-- Queues the revisions to be written again to the history, the index of all revisions. Skips revisions that are no
-- longer in the Redis stream of changes. Returns the number of queued revisions.
function api.request_history(_, args)
  local requested = 0
  for _, revision in ipairs(args) do
    if retry_revision(revision) then requested = requested + 1 end
  end
  return requested
end
