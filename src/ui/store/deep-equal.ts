/** Whether two plain data values are equal, regardless of the order of their keys. */
export function deepEqual(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [keysOfA, keysOfB] = [Object.keys(a), Object.keys(b)];
  return (
    keysOfA.length === keysOfB.length &&
    keysOfA.every((name) => Object.hasOwn(b, name) && deepEqual((a as Fields)[name], (b as Fields)[name]))
  );
}

type Fields = Record<string, unknown>;
