/**
 * Shares one download between its callers, and tries again after a failure. React's `use` would wait for a frame even
 * for a promise that has settled, unless the promise has these two fields.
 */
export function loadOnce<Value>(load: () => Promise<Value>): () => Promise<Value> {
  let shared: Promise<Value> | undefined;
  return () => {
    if (shared !== undefined) return shared;
    const loading = (shared = load());
    loading.then(
      (value) => void Object.assign(loading, { status: "fulfilled", value }),
      () => (shared = undefined),
    );
    return loading;
  };
}
