const DEFAULT_CAPACITY = 500;

/** Keeps recent drawings, because pictures repeat most of their parts. A key must have everything that `draw` depends on. */
export function createDrawingCache<Drawing>(
  capacity = DEFAULT_CAPACITY,
): (key: string, draw: () => Drawing) => Drawing {
  const drawings = new Map<string, Drawing>();
  return (key, draw) => {
    if (drawings.size > capacity) drawings.clear();
    if (!drawings.has(key)) drawings.set(key, draw());
    return drawings.get(key)!;
  };
}
