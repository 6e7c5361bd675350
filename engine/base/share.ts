/**
 * Structural sharing: returns `after`, reusing every subtree of `before` that is deeply equal.
 *
 * Data from a worker is a deep copy, and selectors compare by identity, so without this each keyframe would rerender
 * everything. For plain data only: objects, arrays and primitives.
 */
export function share<T>(before: unknown, after: T): T;
export function share(before: unknown, after: unknown): unknown {
  if (Object.is(before, after)) return before;
  if (!isObject(before) || !isObject(after) || Array.isArray(before) !== Array.isArray(after)) return after;
  const keys = Object.keys(after);
  let same = Object.keys(before).length === keys.length;
  const shared: Record<string, unknown> = Array.isArray(after) ? ([] as object as Record<string, unknown>) : {};
  for (const key of keys) {
    const kept = share(before[key], after[key]);
    if (!Object.is(kept, before[key]) || !Object.hasOwn(before, key)) same = false;
    shared[key] = kept;
  }
  return same ? before : shared;
}

/** Deep equality of plain data. Unlike `share`, it copies nothing and stops at the first difference. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (!isObject(a) || !isObject(b) || Array.isArray(a) !== Array.isArray(b)) return false;
  if (Array.isArray(a)) return a.length === b["length"] && a.every((item, i) => isEqual(item, b[i]));
  for (const key in a) if (!isEqual(a[key], b[key])) return false;
  for (const key in b) if (a[key] === undefined && b[key] !== undefined) return false;
  return true;
}

/** Arrays count as objects keyed by index. */
function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null;
}
