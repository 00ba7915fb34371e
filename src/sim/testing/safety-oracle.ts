/**
 * A naive implementation of the safety checks, which tests compare with the real ones. It follows the definitions
 * directly and reexamines everything after every event. It is slow, but meant to be obviously correct.
 */
import { type Entry, type Log, snapshotOf } from '../../raft/core/log.ts';
import type { CheckId, Envelope, SimEvent, World } from '../index.ts';
import { DueKind } from '../state/event-queue.ts';
import {
  applyEntry,
  EMPTY_STATE_MACHINE,
  type StateMachine,
  restoreStateMachine,
  serializeStateMachine,
} from '../state/state-machine.ts';

/** A log's contents at one index: an entry, or 'covered' if the entry is in the snapshot. */
type LogSlot = Entry | 'covered';

interface Leader {
  readonly server: number;
  readonly term: number;
  log: readonly LogSlot[];
  /** The configuration that the leader used as of its last event. */
  members: Voters;
  /**
   * For each index, the servers that have stored this leader's current-term entry and acknowledged it to this leader.
   */
  readonly holders: Map<number, Set<number>>;
}
/** A configuration. During joint consensus, `outgoing` is C_old, and both groups need a majority. */
interface Voters {
  readonly voters: readonly number[];
  readonly outgoing: readonly number[];
}
interface Row {
  readonly entry: Entry;
  readonly committedIn: number;
  readonly claimed: boolean;
}

export interface SafetyOracle {
  readonly ledger: Row[];
  /** Each distinct violation, formatted as `event check index term servers`. */
  readonly violations: string[];
}

type State = NonNullable<SimEvent['after']>;
/** One transition of a server. An event in which the server takes a snapshot is split into two transitions. */
interface Transition {
  readonly event: SimEvent;
  readonly before: State;
  readonly after: State;
  readonly disk: State['persistent'];
}

export function createSafetyOracle(world: World): SafetyOracle & { observe(event: SimEvent): void } {
  const leaders: Leader[] = [];
  const ledger: Row[] = [];
  const violations: string[] = [];
  const reported = new Set<string>();
  /** For each index, the entry that was applied first, the server that applied it, and the resulting state. */
  const applied = new Map<number, { entry: Entry; server: number; state: string }>();
  const machines = new Map<number, StateMachine>();
  /** Maps `index term` to the entry's content and the first server that had it. */
  const created = new Map<string, { readonly content: string; readonly server: number }>();
  const initialVoters: Voters = { voters: world.nodes.map(({ id }) => id), outgoing: [] };

  const report = (check: CheckId, event: number, index: number, term: number, servers: readonly number[]): void => {
    const key = `${check} ${index} ${term} ${servers.join()}`;
    if (!reported.has(key)) violations.push(`${event} ${key}`);
    reported.add(key);
  };

  const leaderOf = (server: number, term: number): Leader | undefined =>
    leaders.find((leader) => leader.server === server && leader.term === term);

  const write = (event: number, entry: Entry, committedIn: number, claimed: boolean): void => {
    const index = ledger.length + 1;
    for (const { server, term, log } of leaders) {
      if (term > committedIn && !holds(log[index - 1], entry)) {
        report('leaderCompleteness', event, index, term, [server]);
      }
    }
    ledger.push({ entry, committedIn, claimed });
  };

  /** Returns the configuration at an index of a log, which may come from the snapshot. */
  const configurationAt = ({ base, entries, length }: Log, index: number): Voters => {
    const changes = entries.slice(0, length).flatMap(({ index: at, payload }) => {
      return at <= index && payload.kind === 'configuration' ? [payload.configuration] : [];
    });
    return changes.at(-1) ?? ('data' in base ? base.lastConfig : initialVoters);
  };

  /**
   * Returns the configurations that a leader used during an event, in order, each with the last index that it can
   * commit. A configuration takes effect when it is appended, or when it is applied if `membersAtApply` is on.
   */
  const configurationsUsed = (before: State, after: State): readonly { members: Voters; upTo: number }[] => {
    const { log } = after.persistent;
    const atApply = world.options.membersAtApply === true;
    const last = before.persistent.log.base.index + before.persistent.log.length;
    const [from, to] = atApply ? [appliedAt(before), appliedAt(after)] : [last, Infinity];
    const changes = log.entries.slice(0, log.length).filter(({ index, payload }) => {
      return payload.kind === 'configuration' && index > from && index <= to;
    });
    return [
      ...changes.map(({ index }) => ({
        members: configurationAt(log, index - 1),
        upTo: atApply ? Math.max(index, last) : index - 1,
      })),
      { members: configurationAt(log, to), upTo: Infinity },
    ];
  };

  const commit = (event: number, leader: Leader, { voters, outgoing }: Voters, upTo: number): void => {
    for (const [index, servers] of leader.holders) {
      const agree = (group: readonly number[]) => 2 * group.filter((id) => servers.has(id)).length > group.length;
      if (index > upTo || !agree(voters) || (outgoing.length > 0 && !agree(outgoing))) continue;
      for (const entry of leader.log.slice(ledger.length, index)) write(event, entry as Entry, leader.term, false);
    }
  };

  /** Checks Log Matching against every log that has ever existed. */
  const checkLog = (event: number, server: number, log: Log): void => {
    let prevTerm = log.base.term;
    for (const [i, entry] of slotsOf(log).entries()) {
      if (entry === 'covered') continue;
      const key = `${entry.index} ${entry.term}`;
      const content = `${prevTerm} ${JSON.stringify(entry.payload)}`;
      const first = created.get(key) ?? { content, server };
      created.set(key, first);
      // A log that skips an index has an entry at the wrong position.
      if (first.content !== content || entry.index !== i + 1) {
        report('logMatching', event, i + 1, entry.term, [server, first.server]);
      }
      prevTerm = entry.term;
    }
  };

  const recordReplicas = ({ term, log, holders }: Leader, server: number, disk: Log, upTo: number): void => {
    // Use the entry's position rather than its index, because a broken rule can put an entry at the wrong position.
    for (const [i, entry] of slotsOf(disk).entries()) {
      if (entry === 'covered' || entry.term !== term || i >= upTo || !same(log[i], entry)) continue;
      holders.set(i + 1, (holders.get(i + 1) ?? new Set()).add(server));
    }
  };

  const observe = (event: SimEvent): void => {
    const { before, uncompacted, after, server } = event;
    if (before === null || after === null) return;
    const disk = world.nodes[server - 1]!.durable;
    if (uncompacted === null) return observeTransition({ event, before, after, disk });
    // If the disk has no latency, it matched the server's uncompacted state until the snapshot.
    const diskBefore = disk.log === after.persistent.log ? uncompacted.persistent : disk;
    observeTransition({ event, before, after: uncompacted, disk: diskBefore });
    observeTransition({ event, before: uncompacted, after, disk });
  };

  const observeTransition = ({ event, before, after, disk }: Transition): void => {
    const { id, server, command } = event;
    const term = after.persistent.currentTerm;
    const log = slotsOf(after.persistent.log);
    const leads = after.volatile.role.name === 'leader';
    const wasLeader = before.volatile.role.name === 'leader' && before.persistent.currentTerm === term;

    if (leads && !wasLeader) {
      const first = leaders.find((leader) => leader.term === term);
      if (first !== undefined && first.server !== server) report('electionSafety', id, 0, term, [first.server, server]);
      const lacking = ledger.find((row, i) => row.committedIn < term && !holds(log[i], row.entry));
      if (lacking !== undefined) report('leaderCompleteness', id, lacking.entry.index, term, [server]);
      if (leaderOf(server, term) === undefined) {
        leaders.push({ server, term, log, members: initialVoters, holders: new Map() });
      }
    }
    if (leads && wasLeader) {
      const lost = slotsOf(before.persistent.log).find((entry, i) => {
        if (entry === 'covered') return false;
        return log[i] === 'covered' ? entry.index > before.volatile.lastApplied : !same(log[i], entry);
      }) as Entry | undefined;
      if (lost !== undefined) report('leaderAppendOnly', id, lost.index, term, [server]);
    }
    if (leads) leaderOf(server, term)!.log = log;
    checkLog(id, server, after.persistent.log);

    for (const { to, body } of sentIn(world, event)) {
      if (body.type !== 'AppendEntriesResponse' || !body.success) continue;
      const leader = leaderOf(to, body.term);
      if (leader !== undefined) recordReplicas(leader, server, disk.log, body.matchIndex);
    }
    const own = leaderOf(server, disk.currentTerm);
    if (own !== undefined) recordReplicas(own, server, disk.log, Infinity);
    // A leader that steps down after removing itself may have committed entries first.
    if (leads || (wasLeader && command?.name !== 'restart')) {
      const leader = leaderOf(server, term)!;
      for (const { members, upTo } of configurationsUsed(before, after)) {
        commit(id, leader, members, upTo);
        leader.members = members;
      }
    }
    for (const leader of leaders) commit(id, leader, leader.members, Infinity);

    const snapshot = snapshotOf(after.persistent.log);
    const restarts = command?.name === 'restart';
    if (snapshot !== null && snapshot !== before.persistent.log.base && !restarts) {
      const { index, term: lastTerm, data } = snapshot;
      const first = applied.get(index);
      if (after.volatile.lastApplied < before.volatile.lastApplied) {
        report('applyOrder', id, index, lastTerm, [server]);
      }
      if (first !== undefined && first.state !== data) {
        report('stateMachineSafety', id, index, lastTerm, [server, first.server]);
      }
    }
    if (restarts || (snapshot !== null && snapshot.index > before.volatile.lastApplied)) {
      machines.set(server, snapshot === null ? EMPTY_STATE_MACHINE : restoreStateMachine(snapshot));
    }
    if (after.volatile.commitIndex > before.volatile.commitIndex) {
      let isFirst = true;
      for (let index = 1; index <= after.volatile.commitIndex; index++) {
        const row = ledger[index - 1];
        const entry = log[index - 1];
        if (entry === 'covered' || (row !== undefined && holds(entry, row.entry))) continue;
        // A leader that is a majority by itself commits each configuration change of the event separately.
        const isOwnChange =
          leads && entry?.payload.kind === 'configuration' && index > slotsOf(before.persistent.log).length;
        if (isFirst || isOwnChange) report('commitRule', id, index, entry?.term ?? term, [server]);
        isFirst = false;
      }
      while (ledger.length < after.volatile.commitIndex && log[ledger.length] !== undefined) {
        write(id, log[ledger.length] as Entry, term, true);
      }
    }
    for (let position = before.volatile.lastApplied; position < after.volatile.lastApplied; position++) {
      const entry = log[position]!;
      // The entry was installed with the snapshot.
      if (entry === 'covered') continue;
      const { index } = entry;
      const machine = applyEntry(machines.get(server) ?? EMPTY_STATE_MACHINE, entry);
      machines.set(server, machine);
      const previous = log[position - 1];
      const first = applied.get(index);
      // A log that skips an index is applied with that gap, which violates apply order.
      if (index !== (previous === 'covered' ? position : (previous?.index ?? 0)) + 1)
        report('applyOrder', id, index, entry.term, [server]);
      else if (first === undefined) applied.set(index, { entry, server, state: serializeStateMachine(machine) });
      if (first !== undefined && !same(first.entry, entry))
        report('stateMachineSafety', id, index, entry.term, [server, first.server]);
    }
  };

  for (const { id, server } of world.nodes) checkLog(-1, id, server.persistent.log);
  return { ledger, violations, observe };
}

/** Checks Log Matching for one pair of logs, as Figure 3 states it. */
export function logsMatch(a: Log, b: Log): boolean {
  const [mine, theirs] = [slotsOf(a), slotsOf(b)];
  const last = mine.findLastIndex((entry, i) => termOf(entry) !== 0 && termOf(entry) === termOf(theirs[i]));
  return mine.every((entry, i) => i > last || entry === 'covered' || holds(theirs[i], entry));
}

/** Returns every message that was sent in this event, including lost and held ones. */
function sentIn({ queue, held }: World, { firstSent, sent }: SimEvent): Envelope[] {
  const queued = [...queue.heap.subarray(0, queue.size)]
    .filter((slot) => queue.kind[slot] === DueKind.message || queue.kind[slot] === DueKind.cut)
    .map((slot) => queue.envelope[slot]!);
  return [...queued, ...held].filter(({ id }) => id >= firstSent && id < firstSent + sent);
}

const slotsOf = ({ base, entries, length }: Log): LogSlot[] => [
  ...new Array<LogSlot>(base.index).fill('covered'),
  ...entries.slice(0, length),
];

/** A server remembers across restarts which configuration entry it has applied. */
const appliedAt = ({ persistent, volatile }: State): number =>
  Math.max(volatile.lastApplied, persistent.log.applied ?? 0);

const termOf = (slot: LogSlot | undefined): number => (slot === undefined || slot === 'covered' ? 0 : slot.term);

const same = (a: LogSlot | undefined, b: Entry): boolean => a !== undefined && JSON.stringify(a) === JSON.stringify(b);

/** Whether the slot has this entry. Entries that the snapshot covers count as present. */
const holds = (slot: LogSlot | undefined, entry: Entry): boolean => slot === 'covered' || same(slot, entry);
