/** Finds text that says again what the headline above it says. */

const FILLERS = new Set(
  'a an the and or so but is are was were be has have had of to in on at for with its it now this that then'.split(' '),
);
/** A sentence with this share of a headline's words repeats the headline. */
const REPEATED_SHARE = 0.8;

/** Words lose their endings, so that "crashes" matches "has crashed". */
const stemsOf = (text: string): readonly string[] =>
  (text.toLowerCase().match(/[\p{L}\d_=+]+/gu) ?? [])
    .filter((word) => word !== 's' && !FILLERS.has(word))
    .map((word) => word.replace(/(?<=\p{L}{3})(?:ing|ed|es|e|s)$/u, ''));

/** Whether the text contains the headline, or begins with a sentence that has nearly all of its words. */
export function repeatsHeadline(headline: string, text: string): boolean {
  const stems = new Set(stemsOf(headline));
  const openingStems = new Set(stemsOf(text.split(/(?<=[.!?])\s/)[0]!));
  const sharedCount = [...stems].filter((stem) => openingStems.has(stem)).length;
  return sharedCount >= REPEATED_SHARE * stems.size || text.toLowerCase().includes(headline.toLowerCase());
}
