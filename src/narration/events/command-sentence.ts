/** What the reader did, or could not do: a command speaks for itself, from its place in the registry. */
import { commandDefinition, commandRejectionText, commandSentence, isFault, messageName } from '../../sim/index.ts';
import type { Happening } from '../../history/describe/happening.ts';
import type { Sentence } from '../core/sentence.ts';
import { say } from '../core/parts.ts';
import type { Words } from './event-text.ts';

export function describeCommand(
  { name, args, refusal, message }: Extract<Happening, { what: 'commanded' }>,
  words: Words,
): Sentence {
  // Only commands of the registry, with arguments that fit it, ever get into a run.
  const { label, subject, consequence } = commandDefinition(name);
  if (refusal !== null) {
    const headline = words.commandRefused(label);
    return { headline, reason: say`${commandRejectionText(refusal)}`, rule: 'you', mark: 'hollow' };
  }
  return {
    headline: say`${commandSentence(name, args, message && messageName(message)).replace(/\.$/, '')}`,
    reason: consequence === '' ? [] : [consequence],
    rule: 'you',
    mark: isFault(name, args) ? 'fault' : subject === 'client' ? 'solid' : 'act',
  };
}
