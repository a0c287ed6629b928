/**
 * Completes `URLSearchParams` in Safari 16, which has no `size`, and silently ignores a value in `has` and `delete`. No
 * check can tell these from the members of a `Map`, so they must be safe to use.
 */
if (new URLSearchParams('a=1').has('a', '2')) {
  const { prototype } = URLSearchParams;
  const deleteAll = prototype.delete;

  prototype.has = function (name, value) {
    return this.getAll(name).some((each) => value === undefined || each === value);
  };

  prototype.delete = function (name, value) {
    if (value === undefined) return deleteAll.call(this, name);
    const entries = [...this];
    for (const [key] of entries) deleteAll.call(this, key);
    for (const [key, each] of entries) if (key !== name || each !== value) this.append(key, each);
  };

  Object.defineProperty(prototype, 'size', {
    get() {
      return [...this].length;
    },
  });
}
