/** Builds error messages for unknown names, with spelling suggestions. */
import { describeAllowed, editDistance } from '../../../sim/util/spelling.ts';
import { showValue } from '../../../sim/util/validation.ts';
import { codePointLabel } from './plain-text.ts';

export { editDistance };

/**
 * Returns a message such as "Unknown step “partiton”. Did you mean “partition”? Expected ...", given the prefix
 * "Unknown step".
 */
export function unknownNameMessage(prefix: string, word: unknown, known: readonly string[]): string {
  const suggestion = typeof word === 'string' ? closestMatch(word, known) : undefined;
  const hint =
    suggestion === undefined ? '.' : `${invisibleCharacterNote(String(word))}. Did you mean “${suggestion}”?`;
  return `${prefix} “${showValue(word)}”${hint} Expected ${describeAllowed(word, known)}.`;
}

/** Points out an invisible character, which text copied from a web page or a chat often contains. */
function invisibleCharacterNote(word: string): string {
  const [invisible] = /(?! )[\p{C}\p{Z}]/u.exec(word) ?? [];
  return invisible === undefined ? '' : `, which contains the invisible character ${codePointLabel(invisible)}`;
}

/**
 * Returns the known word with the smallest edit distance, or undefined if that distance is large for the word's length.
 */
export function closestMatch(word: string, known: readonly string[]): string | undefined {
  if (word.length > 40) return undefined;
  const ranked = known.map((candidate) => ({
    candidate,
    changes: editDistance(word.toLowerCase(), candidate.toLowerCase()),
  }));
  const best = ranked.sort((a, b) => a.changes - b.changes)[0];
  return best !== undefined && best.changes <= Math.max(1, best.candidate.length / 3) ? best.candidate : undefined;
}
