/** What a server can know of another, in words: for the page seen through its eyes. */
import type { LastHeard } from '../../history/index.ts';
import { type Micros, NO_EVENT } from '../../sim/state/types.ts';
import { formatSpan } from '../core/numbers.ts';
import { type RichText, S, say, T } from '../core/parts.ts';

export const KNOWLEDGE_TEXT = {
  nothing: (from: number): RichText => say`Has heard nothing from ${S(from)}.`,
  heard: (from: number, ago: Micros, showed: RichText, log: RichText): RichText =>
    say`Last heard from ${S(from)} ${ago === 0 ? 'just now' : say`${formatSpan(ago)} ago`}: ${showed}${log}.`,
  never: say`never heard`,
  logTo: (index: number): RichText => say`, log to ${index}`,
  /** Only who asks for votes says where its log ends. */
  logToAtLeast: (index: number): RichText => say`, log to ${index} at least`,
  role: {
    leader: (term: number): RichText => say`leads term ${T(term)}`,
    candidate: (term: number): RichText => say`asks for votes in term ${T(term)}`,
    preCandidate: (term: number): RichText => say`asks who would vote for it after term ${T(term)}`,
    follower: (term: number): RichText => say`follows in term ${T(term)}`,
    supporter: (term: number): RichText => say`would say yes in term ${T(term)}`,
    unknown: (term: number): RichText => say`is in term ${T(term)}`,
  },
};
export type KnowledgeMessages = typeof KNOWLEDGE_TEXT;

/** A whole sentence: "Last heard from S1 12 ms ago: leads term 3, log to 5 at least." */
export function lastHeardText(
  { server, event, at, term, role, lastIndex }: LastHeard,
  now: Micros,
  words: KnowledgeMessages = KNOWLEDGE_TEXT,
): RichText {
  if (event === NO_EVENT) return words.nothing(server);
  const log = role === 'candidate' || role === 'preCandidate' ? words.logTo(lastIndex) : words.logToAtLeast(lastIndex);
  return words.heard(server, now - at, words.role[role](term), lastIndex === 0 ? [] : log);
}

/** For the stage, in a few words: "leads term 3", "never heard". */
export function believedText({ event, role, term }: LastHeard, words: KnowledgeMessages = KNOWLEDGE_TEXT): RichText {
  return event === NO_EVENT ? words.never : words.role[role](term);
}
