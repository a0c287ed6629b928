-- Registers the functions of the library. `@prefix@` is the name of the library, with a hash of its source. So
-- processes of different versions each call their own functions.
--
-- When Redis has no memory left, it rejects functions that may write, except with the flag `allow-oom`. Functions need
-- this flag if they free memory or continue existing work: otherwise no memory could be freed, and acknowledged writes
-- would not reach the index.
--
-- A store of format 2 is read as it is, and is converted before the first function that may write to it (upgrade.lua).
-- So a command works on it even if no process has started. On a store of any other format than FORMAT, only `upgrade`
-- and `restore` run.

local function register(name, flags)
  redis.register_function { function_name = '@prefix@_' .. name, flags = flags, callback = function(keys, args)
    use_keys(keys[1])
    local format = format_of_store()
    if format == 2 then
      if flags[1] ~= 'no-writes' and name ~= 'restore' then convert_format_2() end
    elseif format ~= FORMAT and name ~= 'upgrade' and name ~= 'restore' then
      return redis.error_reply('FORMAT ' .. format)
    end
    return api[name](keys, args)
  end }
end

-- Aliases that are registered with `allow-oom`, so that deletions work when Redis is out of memory.
api.commit_freeing = api.commit
api.transact_freeing = api.transact
