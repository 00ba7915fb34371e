/** Who can be elected among servers that all follow, and with whose votes. */
import { majorityOf } from '../../raft/core/configuration.ts';
import type { ServerId, Term } from '../../raft/core/types.ts';
import { type ServerLog, isUpToDate } from './validity.ts';

export interface Electability {
  /** Above the current term of every server that runs, so that all of them still have their votes. */
  readonly term: Term;
  /** EL-3: a majority of all, whoever runs. */
  readonly needed: number;
  /** By server that runs: who can vote for it (RV-3), itself included. */
  readonly candidates: readonly { readonly id: ServerId; readonly voters: readonly ServerId[] }[];
  /** Those with votes enough. */
  readonly winners: readonly ServerId[];
}

export function electabilityOf(holders: readonly ServerLog[], isDown: (id: ServerId) => boolean): Electability {
  const running = holders.filter(({ id }) => !isDown(id));
  const needed = majorityOf(holders.map(({ id }) => id));
  const candidates = running.map(({ id, log }) => ({
    id,
    voters: running.filter((voter) => isUpToDate(log, voter.log)).map((voter) => voter.id),
  }));
  return {
    term: Math.max(0, ...running.map(({ currentTerm }) => currentTerm)) + 1,
    needed,
    candidates,
    winners: candidates.filter(({ voters }) => voters.length >= needed).map(({ id }) => id),
  };
}
