import { rules } from './core/rules.ts';
import type { Options } from './core/types.ts';

/**
 * Raft as published for servers 1 to `n`, with a no-op on election and fast back-off. What else there is, is off. Whoever
 * switches PreVote or loyal voters on wants CheckQuorum as well (CQ-4).
 */
export function defaultOptions(n: number): Options {
  return {
    voters: Array.from({ length: n }, (_, i) => i + 1),
    noop: true,
    fastBacktrack: true,
    maxEntries: 64,
    rules,
  };
}
