/** What word processors, chats and web pages make of JSON becomes plain again. Nothing changes its place. */

/** Texts in double quotes and comments first: what stands in them stays. */
const PARTS =
  /"(?:[^"\\\r\n]|\\.)*"?|\/\/.*|\/\*[^]*?(?:\*\/|$)|„[^“”„«»"\r\n]*“|[“”„«][^“”„«»"\r\n]*[”»]|```\w*|[^\S \t\r\n]|\p{Cf}/gu;

/**
 * Typographic quotes around a text become straight ones. Blanks of other kinds, characters that nobody sees and the
 * fences of Markdown become blanks.
 */
export function toPlainText(text: string): string {
  return text.replaceAll(PARTS, (part) => {
    if (/^["/]/.test(part)) return part;
    return /^[“”„«]/.test(part) ? `"${part.slice(1, -1)}"` : ' '.repeat(part.length);
  });
}

/** How Unicode names a character that nobody sees: U+200B. */
export const codePointLabel = (character: string): string =>
  `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;
