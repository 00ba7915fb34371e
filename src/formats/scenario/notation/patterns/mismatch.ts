/** Explains why a line matches no phrase. */
import { valueForErrorMessage } from '#sim/util/validation.ts';
import { type ServerNames, withServerNames } from '../../../server-names.ts';
import { closestMatch } from '../../values/suggestions.ts';
import type { PhraseMatch } from './patterns.ts';
import type { Token } from '../source/tokens.ts';

const STEP_EXAMPLES = '“elect S1”, “write x=1”, “replicate to S2” or “crash S1”';

/** `firstWords` are suggested if not even the first word fits. */
export function explainMismatch(
  { phrase, position, slots }: Extract<PhraseMatch<unknown>, { ok: false }>,
  tokens: readonly Token[],
  names: ServerNames,
  firstWords: readonly string[] = [],
): string {
  const token = tokens[position];
  const examples = `“${phrase.example}”${phrase.opposite ? ` or “${phrase.opposite}”` : ''}`;
  const form = `Write it like ${withServerNames(examples.replaceAll('S6', `S${names.length + 1}`), names)}.`;
  if (token === undefined) return `The line ends too early. ${form}`;
  const text = valueForErrorMessage(token.text);
  const suggestion = position === 0 && closestMatch(token.text, firstWords);
  if (suggestion && token.text.length > 2 && suggestion !== token.word)
    return `“${text}” is not a step. Did you mean “${suggestion}”?`;
  if (/:./.test(token.text)) return `“${text}” is not understood. To start a caption, put a space after the colon.`;
  const isSentence = position === 0 && /^\p{L}{3,}$/u.test(token.text);
  const cause = !isSentence && slots.map((slot) => slot.explain?.(token)).find(Boolean);
  if (cause) return position === 0 ? cause : `${cause} ${form}`;
  const startsWithServer = position === 1 && names.some((name) => name.toLowerCase() === tokens[0]!.text.toLowerCase());
  if (position > 0 && !startsWithServer)
    return `“${text}” is not understood after “${valueForErrorMessage(tokens[position - 1]!.text)}”. ${form}`;
  return `“${text}” is not a step. Write one such as ${withServerNames(STEP_EXAMPLES, names)}. Other text goes after a colon, or after “#”.`;
}
