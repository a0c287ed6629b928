/**
 * `./dev test --qualified-keys` preloads this into every process. The store then gives each new plan and object a
 * qualified key, as if another organization had all IDs (see `src/keys.ts`).
 *
 * It adds to the text of the Redis library while that is read, so the product needs no setting for it.
 */
const addition = `
do
  local find_usual_plan, find_usual_objects = find_plan, find_objects

  find_plan = function(id, org)
    local key = find_usual_plan(id, org)
    return text(redis.call('HGET', plan_key(key), 'org')) == org and key or qualify(id, org)
  end

  find_objects = function(ids, org)
    local keys, owners = find_usual_objects(ids, org)
    for i, id in ipairs(ids) do
      if not owners[i] then keys[i] = qualify(id, org) end
    end
    return keys, owners
  end
end
`;

const openFile = Bun.file;

Bun.file = (path, options) => {
  const file = openFile(path, options);
  if (!String(path).endsWith('/src/store/functions/keys.lua')) return file;
  return { text: async () => (await file.text()) + addition };
};
