/** Undoes what programs between sender and reader do to a link. */

/** Escaped twice is common; more often than this nobody does it by accident. */
const MAX_ESCAPES = 4;

/** Ends a sentence, a quotation or markup, and no link that people read. */
const BEHIND = '.,;:!?\'"’”»›…*~`)]}>|\\-_/&';

/** What stands behind `#`, of a whole link too, as it was before it was escaped, broken into lines or put into a sentence. */
export function cleanUpHash(text: string): string {
  let clean = text;
  for (let i = 0; i < MAX_ESCAPES; i++) {
    clean = clean.replaceAll(/&(amp|#38|#x26);/gi, '&').replaceAll(/(%[0-9a-f]{2})+/gi, unescaped);
  }
  // What is not seen: spaces without a width, hyphens that are shown at the end of a line alone.
  clean = clean.replaceAll(/\p{Cf}|(?!\s)\p{Cc}/gu, '');
  // Hyphens that do not break, and the sign of subtraction.
  clean = clean.replaceAll(/[\u2010\u2011\u2212]/g, '-');
  clean = clean.replaceAll(/\s+/g, (gap) => (/[\r\n\u2028\u2029]/.test(gap) ? '' : ' '));
  const link = afterHash(clean).trim();
  // A run knows its own length; see `payload/envelope.ts`.
  return /^\d/.test(link) ? link.replaceAll(' ', '') : withoutSentence(link);
}

function afterHash(text: string): string {
  const at = text.indexOf('#');
  // A whole link, or just the `#`.
  return at === 0 || /[/:.]/.test(text.slice(0, Math.max(at, 0))) ? text.slice(at + 1) : text;
}

/** A blank ends the link, but for one beside a sign that goes on with it: `seed=7 & servers=9`. */
function withoutSentence(link: string): string {
  const joined = link
    .replaceAll(/[–—]/g, '-')
    .replaceAll(/ ?(=|:(?=\d)) ?/g, '$1')
    .replaceAll(/ ?([?&]) ?(?=[\w-]+=)/g, '$1');
  const [alone = ''] = joined.split(' ', 1);
  let { length } = alone;
  while (length > 0 && BEHIND.includes(alone[length - 1]!)) length--;
  return alone.slice(0, length);
}

/** As it is, where it stands for no character. */
function unescaped(escapes: string): string {
  try {
    return decodeURIComponent(escapes);
  } catch {
    return escapes;
  }
}
