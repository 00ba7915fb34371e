/** The text for what one server knows about another. */
import type { LastHeard } from '../../history/index.ts';
import { type Micros, NO_EVENT } from '../../sim/state/types.ts';
import { formatDuration } from '../core/numbers.ts';
import { type RichText, serverRef, richText, termRef } from '../core/parts.ts';

export const KNOWLEDGE_TEXT = {
  noMessageSentence: (sender: number): RichText => richText`No message has arrived from ${serverRef(sender)}.`,
  lastMessageSentence: (sender: number, elapsed: Micros, role: RichText, log: RichText): RichText =>
    richText`The last message from ${serverRef(sender)} arrived ${elapsed === 0 ? 'just now' : richText`${formatDuration(elapsed)} ago`}. ${serverRef(sender)} ${role}${log}.`,
  noMessageLabel: richText`no messages received`,
  lastLogIndex: (index: number): RichText => richText`, and its last log index was ${index}`,
  /**
   * Only RequestVote and PreVote requests say exactly where the sender's log ends. Other messages give a lower bound.
   */
  lastLogIndexAtLeast: (index: number): RichText => richText`, and its last log index was at least ${index}`,
  rolePhrase: {
    leader: (term: number): RichText => richText`was the leader of term ${termRef(term)}`,
    candidate: (term: number): RichText => richText`was a candidate in term ${termRef(term)}`,
    preCandidate: (term: number): RichText => richText`was a pre-candidate in term ${termRef(term)}`,
    follower: (term: number): RichText => richText`was a follower in term ${termRef(term)}`,
    preVoteGranter: (term: number): RichText => richText`granted a pre-vote for term ${termRef(term)}`,
    unknown: (term: number): RichText => richText`was in term ${termRef(term)}`,
  },
  roleLabel: {
    leader: (term: number): RichText => richText`leader of term ${termRef(term)}`,
    candidate: (term: number): RichText => richText`candidate in term ${termRef(term)}`,
    preCandidate: (term: number): RichText => richText`pre-candidate in term ${termRef(term)}`,
    follower: (term: number): RichText => richText`follower in term ${termRef(term)}`,
    preVoteGranter: (term: number): RichText => richText`granted a pre-vote for term ${termRef(term)}`,
    unknown: (term: number): RichText => richText`in term ${termRef(term)}`,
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
  return strings.lastMessageSentence(server, now - at, strings.rolePhrase[role](term), lastIndex === 0 ? [] : log);
}

/** Returns a label for the cluster view: "leader of term 3" or "no messages received". */
export function lastKnownStateText(
  { event, role, term }: LastHeard,
  strings: KnowledgeMessages = KNOWLEDGE_TEXT,
): RichText {
  return event === NO_EVENT ? strings.noMessageLabel : strings.roleLabel[role](term);
}
