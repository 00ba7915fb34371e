/** An entry as it is drawn: what it says, and how safe it is. */
import type { Entry, Index, Log, Term } from '../../raft/index.ts';
import { type Serial, serialOf } from '../../raft/clients/sessions.ts';
import { entryHeldAt, isCommitted, willBeOverwritten, isFromStartingLogs, isOnMajority } from './commitment.ts';
import { entryText } from './configuration.ts';
import type { World } from '../state/world.ts';

export interface LogCell {
  readonly index: Index;
  readonly term: Term;
  /** What it says: a command, or who the members are; '' for a no-op. */
  readonly command: string;
  readonly kind: 'noop' | 'command' | 'configuration';
  /** Set on the two entries of a change by joint consensus: C_old,new and C_new (§6). */
  readonly jointPhase?: 'joint' | 'new';
  /** Truly, whoever knows: every later leader must hold it. */
  readonly committed: boolean;
  /** It is from the starting logs and was not committed during the run: whether it was committed before is unknown. */
  readonly historyUnknown?: true;
  /** On a majority of disks. */
  readonly majority: boolean;
  /** It will be removed: another entry is committed there, or before it. */
  readonly doomed: boolean;
  /** CL-3: the earlier entry with the same session and number; absent where none is found. */
  readonly repeats?: Index;
}

export function logCell(entry: Entry, log: Log, world: World): LogCell {
  const { index, term, payload } = entry;
  const repeats = firstCopy(entry, log, world);
  const committed = isCommitted(world, entry);
  const jointPhase = jointPhaseOf(entry, log, world);
  return {
    index,
    term,
    command: entryText(entry),
    kind: payload.kind,
    ...(jointPhase && { jointPhase }),
    committed,
    ...(!committed && isFromStartingLogs(world, entry) && { historyUnknown: true }),
    majority: isOnMajority(world, entry),
    doomed: willBeOverwritten(world, log, index),
    ...(repeats > 0 && { repeats }),
  };
}

/** A frame must not cost more as the log grows. */
const MAX_LOOKBACK = 300;

function jointPhaseOf({ index, payload }: Entry, log: Log, world: World): LogCell['jointPhase'] {
  if (payload.kind !== 'configuration') return undefined;
  if (payload.configuration.outgoing.length > 0) return 'joint';
  for (let before = index - 1; before >= Math.max(1, index - MAX_LOOKBACK); before--) {
    const earlier = entryHeldAt(world, log, before)?.payload;
    if (earlier?.kind === 'configuration') return earlier.configuration.outgoing.length > 0 ? 'new' : undefined;
  }
  return undefined;
}

const serialIn = (entry: Entry | undefined): Serial | null =>
  entry?.payload.kind === 'command' ? serialOf(entry.payload.command) : null;

/** CL-3: where the same command of the same session stands before this entry; 0 for nowhere. */
function firstCopy(entry: Entry, log: Log, world: World): number {
  const serial = serialIn(entry);
  if (serial === null) return 0;
  for (let index = Math.max(serial.clientId, entry.index - MAX_LOOKBACK); index < entry.index; index++) {
    const other = serialIn(entryHeldAt(world, log, index));
    if (other?.clientId === serial.clientId && other.sequenceNum === serial.sequenceNum) return index;
  }
  return 0;
}
