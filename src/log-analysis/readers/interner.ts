export type Interner = (text: string) => string;

/** Returns one shared copy of each text. A slice of a line would keep its whole chunk of the input in memory. */
export function createInterner(): Interner {
  const copies = new Map<string, string>();
  return (text) => {
    let copy = copies.get(text);
    if (copy === undefined) copies.set((copy = JSON.parse(JSON.stringify(text)) as string), copy);
    return copy;
  };
}
