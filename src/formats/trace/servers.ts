/** Servers as a trace tells them: the state of Figure 2 that a reader can follow, and whether they run. */
import { type Log, type Snapshot, snapshotOf } from '../../raft/core/log.ts';
import type { SimNode, World } from '../../sim/index.ts';
import { restoreStateMachine, serializeStateMachine } from '../../sim/state/state-machine.ts';
import { ACCURATE_CLOCK } from '../../sim/state/node.ts';
import { toTraceCommand } from './clients.ts';
import type { TraceServer, TraceSnapshot } from './types.ts';

type State = Pick<SimNode, 'server' | 'status' | 'stalled' | 'clock'>;

/** By position; cheap, since servers are immutable. */
export const serverStatesOf = (world: World): readonly State[] =>
  world.nodes.map(({ server, status, stalled, clock }) => ({ server, status, stalled, clock }));

/** Those of which a trace has something new to say; all of them without a `before`, and each that has come since. */
export function changedServers(before: readonly State[] | null, world: World): Readonly<Record<string, TraceServer>> {
  const changed = world.nodes.filter((node, i) => differs(before?.[i], node));
  return Object.fromEntries(changed.map((node) => [`S${node.id}`, told(node)]));
}

function differs(a: State | undefined, b: State): boolean {
  if (a?.status !== b.status || a.clock.rate !== b.clock.rate) return true;
  if (a.server === b.server) return false;
  const [was, is] = [a.server, b.server];
  return (
    was.persistent !== is.persistent ||
    was.volatile.role.name !== is.volatile.role.name ||
    was.volatile.commitIndex !== is.volatile.commitIndex ||
    was.volatile.lastApplied !== is.volatile.lastApplied
  );
}

function told({ server, status, stalled, clock }: State): TraceServer {
  const { currentTerm, votedFor, log } = server.persistent;
  const { role, commitIndex, lastApplied } = server.volatile;
  return {
    up: status !== 'down',
    paused: status === 'paused',
    ...(stalled && { stalled }),
    ...(clock.rate !== ACCURATE_CLOCK.rate && { clockRate: clock.rate }),
    role: role.name,
    currentTerm,
    votedFor,
    commitIndex,
    lastApplied,
    ...snapshotIn(log),
    log: toTraceEntries(log.entries.slice(0, log.length)),
  };
}

function snapshotIn(log: Log): Pick<TraceServer, 'snapshot'> {
  const snapshot = snapshotOf(log);
  if (snapshot === null) return {};
  const { index: lastIncludedIndex, term: lastIncludedTerm } = snapshot;
  // `data` was the store alone before there were sessions, and stays so.
  const { sessions, ...store } = restoreStateMachine(snapshot);
  const data = serializeStateMachine({ ...store, sessions: [] });
  return {
    snapshot: {
      lastIncludedIndex,
      lastIncludedTerm,
      ...toTraceConfiguration(snapshot),
      data,
      ...(sessions.length > 0 && { sessions }),
    },
  };
}

/** `lastConfig` was a list before members could change, and stays one. */
export const toTraceConfiguration = ({ lastConfig }: Pick<Snapshot, 'lastConfig'>): TraceConfiguration => ({
  lastConfig: lastConfig.voters,
  members: lastConfig,
});
type TraceConfiguration = Pick<TraceSnapshot, 'lastConfig' | 'members'>;

/** Only a client's entry has a command, only a change of the members says who they are; a no-op says nothing. */
export const toTraceEntries = (entries: Log['entries']): TraceServer['log'] =>
  entries.map(({ index, term, payload }) => ({
    index,
    term,
    ...(payload.kind === 'command' ? toTraceCommand(payload.command) : { command: '' }),
    ...(payload.kind === 'configuration' && { members: payload.configuration }),
  }));
