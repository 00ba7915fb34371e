/** What a claim of our texts is, and the moves in which its beginnings are told. */
import type { ServerId } from '../../raft/index.ts';
import type { ScriptedStep } from '../engine/scripted-steps.ts';
import type { StandaloneQuery } from '../engine/standalone-search.ts';

export interface Claim extends StandaloneQuery {
  /** The claim in one sentence. */
  readonly statement: string;
  /** `never`: a run that reaches the goal refutes it. `can`: such a run proves it. */
  readonly kind: 'never' | 'can';
}

/** What one server has to ask of another arrives, and so does the answer. */
export const exchange = (from: ServerId, to: ServerId): ScriptedStep => ({
  do: 'request',
  flight: { from, to },
  answer: 'arrives',
});

/** A server stands for election, and these voters answer. */
export const campaign = (server: ServerId, ...voters: readonly ServerId[]): readonly ScriptedStep[] => [
  { do: 'timeout', server },
  ...voters.map((to) => exchange(server, to)),
];

export const clientWrite = (server: ServerId): readonly ScriptedStep[] => [{ do: 'write', server }];

/** A leader brings its log to these followers: it may be refused first, and a second time where the log is longer. */
export const replicate = (from: ServerId, ...followers: readonly ServerId[]): readonly ScriptedStep[] =>
  followers.flatMap((to) => Array.from({ length: 3 }, () => exchange(from, to)));

export const restart = (server: ServerId): readonly ScriptedStep[] => [{ do: 'restart', server }];

/** What it has to say leaves, and is late. */
export const sendDelayed = (from: ServerId, to: ServerId): readonly ScriptedStep[] => [
  { do: 'send', flight: { from, to } },
];
