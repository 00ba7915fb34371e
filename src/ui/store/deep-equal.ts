/** Whether two values of plain data are equal, in whatever order their names stand. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [names, others] = [Object.keys(a), Object.keys(b)];
  return (
    names.length === others.length &&
    names.every((name) => Object.hasOwn(b, name) && deepEqual((a as Fields)[name], (b as Fields)[name]))
  );
}

type Fields = Record<string, unknown>;
