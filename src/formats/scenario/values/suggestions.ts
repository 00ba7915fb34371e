/** Words that are not known, in sentences that say which are. */
import { describeAllowed, editDistance } from '../../../sim/util/spelling.ts';
import { showValue } from '../../../sim/util/validation.ts';
import { codePointLabel } from './plain-text.ts';

export { editDistance };

/** "Unknown step “partiton”. Did you mean “partition”? Expected ..." `what` begins it: "Unknown step". */
export function unknownNameMessage(what: string, word: unknown, known: readonly string[]): string {
  const near = typeof word === 'string' ? closestMatch(word, known) : undefined;
  const hint = near === undefined ? '.' : `${unseenIn(String(word))}. Did you mean “${near}”?`;
  return `${what} “${showValue(word)}”${hint} Expected ${describeAllowed(word, known)}.`;
}

/** Web pages and chats leave such characters in what is copied from them. */
function unseenIn(word: string): string {
  const [unseen] = /(?! )[\p{C}\p{Z}]/u.exec(word) ?? [];
  return unseen === undefined ? '' : `, which contains the invisible character ${codePointLabel(unseen)}`;
}

/** The known word that the fewest changes of letters lead to, when they are few for its length. */
export function closestMatch(word: string, known: readonly string[]): string | undefined {
  if (word.length > 40) return undefined;
  const ranked = known.map((candidate) => ({
    candidate,
    changes: editDistance(word.toLowerCase(), candidate.toLowerCase()),
  }));
  const best = ranked.sort((a, b) => a.changes - b.changes)[0];
  return best !== undefined && best.changes <= Math.max(1, best.candidate.length / 3) ? best.candidate : undefined;
}
