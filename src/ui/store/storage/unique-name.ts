/** Returns the title, with a number such as " (2)" added if it is taken. */
export function toUniqueName(title: string, takenNames: ReadonlySet<string>, maxLength: number): string {
  for (let n = 1; ; n++) {
    const suffix = n === 1 ? '' : ` (${n})`;
    const name = `${title.slice(0, maxLength - suffix.length).trim()}${suffix}`;
    if (!takenNames.has(name)) return name;
  }
}
