/**
 * Reduces a server's entries (its parsed log lines, not Raft log entries) to one observation for each event. An
 * observation is an entry with a term or an event, and any other entry only helps to identify the server. etcd logs
 * several lines for one event, and some lines mean different things depending on the lines before them.
 */
import type { RoleName } from '../../../raft/core/types.ts';
import { isLostDataPanic, type ObservedEvent, type ServerKey } from '../../observation.ts';
import { RepeatFilter } from '../repeat-filter.ts';
import { type EtcdEntry, isObservation } from './entry.ts';

/** Configurations that follow each other this quickly, in milliseconds, are a replay of the log after a start. */
const REPLAY_INTERVAL_MS = 1000;

/** Takes one server's entries in the order in which they happened, and leaves one observation for each event. */
export function condenseEntries(entries: readonly EtcdEntry[]): EtcdEntry[] {
  const condenser = new Condenser();
  for (const entry of entries) condenser.add(entry);
  return condenser.result;
}

/** Keeps only the fields that help to identify the server. */
const withoutObservation = ({ server, file, line, time, peer, name, isOtherProcess }: EtcdEntry): EtcdEntry => ({
  server,
  file,
  line,
  time,
  peer,
  name,
  isOtherProcess,
});

/** These lines can come between the lines of one event. */
const isFromOtherThread = ({ event }: EtcdEntry): boolean =>
  event !== undefined &&
  ['contactLost', 'contactRestored', 'connectionRejected', 'rejection', 'slow'].includes(event.type);

class Condenser {
  readonly result: EtcdEntry[] = [];
  /** The positions in `result` of the latest observations, with the newest last. */
  readonly #observationPositions: number[] = [];
  readonly #repeats = new RepeatFilter();
  readonly #unreachablePeers = new Set<ServerKey>();
  readonly #closedPeers = new Set<ServerKey | undefined>();
  #role: RoleName | undefined;
  #isStopping = false;
  /** The leader that the server follows, and the last one that it named. */
  #leader: ServerKey | undefined;
  #lastNamedLeader: ServerKey | undefined;
  /** Positions in `result`: the timeout that began the campaign in progress, and a panic that no start has followed. */
  #timeoutPosition: number | undefined;
  #panicPosition: number | undefined;

  add(original: EtcdEntry): void {
    const entry = original.event === undefined ? original : this.#interpret(original, original.event);
    if (entry.hasClosedConnection === true) this.#closedPeers.add(entry.peer);
    if (entry.role !== undefined) {
      this.#role = entry.role;
      this.#leader = undefined;
      if (entry.role === 'follower') this.#timeoutPosition = undefined;
    }
    // A starting server becomes a follower before it logs its start, so any other term shows that it survived.
    if (this.#panicPosition !== undefined && entry.term !== undefined && entry.role !== 'follower') {
      this.result[this.#panicPosition] = withoutObservation(this.result[this.#panicPosition]!);
      this.#panicPosition = undefined;
    }
    if (isObservation(entry) && !isFromOtherThread(entry)) this.#observationPositions.push(this.result.length);
    this.result.push(entry);
  }

  get #lastObservation(): EtcdEntry | undefined {
    return this.result[this.#observationPositions.at(-1) ?? -1];
  }

  #retractPrevious(): void {
    const position = this.#observationPositions.pop()!;
    this.result[position] = withoutObservation(this.result[position]!);
  }

  #interpret(entry: EtcdEntry, event: ObservedEvent): EtcdEntry {
    const previous = this.#lastObservation;
    switch (event.type) {
      case 'start':
        return this.#interpretStart(entry);
      case 'timeout':
        return this.#interpretTimeout(entry);
      case 'leaderKnown':
        this.#leader = event.leader === entry.server ? undefined : event.leader;
        this.#lastNamedLeader = event.leader;
        this.#timeoutPosition = undefined;
        return entry;
      case 'leaderLost':
        return this.#interpretLostLeader(entry, event.leader);
      case 'higherTerm':
        // Every election raises the followers' terms, which their next lines show.
        return this.#role === undefined || this.#role === 'leader' ? entry : withoutObservation(entry);
      case 'voteRequested':
        // Only an excerpt that begins during a campaign lacks the line about its start.
        return this.#role === undefined && previous === undefined ? entry : withoutObservation(entry);
      case 'transferStarted':
        return this.#interpretTransfer(entry, event.isOver === true);
      case 'configuration':
        if (previous?.event?.type === 'configuration' && (entry.time ?? 0) - (previous.time ?? 0) <= REPLAY_INTERVAL_MS)
          this.#retractPrevious();
        return entry;
      case 'panic':
        if (previous?.event?.type === 'panic') this.#retractPrevious();
        this.#panicPosition = isLostDataPanic(event.text) ? undefined : this.result.length;
        return entry;
      case 'stop':
        this.#isStopping = true;
        return entry;
      default:
        return this.#interpretComplaint(entry, event);
    }
  }

  #interpretComplaint(entry: EtcdEntry, event: ObservedEvent): EtcdEntry {
    const unlessRepeated = (detail: string, kept = entry): EtcdEntry =>
      this.#repeats.accepts(`${event.type} ${detail}`, entry.time) ? kept : withoutObservation(entry);
    switch (event.type) {
      case 'contactLost':
        // A peer also becomes inactive when the server closes the connection.
        if (this.#isStopping || (event.error === undefined && this.#closedPeers.delete(event.peer)))
          return withoutObservation(entry);
        this.#unreachablePeers.add(event.peer);
        return unlessRepeated(`${event.peer} ${event.error}`);
      case 'contactRestored':
        if (!this.#unreachablePeers.delete(event.peer)) return withoutObservation(entry);
        this.#repeats.clear();
        return entry;
      case 'removed':
        this.#isStopping = true;
        return unlessRepeated('');
      case 'rejection':
        return unlessRepeated(event.candidate, { ...entry, event: { ...event, voter: entry.server } });
      case 'connectionRejected':
        return unlessRepeated(event.error);
      case 'slow':
        // A slow report explains a lost leadership only if it is close in time, so merge only those of one second.
        return unlessRepeated(`${event.part} ${Math.floor((entry.time ?? 0) / 1000) % 60}`);
      case 'noLeader':
      case 'cannotCampaign':
        return unlessRepeated('');
      default:
        return entry;
    }
  }

  /** The server announces its start, and then the library logs its configuration, its role and its state. */
  #interpretStart(entry: EtcdEntry): EtcdEntry {
    this.#isStopping = false;
    this.#panicPosition = this.#lastNamedLeader = undefined;
    this.#repeats.clear();
    if (entry.term === undefined) return entry;
    const previous = this.#lastObservation;
    if (previous?.role === 'follower' && previous.term === entry.term && previous.event === undefined)
      this.#retractPrevious();
    const configuration =
      this.#lastObservation?.event?.type === 'configuration' ? this.#observationPositions.pop()! : null;
    const announcement = this.#lastObservation;
    if (announcement?.event?.type !== 'start' || announcement.term !== undefined) {
      if (configuration !== null) this.#observationPositions.push(configuration);
      return entry;
    }
    // Only the announcement shows that the start was forced, so findings must quote that line.
    if (announcement.event.forcesNewCluster === true) return { ...entry, event: undefined };
    this.#retractPrevious();
    return { ...entry, clusterId: announcement.clusterId };
  }

  #interpretTimeout(entry: EtcdEntry): EtcdEntry {
    // Since etcd 3.5, TimeoutNow also logs "starting a new election".
    if (this.#lastObservation?.event?.type === 'transferReceived') return withoutObservation(entry);
    const lastLeader = this.#leader;
    this.#leader = undefined;
    this.#timeoutPosition = this.result.length;
    return lastLeader === undefined ? entry : { ...entry, event: { type: 'timeout', lastLeader } };
  }

  /** The library's line about the start has the term. The other lines matter only to an excerpt that lacks it. */
  #interpretTransfer(entry: EtcdEntry, isOver: boolean): EtcdEntry {
    const previous = this.#lastObservation;
    const isRepeated = previous?.event?.type === 'transferStarted' && !isOver;
    if (entry.term === undefined)
      return isRepeated || (this.#role ?? 'leader') !== 'leader' ? withoutObservation(entry) : entry;
    if (isRepeated && previous.term === undefined) this.#retractPrevious();
    return entry;
  }

  /** The line adds something only if an excerpt begins while that server leads. */
  #interpretLostLeader(entry: EtcdEntry, leader: ServerKey): EtcdEntry {
    if (leader === this.#lastNamedLeader) return withoutObservation(entry);
    if (this.#timeoutPosition === undefined || leader === entry.server) return entry;
    this.result[this.#timeoutPosition] = {
      ...this.result[this.#timeoutPosition]!,
      event: { type: 'timeout', lastLeader: leader },
    };
    return withoutObservation(entry);
  }
}
