/** A test cluster without simulated time: messages arrive and timers expire only when the test says so. */
import { configurationOf } from '../core/configuration.ts';
import { NOBODY } from '../core/ids.ts';
import { defaultOptions } from '../options.ts';
import { bootNewServer, bootServer } from '../persistence/recovery.ts';
import { createPersistentState } from '../core/state.ts';
import { step } from '../step.ts';
import type { Entry } from '../core/log.ts';
import type { RuleReport } from '../core/reports.ts';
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
import { logFromNotation, formatTestConfiguration, logToNotation } from './logs.ts';
import { SafetyOracle } from './oracles.ts';
import type { ConfigurationSpec } from '../server-spec.ts';

export interface SentMessage {
  readonly from: ServerId;
  readonly to: ServerId;
  readonly message: Message;
}
/** One step of one server: its input, its effects, the Raft rules that it reported, and its state before and after. */
export interface ClusterEvent {
  readonly server: ServerId;
  readonly input: Input;
  readonly effects: readonly Effect[];
  readonly reports: readonly RuleReport[];
  readonly before: Server;
  readonly after: Server;
}
type Send = Extract<Effect, { type: 'send' }>;
type Persist = Extract<Effect, { type: 'persist' }>;

interface Disk {
  durable: Persistent;
  lastCompletedWrite: number;
  pendingWrites: Persist[];
  sendsAwaitingWrite: Send[];
}

export interface ClusterSetup {
  readonly servers: number;
  /** The initial logs, starting with S1, each as its entries' terms, such as '1 1 2'. Missing logs are empty. */
  readonly logs?: readonly string[];
  /** The currentTerm of every server. Defaults to the highest term in the logs. */
  readonly term?: number;
  readonly options?: Partial<Options>;
  /** If true, writes complete only on `flushDisk`. Otherwise, they complete immediately. */
  readonly slowDisks?: boolean;
  /** The number of extra servers that are running but are not members yet. */
  readonly newServers?: number;
}

export const LEASE_DURATION = 100;

export class Cluster {
  readonly options: Options;
  /** Checks Raft's safety properties after every step. */
  readonly safetyOracle = new SafetyOracle();
  /** The undelivered messages, in the order in which they were sent. */
  messagesInFlight: SentMessage[] = [];
  readonly clientResponses = new Map<RequestId, Answer>();
  readonly history: ClusterEvent[] = [];
  /** By server id: the entries that the server has applied since it last started. */
  readonly appliedEntries: Entry[][] = [];
  readonly slowDisks: boolean;
  /** The time on every server's clock. Only leases use it. */
  now = 0;
  private readonly nodes: Server[] = [];
  private readonly disks: Disk[] = [];
  private readonly isUp: boolean[] = [];
  /** The servers whose election timer is running. */
  private readonly serversWithElectionTimer = new Set<ServerId>();
  private lastRequest = 0;

  constructor({ servers, logs = [], term = 0, options = {}, slowDisks = false, newServers = 0 }: ClusterSetup) {
    this.options = { ...defaultOptions(servers), noop: false, ...options };
    this.slowDisks = slowDisks;
    for (const id of this.options.voters) {
      const log = logFromNotation(logs[id - 1] ?? '');
      const currentTerm = Math.max(term, ...logs.flatMap((notation) => notation.split(' ').map(Number)));
      this.startWithDisk(id, createPersistentState(currentTerm, NOBODY, log));
    }
    for (let i = 1; i <= newServers; i++) this.startNewServer(servers + i);
  }

  /** Starts a new server with an empty disk and no configuration. */
  startNewServer(id: ServerId): void {
    this.startWithDisk(id, bootNewServer(id).persistent);
  }

  private startWithDisk(id: ServerId, durable: Persistent): void {
    this.disks[id] = { durable, lastCompletedWrite: 0, pendingWrites: [], sendsAwaitingWrite: [] };
    this.restart(id);
  }

  server(id: ServerId): Server {
    return this.nodes[id]!;
  }

  /** All servers, including those that are not members. */
  get allServers(): Server[] {
    return this.nodes.filter(Boolean);
  }

  get ids(): ServerId[] {
    return this.allServers.map(({ id }) => id);
  }

  logTerms(id: ServerId): string {
    return logToNotation(this.server(id).persistent.log);
  }

  /** Formats a server's configuration: '1 2 3', '1 2 3 -> 3 4 5' in joint consensus, or '1 2 3 + 4' with a learner. */
  configurationText(id: ServerId): string {
    return formatTestConfiguration(configurationOf(this.server(id), this.options));
  }

  /** Whether any disk has unfinished writes. */
  get hasPendingWrites(): boolean {
    return this.disks.some((disk) => disk.pendingWrites.length > 0);
  }

  isLeader(id: ServerId): boolean {
    return this.isUp[id]! && this.server(id).volatile.role.name === 'leader';
  }

  /** Whether the server's election timer is running. `fireElectionTimer` fires it even if it is not. */
  isElectionTimerRunning(id: ServerId): boolean {
    return this.serversWithElectionTimer.has(id);
  }

  fireElectionTimer(id: ServerId): void {
    this.serversWithElectionTimer.delete(id);
    this.stepServer(id, { type: 'timeout', timer: 'election' });
  }

  sendHeartbeats(id: ServerId): void {
    this.stepServer(id, { type: 'timeout', timer: 'heartbeat' });
  }

  sendWrite(id: ServerId, command: Command = { name: `request ${this.lastRequest + 1}` }): RequestId {
    this.lastRequest++;
    this.stepServer(id, { type: 'clientRequest', request: this.lastRequest, command });
    return this.lastRequest;
  }

  sendRead(id: ServerId, mode: ReadMode, lastSeenIndex = 0): RequestId {
    this.stepServer(id, { type: 'read', request: ++this.lastRequest, mode, lastSeenIndex });
    return this.lastRequest;
  }

  passMinElectionTimeout(id: ServerId): void {
    this.stepServer(id, { type: 'timeout', timer: 'minElection' });
  }

  transferLeadership(id: ServerId, to: ServerId): void {
    this.stepServer(id, { type: 'transfer', to });
  }

  changeMembers(id: ServerId, { voters, learners = [] }: ConfigurationSpec): void {
    this.stepServer(id, { type: 'changeMembers', voters, learners });
  }

  /** Takes a snapshot. The state machine is just the list of applied entries, so the snapshot is that list as JSON. */
  compact(id: ServerId, index = this.appliedEntries[id]!.length): void {
    this.stepServer(id, { type: 'compact', index, data: JSON.stringify(this.appliedEntries[id]!.slice(0, index)) });
  }

  crash(id: ServerId): void {
    this.isUp[id] = false;
    this.serversWithElectionTimer.delete(id);
    this.disks[id]!.pendingWrites = [];
    this.disks[id]!.sendsAwaitingWrite = [];
  }

  restart(id: ServerId): void {
    const disk = this.disks[id]!;
    const { volatile } = this.nodes[id] ?? bootServer(id);
    this.isUp[id] = true;
    this.appliedEntries[id] = [];
    this.nodes[id] = { id, persistent: disk.durable, volatile };
    this.stepServer(id, { type: 'restart' });
  }

  /** Completes up to `count` pending disk writes, and sends the messages that were waiting for them. */
  flushDisk(id: ServerId, count = Infinity): void {
    const disk = this.disks[id]!;
    for (const { write, persistent, lastIndex } of disk.pendingWrites.splice(0, count)) {
      disk.durable = persistent;
      disk.lastCompletedWrite = write;
      // A send's `after` is the id of the disk write that it waits for.
      const releasedSends = disk.sendsAwaitingWrite.filter((send) => send.after <= write);
      disk.sendsAwaitingWrite = disk.sendsAwaitingWrite.filter((send) => send.after > write);
      for (const { to, message } of releasedSends) this.messagesInFlight.push({ from: id, to, message });
      this.stepServer(id, { type: 'written', write, lastIndex });
    }
  }

  /** Removes matching messages from the network, to drop them or to deliver them later with `deliverMessages`. */
  removeMessages(matches: (sent: SentMessage) => boolean): SentMessage[] {
    const takenMessages = this.messagesInFlight.filter(matches);
    this.messagesInFlight = this.messagesInFlight.filter((sent) => !takenMessages.includes(sent));
    return takenMessages;
  }

  deliverMessages(sent: readonly SentMessage[]): void {
    for (const { from, to, message } of sent)
      if (this.isUp[to]) this.stepServer(to, { type: 'message', from, message });
  }

  /** Delivers the messages that are currently in flight from one server to another. */
  deliver(from: ServerId, to: ServerId): void {
    this.deliverMessages(this.removeMessages((sent) => sent.from === from && sent.to === to));
  }

  /** Delivers messages between two servers until none are left. */
  exchangeMessages(a: ServerId, b: ServerId): void {
    const isBetween = (sent: SentMessage) => (sent.from === a && sent.to === b) || (sent.from === b && sent.to === a);
    while (this.messagesInFlight.some(isBetween)) this.deliverMessages(this.removeMessages(isBetween));
  }

  /** Delivers messages until none are left. */
  deliverUntilIdle(): void {
    while (this.messagesInFlight.length > 0) this.deliverMessages(this.removeMessages(() => true));
  }

  /**
   * Runs elections until `id` wins with the given voters. All other messages, including heartbeats, stay in flight.
   */
  elect(id: ServerId, { voters }: { voters: readonly ServerId[] }): void {
    for (let tries = 0; tries < 5 && !this.isLeader(id); tries++) {
      this.fireElectionTimer(id);
      for (const kind of this.options.preVote === true ? ['PreVote', 'RequestVote'] : ['RequestVote']) {
        for (const voter of voters) {
          this.deliverMessages(
            this.removeMessages((s) => s.from === id && s.to === voter && s.message.type === `${kind}Request`),
          );
          this.deliverMessages(
            this.removeMessages((s) => s.from === voter && s.to === id && s.message.type === `${kind}Response`),
          );
        }
      }
    }
    if (!this.isLeader(id)) throw new Error(`S${id} was not elected by ${voters.join(', ')}`);
  }

  /** Brings one follower up to date, retrying after each rejection. Drops the leader's earlier messages first. */
  replicate(leader: ServerId, follower: ServerId): void {
    this.removeMessages((sent) => sent.from === leader);
    this.sendHeartbeats(leader);
    this.exchangeMessages(leader, follower);
  }

  private stepServer(id: ServerId, input: Input): void {
    const before = this.server(id);
    const { server, effects, reports } = step(before, input, this.options, {
      now: this.now,
      leaseDuration: LEASE_DURATION,
    });
    this.nodes[id] = server;
    this.history.push({ server: id, input, effects, reports, before, after: server });
    this.safetyOracle.observe(before, server, this.allServers);
    for (const effect of effects) this.performEffect(id, effect);
    if (!this.slowDisks) this.flushDisk(id);
  }

  private performEffect(id: ServerId, effect: Effect): void {
    const disk = this.disks[id]!;
    switch (effect.type) {
      case 'send':
        // Without slow disks, the step's write completes before any message can be delivered.
        if (!this.slowDisks || effect.after <= disk.lastCompletedWrite) {
          this.messagesInFlight.push({ from: id, to: effect.to, message: effect.message });
        } else disk.sendsAwaitingWrite.push(effect);
        break;
      case 'setTimer':
        if (effect.timer === 'election') this.serversWithElectionTimer.add(id);
        break;
      case 'clearTimer':
        if (effect.timer === 'election') this.serversWithElectionTimer.delete(id);
        break;
      case 'persist':
        disk.pendingWrites.push(effect);
        break;
      case 'apply':
        this.safetyOracle.apply(effect.index, effect.entry, this.appliedEntries[id]!);
        this.appliedEntries[id]!.push(effect.entry);
        break;
      case 'restore': {
        const state = JSON.parse(effect.snapshot.data) as Entry[];
        this.safetyOracle.restore(state, this.appliedEntries[id]!);
        this.appliedEntries[id] = state;
        break;
      }
      case 'answer':
        this.clientResponses.set(effect.request, effect.answer);
        break;
    }
  }
}
