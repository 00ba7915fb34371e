/**
 * The text for what one server knows about another. `say` builds rich text, in which `S` marks a server id and `T`
 * marks a term.
 */
import type { LastHeard } from '../../history/index.ts';
import { type Micros, NO_EVENT } from '../../sim/state/types.ts';
import { formatDuration } from '../core/numbers.ts';
import { type RichText, S, say, T } from '../core/parts.ts';

export const KNOWLEDGE_TEXT = {
  noMessageSentence: (sender: number): RichText => say`No message has arrived from ${S(sender)}.`,
  lastMessageSentence: (sender: number, elapsed: Micros, role: RichText, log: RichText): RichText =>
    say`The last message from ${S(sender)} arrived ${elapsed === 0 ? 'just now' : say`${formatDuration(elapsed)} ago`}. ${S(sender)} ${role}${log}.`,
  noMessageLabel: say`no messages received`,
  lastLogIndex: (index: number): RichText => say`, and its last log index was ${index}`,
  /**
   * Only RequestVote and PreVote requests say exactly where the sender's log ends. Other messages give a lower bound.
   */
  lastLogIndexAtLeast: (index: number): RichText => say`, and its last log index was at least ${index}`,
  /** The sender's role as part of a sentence. The `role` object below has the same phrases as short labels. */
  pastRole: {
    leader: (term: number): RichText => say`was the leader of term ${T(term)}`,
    candidate: (term: number): RichText => say`was a candidate in term ${T(term)}`,
    preCandidate: (term: number): RichText => say`was a pre-candidate in term ${T(term)}`,
    follower: (term: number): RichText => say`was a follower in term ${T(term)}`,
    preVoteGranter: (term: number): RichText => say`granted a pre-vote for term ${T(term)}`,
    unknown: (term: number): RichText => say`was in term ${T(term)}`,
  },
  role: {
    leader: (term: number): RichText => say`leader of term ${T(term)}`,
    candidate: (term: number): RichText => say`candidate in term ${T(term)}`,
    preCandidate: (term: number): RichText => say`pre-candidate in term ${T(term)}`,
    follower: (term: number): RichText => say`follower in term ${T(term)}`,
    preVoteGranter: (term: number): RichText => say`granted a pre-vote for term ${T(term)}`,
    unknown: (term: number): RichText => say`in term ${T(term)}`,
  },
};
export type KnowledgeMessages = typeof KNOWLEDGE_TEXT;

/** Returns text such as "The last message from S1 arrived 12 ms ago. S1 was the leader of term 3." */
export function lastHeardText(
  { server, event, at, term, role, lastIndex }: LastHeard,
  now: Micros,
  strings: KnowledgeMessages = KNOWLEDGE_TEXT,
): RichText {
  if (event === NO_EVENT) return strings.noMessageSentence(server);
  const log =
    role === 'candidate' || role === 'preCandidate'
      ? strings.lastLogIndex(lastIndex)
      : strings.lastLogIndexAtLeast(lastIndex);
  return strings.lastMessageSentence(server, now - at, strings.pastRole[role](term), lastIndex === 0 ? [] : log);
}

/** Returns a label for the cluster view: "leader of term 3" or "no messages received". */
export function lastKnownStateText(
  { event, role, term }: LastHeard,
  strings: KnowledgeMessages = KNOWLEDGE_TEXT,
): RichText {
  return event === NO_EVENT ? strings.noMessageLabel : strings.role[role](term);
}
