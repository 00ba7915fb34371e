/**
 * The five safety properties and true commitment, computed as they are stated: by looking at everything after every
 * event, with nothing remembered but what happened. Slow, and meant to be obviously right.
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

/** What a log has at an index: an entry, or a snapshot that covers it. */
type Place = Entry | 'covered';

interface Leader {
  readonly server: number;
  readonly term: number;
  log: readonly Place[];
  /** Who decides for it, as of its last event. */
  members: Members;
  /** By index: who has this leader's entry of its own term on disk and has acknowledged it to this leader. */
  readonly holders: Map<number, Set<number>>;
}
/** Old and new members: while there are old ones, a majority of each has to agree. */
interface Members {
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
  /** `check event index term servers`, each broken property once. */
  readonly violations: string[];
}

type State = NonNullable<SimEvent['after']>;
/** From one state of a server to another: an event, or a half of one in which it took a snapshot. */
interface Part {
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
  /** By index, who applied an entry there first, and what its state machine was then. */
  const applied = new Map<number, { entry: Entry; server: number; state: string }>();
  const machines = new Map<number, StateMachine>();
  /** `index term`: what it holds, and who held it first. */
  const created = new Map<string, { readonly content: string; readonly server: number }>();
  const founders: Members = { voters: world.nodes.map(({ id }) => id), outgoing: [] };

  const report = (check: CheckId, event: number, index: number, term: number, servers: readonly number[]): void => {
    const what = `${check} ${index} ${term} ${servers.join()}`;
    if (!reported.has(what)) violations.push(`${event} ${what}`);
    reported.add(what);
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

  /** The last change of the members that a log holds up to an index, be it in a snapshot. */
  const membersAt = ({ base, entries, length }: Log, index: number): Members => {
    const changes = entries.slice(0, length).flatMap(({ index: at, payload }) => {
      return at <= index && payload.kind === 'configuration' ? [payload.configuration] : [];
    });
    return changes.at(-1) ?? ('data' in base ? base.lastConfig : founders);
  };

  /**
   * Who decided at a leader during an event, one after the other, and up to where: a change of the members decides from
   * the moment in which it is in the log, or is applied, where that is what counts.
   */
  const decidedBy = (before: State, after: State): readonly { members: Members; upTo: number }[] => {
    const { log } = after.persistent;
    const atApply = world.options.membersAtApply === true;
    const last = before.persistent.log.base.index + before.persistent.log.length;
    const [from, to] = atApply ? [appliedAt(before), appliedAt(after)] : [last, Infinity];
    const changes = log.entries.slice(0, log.length).filter(({ index, payload }) => {
      return payload.kind === 'configuration' && index > from && index <= to;
    });
    return [
      ...changes.map(({ index }) => ({
        members: membersAt(log, index - 1),
        upTo: atApply ? Math.max(index, last) : index - 1,
      })),
      { members: membersAt(log, to), upTo: Infinity },
    ];
  };

  const commit = (event: number, leader: Leader, { voters, outgoing }: Members, upTo: number): void => {
    for (const [index, servers] of leader.holders) {
      const agree = (group: readonly number[]) => 2 * group.filter((id) => servers.has(id)).length > group.length;
      if (index > upTo || !agree(voters) || (outgoing.length > 0 && !agree(outgoing))) continue;
      for (const entry of leader.log.slice(ledger.length, index)) write(event, entry as Entry, leader.term, false);
    }
  };

  /** Log Matching as a statement about all logs there ever were. */
  const lookAtLog = (event: number, server: number, log: Log): void => {
    let prevTerm = log.base.term;
    for (const [i, entry] of placesOf(log).entries()) {
      if (entry === 'covered') continue;
      const key = `${entry.index} ${entry.term}`;
      const content = `${prevTerm} ${JSON.stringify(entry.payload)}`;
      const first = created.get(key) ?? { content, server };
      created.set(key, first);
      // A log that jumps over an index holds an entry in a place where it was not made.
      if (first.content !== content || entry.index !== i + 1) {
        report('logMatching', event, i + 1, entry.term, [server, first.server]);
      }
      prevTerm = entry.term;
    }
  };

  const noteCopies = ({ term, log, holders }: Leader, server: number, disk: Log, upTo: number): void => {
    // Its place in the log counts: a broken rule can put an entry where it does not belong.
    for (const [i, entry] of placesOf(disk).entries()) {
      if (entry === 'covered' || entry.term !== term || i >= upTo || !same(log[i], entry)) continue;
      holders.set(i + 1, (holders.get(i + 1) ?? new Set()).add(server));
    }
  };

  const observe = (event: SimEvent): void => {
    const { before, uncompacted, after, server } = event;
    if (before === null || after === null) return;
    const disk = world.nodes[server - 1]!.durable;
    if (uncompacted === null) return observePart({ event, before, after, disk });
    // A disk that takes no time held until then what the server held.
    const diskBefore = disk.log === after.persistent.log ? uncompacted.persistent : disk;
    observePart({ event, before, after: uncompacted, disk: diskBefore });
    observePart({ event, before: uncompacted, after, disk });
  };

  const observePart = ({ event, before, after, disk }: Part): void => {
    const { id, server, command } = event;
    const term = after.persistent.currentTerm;
    const log = placesOf(after.persistent.log);
    const leads = after.volatile.role.name === 'leader';
    const led = before.volatile.role.name === 'leader' && before.persistent.currentTerm === term;

    if (leads && !led) {
      const first = leaders.find((leader) => leader.term === term);
      if (first !== undefined && first.server !== server) report('electionSafety', id, 0, term, [first.server, server]);
      const lacking = ledger.find((row, i) => row.committedIn < term && !holds(log[i], row.entry));
      if (lacking !== undefined) report('leaderCompleteness', id, lacking.entry.index, term, [server]);
      if (leaderOf(server, term) === undefined) {
        leaders.push({ server, term, log, members: founders, holders: new Map() });
      }
    }
    if (leads && led) {
      const lost = placesOf(before.persistent.log).find((entry, i) => {
        if (entry === 'covered') return false;
        return log[i] === 'covered' ? entry.index > before.volatile.lastApplied : !same(log[i], entry);
      }) as Entry | undefined;
      if (lost !== undefined) report('leaderAppendOnly', id, lost.index, term, [server]);
    }
    if (leads) leaderOf(server, term)!.log = log;
    lookAtLog(id, server, after.persistent.log);

    for (const { to, body } of sentIn(world, event)) {
      if (body.type !== 'AppendEntriesResponse' || !body.success) continue;
      const leader = leaderOf(to, body.term);
      if (leader !== undefined) noteCopies(leader, server, disk.log, body.matchIndex);
    }
    const own = leaderOf(server, disk.currentTerm);
    if (own !== undefined) noteCopies(own, server, disk.log, Infinity);
    // One that resigns as soon as it is no member has decided before.
    if (leads || (led && command?.name !== 'restart')) {
      const leader = leaderOf(server, term)!;
      for (const { members, upTo } of decidedBy(before, after)) {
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
        // A leader that needs nobody commits the changes that it makes in one event each by itself.
        const isOwnChange =
          leads && entry?.payload.kind === 'configuration' && index > placesOf(before.persistent.log).length;
        if (isFirst || isOwnChange) report('commitRule', id, index, entry?.term ?? term, [server]);
        isFirst = false;
      }
      while (ledger.length < after.volatile.commitIndex && log[ledger.length] !== undefined) {
        write(id, log[ledger.length] as Entry, term, true);
      }
    }
    for (let position = before.volatile.lastApplied; position < after.volatile.lastApplied; position++) {
      const entry = log[position]!;
      // It came with the snapshot.
      if (entry === 'covered') continue;
      const { index } = entry;
      const machine = applyEntry(machines.get(server) ?? EMPTY_STATE_MACHINE, entry);
      machines.set(server, machine);
      const previous = log[position - 1];
      const first = applied.get(index);
      // A log that jumps over an index is applied with that gap.
      if (index !== (previous === 'covered' ? position : (previous?.index ?? 0)) + 1)
        report('applyOrder', id, index, entry.term, [server]);
      else if (first === undefined) applied.set(index, { entry, server, state: serializeStateMachine(machine) });
      if (first !== undefined && !same(first.entry, entry))
        report('stateMachineSafety', id, index, entry.term, [server, first.server]);
    }
  };

  for (const { id, server } of world.nodes) lookAtLog(-1, id, server.persistent.log);
  return { ledger, violations, observe };
}

/** The two states agree with each other as Figure 3 says: the pairwise form of Log Matching. */
export function logsMatch(a: Log, b: Log): boolean {
  const [mine, theirs] = [placesOf(a), placesOf(b)];
  const last = mine.findLastIndex((entry, i) => termOf(entry) !== 0 && termOf(entry) === termOf(theirs[i]));
  return mine.every((entry, i) => i > last || entry === 'covered' || holds(theirs[i], entry));
}

/** Every message that left in this event, whatever became of it. */
function sentIn({ queue, held }: World, { firstSent, sent }: SimEvent): Envelope[] {
  const queued = [...queue.heap.subarray(0, queue.size)]
    .filter((slot) => queue.kind[slot] === DueKind.message || queue.kind[slot] === DueKind.cut)
    .map((slot) => queue.envelope[slot]!);
  return [...queued, ...held].filter(({ id }) => id >= firstSent && id < firstSent + sent);
}

const placesOf = ({ base, entries, length }: Log): Place[] => [
  ...new Array<Place>(base.index).fill('covered'),
  ...entries.slice(0, length),
];

/** A server remembers through a restart which change of the members it has applied. */
const appliedAt = ({ persistent, volatile }: State): number =>
  Math.max(volatile.lastApplied, persistent.log.applied ?? 0);

const termOf = (place: Place | undefined): number => (place === undefined || place === 'covered' ? 0 : place.term);

const same = (a: Place | undefined, b: Entry): boolean => a !== undefined && JSON.stringify(a) === JSON.stringify(b);

/** What a snapshot covers counts as present. */
const holds = (place: Place | undefined, entry: Entry): boolean => place === 'covered' || same(place, entry);
