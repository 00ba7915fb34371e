/** Removes the formatting that word processors, PDFs, spreadsheets and Markdown add to a pasted log. */

/** Leaves `\n` as the only line ending, and tabs and spaces as the only other whitespace. */
export function normalizeLogText(text: string): string {
  return text
    .replaceAll(/\r\n?|[\v\u0085\u2028\u2029]/g, '\n')
    // Remove invisible formatting characters, such as zero-width spaces.
    .replaceAll(/\p{Cf}/gu, '')
    .replaceAll(/[^\S\t\n]+/g, ' ')
    // Convert full-width characters, and subscripts in labels such as S₁.
    .replaceAll(/[\uff01-\uff5e]|(?<=\p{L})[₀-₉]+/gu, (part) => part.normalize('NFKC'))
    .replaceAll(/[│┃║]/g, '|')
    // Remove code fences, and list bullets before labels.
    .replaceAll(/^ ?```[a-z]* ?$|^ ?[-•*] (?=[\p{L}(*])/gmu, '')
    // Quotes around several terms group them, as brackets do.
    .replaceAll(/["“]([^"“”\n]*)["”]/g, (_, quotedText: string) =>
      /^\d+[ ,]+\d/.test(quotedText) ? `[${quotedText}]` : ` ${quotedText} `,
    )
    // Remove Markdown's asterisks and backticks, except between two digits.
    .replaceAll(/(?<![\d*`])[*`]+|(?<![*`])[*`]+(?![\d*`])/g, '')
    .replaceAll(/ {2,}/g, ' ');
}
