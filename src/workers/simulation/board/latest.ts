/** Calls `create` only if the query differs from the previous one. */
export function keepLatest<Query, Value>(create: (query: Query) => Value): (query: Query) => Value {
  let latest: { readonly key: string; readonly value: Value } | null = null;
  return (query) => {
    const key = JSON.stringify(query);
    if (latest?.key !== key) latest = { key, value: create(query) };
    return latest.value;
  };
}
