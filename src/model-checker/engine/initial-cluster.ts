/** A start that is written down: so many servers, perhaps with logs. */
import {
  bootServer,
  defaultOptions,
  type MutantId,
  NOBODY,
  type Options,
  rulesWith,
  serverFromSpec,
  type Term,
  truncate,
} from '../../raft/index.ts';
import { paperOptionsOf, type PaperOptionValues } from '../../sim/settings/options.ts';
import { type CommitGhost, NO_GHOST } from './commit-ghost.ts';
import type { ModelBounds, ModelCluster, RaftModel } from './types.ts';

/** A cluster at the start of a run: what is not said is as on servers that have just been installed. */
export interface InitialCluster extends Partial<PaperOptionValues> {
  readonly servers: number;
  /** By server, the terms of its entries: '1 1 4'. */
  readonly logs?: readonly string[];
  /** By server; the highest term of all logs unless said. Nobody has voted in it. */
  readonly terms?: readonly Term[];
  /** How far the logs are committed, and every server knows it. */
  readonly committed?: number;
  /** Rules that are off. */
  readonly unsafe?: readonly MutantId[];
  /** Whether a new leader appends an entry that does nothing (EL-6). Unlike in a run, off by default. */
  readonly noop?: boolean;
  /** How many entries a message carries at most. */
  readonly maxEntries?: number;
  readonly snapshotParts?: number;
}

export function initialOptions({
  servers,
  unsafe = [],
  noop = false,
  maxEntries = 64,
  snapshotParts,
  ...given
}: InitialCluster): Options {
  return {
    ...defaultOptions(servers),
    ...paperOptionsOf({ ...given, noop }),
    maxEntries,
    ...(snapshotParts && { snapshotParts }),
    rules: rulesWith(unsafe),
  };
}

export function createInitialCluster(start: InitialCluster): ModelCluster<CommitGhost> {
  const logs = Array.from({ length: start.servers }, (_, i) => termsIn(start.logs?.[i] ?? ''));
  const latest = Math.max(0, ...logs.flat());
  const options = initialOptions(start);
  const servers = logs.map((log, i) => {
    const currentTerm = start.terms?.[i] ?? latest;
    const commitIndex = Math.min(start.committed ?? 0, log.length);
    if (currentTerm === 0) return bootServer(i + 1);
    return serverFromSpec({ id: i + 1, currentTerm, log, commitIndex }, options);
  });
  const first = servers.reduce((a, b) => (b.volatile.commitIndex > a.volatile.commitIndex ? b : a));
  const committed = truncate(first.persistent.log, first.volatile.commitIndex);
  const leaders = Array.from({ length: latest + 1 }, () => NOBODY);
  const nodes = servers.map((server) => ({ server, down: false, outbox: [] }));
  return { nodes, servers, flights: [], ghost: { leaders, committed } };
}

/** All runs from a start, with nothing to remember of them. */
export function createPlainModel(start: InitialCluster, bounds: ModelBounds): RaftModel<null> {
  return { options: initialOptions(start), bounds, nodes: createInitialCluster(start).nodes, observer: NO_GHOST };
}

const termsIn = (log: string): readonly Term[] => log.split(' ').filter(Boolean).map(Number);
