/** The text for what one server knows about another. */
import type { LastHeard } from '../../history/index.ts';
import { type Micros, NO_EVENT } from '../../sim/state/types.ts';
import { formatSpan } from '../core/numbers.ts';
import { type RichText, S, say, T } from '../core/parts.ts';

export const KNOWLEDGE_TEXT = {
  nothing: (from: number): RichText => say`No message has arrived from ${S(from)}.`,
  heard: (from: number, ago: Micros, showed: RichText, log: RichText): RichText =>
    say`The last message from ${S(from)} arrived ${ago === 0 ? 'just now' : say`${formatSpan(ago)} ago`} (${showed}${log}).`,
  never: say`no messages received`,
  logTo: (index: number): RichText => say`, last log index ${index}`,
  /** Only a vote request says exactly where its sender's log ends. */
  logToAtLeast: (index: number): RichText => say`, last log index at least ${index}`,
  role: {
    leader: (term: number): RichText => say`leader of term ${T(term)}`,
    candidate: (term: number): RichText => say`candidate in term ${T(term)}`,
    preCandidate: (term: number): RichText => say`pre-candidate in term ${T(term)}`,
    follower: (term: number): RichText => say`follower in term ${T(term)}`,
    supporter: (term: number): RichText => say`granted a pre-vote for term ${T(term)}`,
    unknown: (term: number): RichText => say`in term ${T(term)}`,
  },
};
export type KnowledgeMessages = typeof KNOWLEDGE_TEXT;

/** A whole sentence: "The last message from S1 arrived 12 ms ago (leader of term 3, last log index at least 5)." */
export function lastHeardText(
  { server, event, at, term, role, lastIndex }: LastHeard,
  now: Micros,
  words: KnowledgeMessages = KNOWLEDGE_TEXT,
): RichText {
  if (event === NO_EVENT) return words.nothing(server);
  const log = role === 'candidate' || role === 'preCandidate' ? words.logTo(lastIndex) : words.logToAtLeast(lastIndex);
  return words.heard(server, now - at, words.role[role](term), lastIndex === 0 ? [] : log);
}

/** A label for the cluster view: "leader of term 3", "no messages received". */
export function believedText({ event, role, term }: LastHeard, words: KnowledgeMessages = KNOWLEDGE_TEXT): RichText {
  return event === NO_EVENT ? words.never : words.role[role](term);
}
