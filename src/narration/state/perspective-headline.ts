/** The headline through one server's eyes: what it can know, and nothing else. */
import type { ServerId } from '../../raft/core/types.ts';
import type { LastHeard } from '../../history/index.ts';
import { type Micros, NO_EVENT } from '../../sim/state/types.ts';
import { lastHeardText } from './knowledge.ts';
import { type RichText, plainText, S, say, T } from '../core/parts.ts';
import type { Headline } from './headline.ts';
import type { ServerView } from './cluster-view.ts';

export const PERSPECTIVE_TEXT = {
  by: (id: number, told: RichText): RichText => say`Seen by ${S(id)}: ${told}`,
  leads: (id: number, term: number): RichText => say`${S(id)} leads term ${T(term)}`,
  itself: {
    leader: (term: number): RichText => say`it leads term ${T(term)}`,
    preCandidate: (term: number): RichText => say`it asks who would vote for it after term ${T(term)}`,
    candidate: (term: number): RichText => say`it is a candidate in term ${T(term)}`,
  },
  noLeader: (term: number): RichText => say`it knows no leader in term ${T(term)}`,
  heardNothing: (id: number): RichText => say`${S(id)} has heard nothing`,
  asleep: (id: number, status: 'down' | 'paused'): RichText => say`${S(id)} is ${status} and hears nothing`,
};
export type PerspectiveMessages = typeof PERSPECTIVE_TEXT;

/**
 * `others`: what it has heard of them (`ServerKnowledge`). The term is its own: of newer ones it does not know. So is leaderId:
 * what it heard last from its leader may be an older request for votes.
 */
export function perspectiveHeadline(
  self: Pick<ServerView, 'id' | 'role' | 'status' | 'currentTerm'> & { readonly leaderId: ServerId },
  others: readonly LastHeard[],
  now: Micros,
  words: PerspectiveMessages = PERSPECTIVE_TEXT,
): Headline {
  const { id, role, status, currentTerm, leaderId } = self;
  const heard = others.filter(({ event }) => event !== NO_EVENT).sort((a, b) => b.event - a.event);
  const text = (): RichText => {
    if (status !== 'up') return words.asleep(id, status);
    if (role !== 'follower') return words.by(id, words.itself[role](currentTerm));
    if (leaderId !== 0) return words.by(id, words.leads(leaderId, currentTerm));
    return heard.length === 0 ? words.heardNothing(id) : words.by(id, words.noLeader(currentTerm));
  };
  const [last] = heard;
  return {
    term: currentTerm,
    text: plainText(text()),
    support: last ? plainText(lastHeardText(last, now)) : '',
    broken: false,
  };
}
