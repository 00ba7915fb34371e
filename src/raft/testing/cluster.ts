/** A test cluster without simulated time: messages arrive and timers expire only when the test says so. */
import { configurationOf } from '../core/configuration.ts';
import { defaultOptions } from '../options.ts';
import { bootNewServer, bootServer } from '../persistence/recovery.ts';
import { persistentOf } from '../core/state.ts';
import { step } from '../step.ts';
import type { Entry } from '../core/log.ts';
import type { Fired } from '../core/reports.ts';
import type { Message } from '../core/messages.ts';
import type {
  Answer,
  Command,
  Effect,
  Input,
  Options,
  Persistent,
  ReadMode,
  RequestId,
  Server,
  ServerId,
} from '../core/types.ts';
import { logOf, formatTestConfiguration, termsOf } from './logs.ts';
import { Oracle } from './oracles.ts';

export interface SentMessage {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly message: Message;
}
/** One step of one server: its input, effects and rule reports, and the states before and after. */
export interface ClusterEvent {
  readonly server: ServerId;
  readonly input: Input;
  readonly effects: readonly Effect[];
  readonly fired: readonly Fired[];
  readonly before: Server;
  readonly after: Server;
}
type Send = Extract<Effect, { type: 'send' }>;
type Persist = Extract<Effect, { type: 'persist' }>;

interface Disk {
  durable: Persistent;
  written: number;
  writes: Persist[];
  held: Send[];
}

export interface ClusterSetup {
  readonly servers: number;
  /** The initial logs in the notation of `logOf`, starting with S1. Missing logs are empty. */
  readonly logs?: readonly string[];
  /** The currentTerm of every server. Defaults to the highest term in the logs. */
  readonly term?: number;
  readonly options?: Partial<Options>;
  /** If true, writes complete only on `flush`. Otherwise, they complete immediately. */
  readonly slowDisks?: boolean;
  /** The number of extra servers that are running but are not members yet. */
  readonly newServers?: number;
}

export const LEASE = 100;

export class Cluster {
  readonly options: Options;
  readonly oracle = new Oracle();
  /** The undelivered messages, in the order in which they were sent. */
  inFlight: SentMessage[] = [];
  readonly answers = new Map<RequestId, Answer>();
  readonly history: ClusterEvent[] = [];
  /** By server id: the entries that the server has applied since it last started. */
  readonly applied: Entry[][] = [];
  readonly slowDisks: boolean;
  /** The time on every server's clock. Only leases use it. */
  now = 0;
  private readonly nodes: Server[] = [];
  private readonly disks: Disk[] = [];
  private readonly up: boolean[] = [];
  /** The servers whose election timer is running. */
  private readonly waiting = new Set<ServerId>();
  private lastRequest = 0;

  constructor({ servers, logs = [], term = 0, options = {}, slowDisks = false, newServers = 0 }: ClusterSetup) {
    this.options = { ...defaultOptions(servers), noop: false, ...options };
    this.slowDisks = slowDisks;
    for (const id of this.options.voters) {
      const log = logOf(logs[id - 1] ?? '');
      const currentTerm = Math.max(term, ...logs.flatMap((notation) => notation.split(' ').map(Number)));
      this.insert(id, persistentOf(currentTerm, 0, log));
    }
    for (let i = 1; i <= newServers; i++) this.join(servers + i);
  }

  /** Starts a new server with an empty disk and no configuration. */
  join(id: ServerId): void {
    this.insert(id, bootNewServer(id).persistent);
  }

  private insert(id: ServerId, durable: Persistent): void {
    this.disks[id] = { durable, written: 0, writes: [], held: [] };
    this.restart(id);
  }

  server(id: ServerId): Server {
    return this.nodes[id]!;
  }

  /** All servers, including those that are not members. */
  get all(): Server[] {
    return this.nodes.filter(Boolean);
  }

  get ids(): ServerId[] {
    return this.all.map(({ id }) => id);
  }

  log(id: ServerId): string {
    return termsOf(this.server(id).persistent.log);
  }

  /** Formats a server's configuration: '1 2 3', '1 2 3 -> 3 4 5' in joint consensus, or '1 2 3 + 4' with a learner. */
  members(id: ServerId): string {
    return formatTestConfiguration(configurationOf(this.server(id), this.options));
  }

  /** Whether any disk has unfinished writes. */
  get writing(): boolean {
    return this.disks.some((disk) => disk.writes.length > 0);
  }

  isLeader(id: ServerId): boolean {
    return this.up[id]! && this.server(id).volatile.role.name === 'leader';
  }

  /** Whether the server's election timer is running. `timeout` fires the timer even if it is not. */
  waits(id: ServerId): boolean {
    return this.waiting.has(id);
  }

  timeout(id: ServerId): void {
    this.waiting.delete(id);
    this.feed(id, { type: 'timeout', timer: 'election' });
  }

  heartbeat(id: ServerId): void {
    this.feed(id, { type: 'timeout', timer: 'heartbeat' });
  }

  client(id: ServerId, command: Command = { name: `request ${this.lastRequest + 1}` }): RequestId {
    this.lastRequest++;
    this.feed(id, { type: 'clientRequest', request: this.lastRequest, command });
    return this.lastRequest;
  }

  read(id: ServerId, mode: ReadMode, seen = 0): RequestId {
    this.feed(id, { type: 'read', request: ++this.lastRequest, way: mode, seen });
    return this.lastRequest;
  }

  /**
   * Fires the `silence` timer: the minimum election timeout has passed without leader contact, or in a catch-up round.
   */
  silence(id: ServerId): void {
    this.feed(id, { type: 'timeout', timer: 'silence' });
  }

  transfer(id: ServerId, to: ServerId): void {
    this.feed(id, { type: 'transfer', to });
  }

  changeMembers(id: ServerId, voters: readonly ServerId[], learners: readonly ServerId[] = []): void {
    this.feed(id, { type: 'changeMembers', voters, learners });
  }

  /** Takes a snapshot. The state machine is just the list of applied entries, so the snapshot is that list as JSON. */
  compact(id: ServerId, index = this.applied[id]!.length): void {
    this.feed(id, { type: 'compact', index, data: JSON.stringify(this.applied[id]!.slice(0, index)) });
  }

  crash(id: ServerId): void {
    this.up[id] = false;
    this.waiting.delete(id);
    this.disks[id]!.writes = [];
    this.disks[id]!.held = [];
  }

  restart(id: ServerId): void {
    const disk = this.disks[id]!;
    const { volatile } = this.nodes[id] ?? bootServer(id);
    this.up[id] = true;
    this.applied[id] = [];
    this.nodes[id] = { id, persistent: disk.durable, volatile };
    this.feed(id, { type: 'restart' });
  }

  /** Completes up to `count` pending disk writes, and sends the messages that were waiting for them. */
  flush(id: ServerId, count = Infinity): void {
    const disk = this.disks[id]!;
    for (const { write, persistent, lastIndex } of disk.writes.splice(0, count)) {
      disk.durable = persistent;
      disk.written = write;
      const releasedSends = disk.held.filter((send) => send.after <= write);
      disk.held = disk.held.filter((send) => send.after > write);
      for (const { to, message } of releasedSends) this.inFlight.push({ from: id, to, message });
      this.feed(id, { type: 'written', write, lastIndex });
    }
  }

  /** Removes matching messages from the network, to drop them or to deliver them later with `arrive`. */
  take(matches: (sent: SentMessage) => boolean): SentMessage[] {
    const takenMessages = this.inFlight.filter(matches);
    this.inFlight = this.inFlight.filter((sent) => !takenMessages.includes(sent));
    return takenMessages;
  }

  arrive(sent: readonly SentMessage[]): void {
    for (const { from, to, message } of sent) if (this.up[to]) this.feed(to, { type: 'message', from, message });
  }

  /** Delivers the messages that are currently in flight from one server to another. */
  deliver(from: ServerId, to: ServerId): void {
    this.arrive(this.take((sent) => sent.from === from && sent.to === to));
  }

  /** Delivers messages between two servers until none are left. */
  talk(a: ServerId, b: ServerId): void {
    const isBetween = (sent: SentMessage) => (sent.from === a && sent.to === b) || (sent.from === b && sent.to === a);
    while (this.inFlight.some(isBetween)) this.arrive(this.take(isBetween));
  }

  /** Delivers messages until none are left. */
  settle(): void {
    while (this.inFlight.length > 0) this.arrive(this.take(() => true));
  }

  /**
   * Runs elections until `id` wins with the given voters. All other messages, including heartbeats, stay in flight.
   */
  elect(id: ServerId, ...voters: ServerId[]): void {
    for (let tries = 0; tries < 5 && !this.isLeader(id); tries++) {
      this.timeout(id);
      for (const kind of this.options.preVote === true ? ['PreVote', 'RequestVote'] : ['RequestVote']) {
        for (const voter of voters) {
          this.arrive(this.take((s) => s.from === id && s.to === voter && s.message.type === `${kind}Request`));
          this.arrive(this.take((s) => s.from === voter && s.to === id && s.message.type === `${kind}Response`));
        }
      }
    }
    if (!this.isLeader(id)) throw new Error(`S${id} was not elected by ${voters.join(', ')}`);
  }

  /** Brings one follower up to date, retrying after each rejection. Drops the leader's earlier messages first. */
  replicate(leader: ServerId, follower: ServerId): void {
    this.take((sent) => sent.from === leader);
    this.heartbeat(leader);
    this.talk(leader, follower);
  }

  private feed(id: ServerId, input: Input): void {
    const before = this.server(id);
    const { server, effects, fired } = step(before, input, this.options, { now: this.now, leaseDuration: LEASE });
    this.nodes[id] = server;
    this.history.push({ server: id, input, effects, fired, before, after: server });
    this.oracle.observe(before, server, this.all);
    for (const effect of effects) this.perform(id, effect);
    if (!this.slowDisks) this.flush(id);
  }

  private perform(id: ServerId, effect: Effect): void {
    const disk = this.disks[id]!;
    switch (effect.type) {
      case 'send':
        // Without slow disks, the step's write completes before any message can be delivered.
        if (!this.slowDisks || effect.after <= disk.written) {
          this.inFlight.push({ from: id, to: effect.to, message: effect.message });
        } else disk.held.push(effect);
        break;
      case 'setTimer':
        if (effect.timer === 'election') this.waiting.add(id);
        break;
      case 'clearTimer':
        if (effect.timer === 'election') this.waiting.delete(id);
        break;
      case 'persist':
        disk.writes.push(effect);
        break;
      case 'apply':
        this.oracle.apply(effect.index, effect.entry, this.applied[id]!);
        this.applied[id]!.push(effect.entry);
        break;
      case 'restore': {
        const state = JSON.parse(effect.snapshot.data) as Entry[];
        this.oracle.restore(state, this.applied[id]!);
        this.applied[id] = state;
        break;
      }
      case 'answer':
        this.answers.set(effect.request, effect.answer);
        break;
    }
  }
}
