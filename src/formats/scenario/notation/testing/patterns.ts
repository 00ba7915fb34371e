import { matchesOf, type Phrase, type SlotFinder } from '../patterns/patterns.ts';
import { tokenize } from '../source/tokens.ts';

/** Returns "example, pattern N" for each pattern that is not the first to read any of the lines. */
export function unusedPatterns<Meaning>(
  phrases: readonly Phrase<Meaning>[],
  lines: readonly string[],
  slotsOf: (meaning: Meaning) => SlotFinder,
): readonly string[] {
  const patterns = phrases.flatMap(({ meaning, example, patterns: own }) =>
    own.map((pattern, i) => ({ pattern, slotOf: slotsOf(meaning), label: `${example}, pattern ${i + 1}` })),
  );
  const used = lines
    .map(tokenize)
    .map((tokens) =>
      patterns.find(({ pattern, slotOf }) =>
        [...matchesOf(pattern, tokens, slotOf, { position: 0, slots: [] })].some(({ end }) => end === tokens.length),
      ),
    );
  return patterns.filter((pattern) => !used.includes(pattern)).map(({ label }) => label);
}
