/** Finds the observations of different servers whose order follows from Raft itself, whatever their clocks say. */
import type { Term } from '../../raft/core/types.ts';
import type { Observation, ServerKey } from '../observation.ts';

export const NO_CAUSE = -1;

export interface Causes {
  /** By observation: another server's observation that happened earlier, or `NO_CAUSE`. */
  readonly causeOf: Int32Array;
  /** By observation: 1 if it receives a message that its cause sent, so that it usually follows within moments. */
  readonly isDelivery: Uint8Array;
}

/** The first observation for each term and server. */
class FirstInTerm {
  private readonly byServer = new Map<ServerKey, Map<Term, number>>();

  /** Returns whether this is the first. */
  add(server: ServerKey, term: Term, observation: number): boolean {
    let byTerm = this.byServer.get(server);
    if (!byTerm) this.byServer.set(server, (byTerm = new Map()));
    if (byTerm.has(term)) return false;
    byTerm.set(term, observation);
    return true;
  }

  get(server: ServerKey, term: Term): number | undefined {
    return this.byServer.get(server)?.get(term);
  }
}

export function findCauses(observations: readonly Observation[]): Causes {
  const candidacies = new FirstInTerm();
  const wins = new FirstInTerm();
  const leaders: number[] = [];
  const sends = new Map<number, number>();
  let isForced = false;
  observations.forEach(({ server, term, role, event }, index) => {
    if (term !== undefined && role === 'candidate') candidacies.add(server, term, index);
    if (term !== undefined && role === 'leader' && wins.add(server, term, index)) leaders.push(index);
    if (event?.type === 'messages') for (const { id } of event.sent) sends.set(id, index);
    if (event?.type === 'start' && event.isForced) isForced = true;
  });

  const causeOf = new Int32Array(observations.length).fill(NO_CAUSE);
  const isDelivery = new Uint8Array(observations.length);
  // After a forced restart, the terms of the separate parts of a cluster are unrelated.
  if (!isForced) {
    leaders.sort((a, b) => observations[a]!.term! - observations[b]!.term!);
    leaders.forEach((index, rank) => {
      const earlier = leaders[rank - 1];
      if (earlier !== undefined && observations[earlier]!.term !== observations[index]!.term) causeOf[index] = earlier;
    });
  }

  const votes = new FirstInTerm();
  observations.forEach(({ server, term, votedFor, event }, index) => {
    let sender: number | undefined;
    if (event?.type === 'messages' && event.received) sender = sends.get(event.received.id);
    else if (event?.type === 'vote') {
      if (event.voter === server && !event.isPreVote && event.decision === 'granted')
        sender = candidacies.get(event.candidate, event.term);
    } else if (term !== undefined && event?.type === 'leaderKnown') {
      causeOf[index] = wins.get(event.leader, term) ?? NO_CAUSE;
    } else if (term !== undefined && typeof votedFor === 'string' && votes.add(server, term, index)) {
      sender = candidacies.get(votedFor, term);
    }
    if (sender !== undefined && observations[sender]!.server !== server) {
      causeOf[index] = sender;
      isDelivery[index] = 1;
    }
    if (causeOf[index] !== NO_CAUSE && observations[causeOf[index]!]!.server === server) causeOf[index] = NO_CAUSE;
  });
  return { causeOf, isDelivery };
}
