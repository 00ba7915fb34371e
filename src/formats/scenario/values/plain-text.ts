/** Undoes the changes that word processors, chat apps and web pages make to JSON, while preserving all offsets. */

/** Matches the text to replace. Strings and comments are matched first, so that their content is skipped. */
const TOKENS =
  /"(?:[^"\\\r\n]|\\.)*"?|\/\/.*|\/\*[^]*?(?:\*\/|$)|„[^“”„«»"\r\n]*“|[“”„«][^“”„«»"\r\n]*[”»]|```\w*|[^\S \t\r\n]|\p{Cf}/gu;

/**
 * Replaces typographic quotes around a string with straight quotes. Unusual whitespace, invisible characters and
 * Markdown code fences become spaces.
 */
export function toPlainText(text: string): string {
  return text.replaceAll(TOKENS, (token) => {
    if (/^["/]/.test(token)) return token;
    return /^[“”„«]/.test(token) ? `"${token.slice(1, -1)}"` : ' '.repeat(token.length);
  });
}

/**
 * Matches control characters and lone surrogates. Format characters are allowed, because they join emoji and letters.
 */
export const CONTROL_CHARACTER = /(?!\n)[\p{Cc}\p{Cs}]/u;

/** Returns the character's Unicode notation, such as U+200B. */
export const codePointLabel = (character: string): string =>
  `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;
