/** What a claim of our texts is, and the moves in which its beginnings are told. */
import type { ServerId } from '../../raft/index.ts';
import type { Cue } from '../follow.ts';
import type { Question } from '../search.ts';

export interface Claim extends Question {
  /** The claim in one sentence. */
  readonly says: string;
  /** `never`: a run that shows `is` refutes it. `can`: such a run proves it. */
  readonly holds: 'never' | 'can';
}

/** What one server has to ask of another arrives, and so does the answer. */
export const asks = (from: ServerId, to: ServerId): Cue => ({ do: 'request', flight: { from, to }, answer: 'arrives' });

/** A server stands for election, and these voters answer. */
export const stands = (server: ServerId, ...voters: readonly ServerId[]): readonly Cue[] => [
  { do: 'timeout', server },
  ...voters.map((to) => asks(server, to)),
];

export const writes = (server: ServerId): readonly Cue[] => [{ do: 'write', server }];

/** A leader brings its log to these followers: it may be refused first, and a second time where the log is longer. */
export const brings = (from: ServerId, ...followers: readonly ServerId[]): readonly Cue[] =>
  followers.flatMap((to) => Array.from({ length: 3 }, () => asks(from, to)));

export const restarts = (server: ServerId): readonly Cue[] => [{ do: 'restart', server }];

/** What it has to say leaves, and is late. */
export const sends = (from: ServerId, to: ServerId): readonly Cue[] => [{ do: 'send', flight: { from, to } }];
