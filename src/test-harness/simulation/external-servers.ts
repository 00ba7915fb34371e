/**
 * Stands in for the built-in protocol: it sends each of the simulator's inputs to a server under test, and converts the
 * output to the simulator's state and effects. One such exchange is a step, and its position is its index among the
 * recorded events. The world's `ghostState` is the history that only the simulator's safety checks use.
 */
import type {
  JsonValue,
  LockstepCluster,
  LockstepInput,
  LockstepMessage,
  LockstepOutput,
  LockstepState,
  LockstepTimer,
} from '../../formats/lockstep/protocol.ts';
import type { RecordedEvent } from '../../formats/lockstep/recording.ts';
import { clientResponse } from '../../raft/core/client-responses.ts';
import { append, entryAt, lastIndex, lastTerm, NOOP, truncate } from '../../raft/core/log.ts';
import type { Message } from '../../raft/core/messages.ts';
import {
  createCandidateRole,
  createLeaderRole,
  createPersistentState,
  createServerState,
  FOLLOWER,
} from '../../raft/core/state.ts';
import {
  type Effect,
  type Index,
  type Input,
  NOBODY,
  type Server,
  type ServerId,
  type Step,
  NO_INDEX,
  NO_WRITE,
} from '../../raft/core/types.ts';
import { recordAcknowledgment } from '../../sim/checks/monitor.ts';
import type { Envelope, SimNode, World } from '../../sim/index.ts';
import { findTermRecord } from '../../sim/state/ghost.ts';
import { MS } from '../../sim/util/time.ts';
import { valueForErrorMessage } from '../../sim/util/validation.ts';
import { CommandTable } from './command-table.ts';
import { failedCheck } from './failures.ts';
import {
  checkDeletion,
  checkElection,
  checkRestart,
  checkState,
  commonPrefixLength,
  type ServerStep,
} from './step-checks.ts';

/** Carries a message between servers under test. The simulator doesn't know this type, so it delivers it unread. */
interface WrappedMessage {
  readonly type: 'Wrapped';
  /** The message's number in the recording. */
  readonly number: number;
  readonly content: LockstepMessage;
}

/** Returns undefined for a client's message. */
export const messageNumberOf = ({ body }: Envelope): number | undefined =>
  (body as unknown as Partial<WrappedMessage>).number;

/** An implementation doesn't show its votes, nextIndex or matchIndex, and no check needs them. */
const ROLES = {
  follower: FOLLOWER,
  candidate: createCandidateRole([]),
  leader: createLeaderRole({ nextIndex: [], matchIndex: [], sentIndex: [] }, []),
};

/** What the harness knows about one server, in addition to its `SimNode`. */
export interface ExternalServer {
  /** The state in the last output, converted to the simulator's form. */
  server: Server;
  /** The log in the last output, as the server reported it. */
  log: LockstepState['log'];
  disk: JsonValue;
  /** Whether the term, the vote or the log has changed since the server last persisted. */
  hasUnsavedChanges: boolean;
  readonly runningTimers: Set<LockstepTimer>;
  /** The position of the server's last step. */
  lastPosition: number;
  /** The position of its last step that sent a message or, as leader, advanced commitIndex. */
  lastVisiblePosition: number;
}

export class ExternalServers {
  messageCount = 0;
  readonly #world: World;
  readonly #cluster: LockstepCluster;
  readonly #events: RecordedEvent[];
  readonly #servers: readonly ExternalServer[];
  readonly #commands = new CommandTable();
  /** The voters of each candidate and term. */
  readonly #votes = new Map<string, Set<ServerId>>();

  /** Each step is added to `events`. */
  constructor(world: World, cluster: LockstepCluster, events: RecordedEvent[]) {
    this.#world = world;
    this.#cluster = cluster;
    this.#events = events;
    this.#servers = world.nodes.map(({ server }) => ({
      server,
      log: [],
      disk: null,
      hasUnsavedChanges: false,
      runningTimers: new Set(),
      lastPosition: 0,
      lastVisiblePosition: 0,
    }));
    world.externalRaftStep = (node, input) => this.#step(node, input);
  }

  get(id: ServerId): ExternalServer {
    return this.#servers[id - 1]!;
  }

  #step(node: SimNode, input: Input): Step {
    const { server, runningTimers, disk } = this.get(node.id);
    switch (input.type) {
      case 'start':
      case 'restart':
        runningTimers.clear();
        return this.#exchange(node, { type: 'start', id: node.id, servers: this.#world.options.voters, disk });
      case 'message': {
        const { number, content } = input.message as unknown as WrappedMessage;
        return this.#exchange(node, { type: 'message', from: input.from, message: content }, number);
      }
      case 'timeout':
        // A test may make a timer expire early, but only if the timer is running.
        if (input.timer === 'minElection' || !runningTimers.delete(input.timer)) break;
        return this.#exchange(node, { type: 'timeout', timer: input.timer });
      case 'clientRequest':
        if (server.volatile.role.name === 'leader')
          return this.#exchange(node, { type: 'request', command: this.#commands.add(input.command, input.request) });
        return {
          server,
          effects: [clientResponse(input.request, { status: 'notLeader', leaderId: NOBODY })],
          reports: [],
        };
      default:
        break;
    }
    return { server, effects: [], reports: [] };
  }

  #exchange(node: SimNode, input: LockstepInput, receivedMessageNumber?: number): Step {
    const world = this.#world;
    const external = this.get(node.id);
    const position = this.#events.length;
    const event = {
      time: world.now / MS,
      type: 'step',
      server: node.id,
      ...(receivedMessageNumber && { received: receivedMessageNumber }),
      input,
    } as const;
    // The input stays in the recording if the server fails to answer.
    this.#events.push({ ...event, output: null });
    const output = withSortedMessages(this.#cluster.exchange(node.id, input));
    this.#events[position] = { ...event, output };

    const before = external.server;
    const keptLength = countEqualEntries(external.log, output.state.log);
    const after = this.#toServer(before, output.state, keptLength, position);
    const step: ServerStep = { world, position, before, after, keptLength };
    if (input.type === 'start') checkRestart(step, node.durable, external.lastVisiblePosition);
    else checkDeletion(step);
    checkState(step);
    this.#votersOf(after.persistent.votedFor, after).add(node.id);
    checkElection(step, this.#votersOf(node.id, after));

    external.server = after;
    external.log = output.state.log;
    external.lastPosition = position;
    external.disk = output.persist ?? external.disk;
    external.hasUnsavedChanges =
      input.type !== 'start' &&
      output.persist == null &&
      (external.hasUnsavedChanges || after.persistent !== before.persistent);
    this.#requireDurability(node, step, output.send !== undefined && output.send.length > 0);
    const effects = [
      ...timerEffects(external, output),
      ...this.#sendEffects(output),
      ...this.#applyEffects(node, step, output),
    ];
    return { server: after, effects, reports: [] };
  }

  #votersOf(candidate: ServerId, { persistent }: Server): Set<ServerId> {
    const key = `${candidate} ${persistent.currentTerm}`;
    const voters = this.#votes.get(key) ?? new Set();
    this.#votes.set(key, voters);
    return voters;
  }

  /** Shares all unchanged parts with `before`, because the simulator detects changes by identity. */
  #toServer({ id, persistent, volatile }: Server, state: LockstepState, keptLength: Index, position: number): Server {
    let log = keptLength < persistent.log.length ? truncate(persistent.log, keptLength) : persistent.log;
    for (const { term, command: text } of state.log.slice(keptLength)) {
      const command = text === null ? null : this.#commands.find(text)?.command;
      if (command === undefined)
        throw failedCheck('validState', `S${id} has a command that no client sent in this run`, [
          [
            position,
            `S${id}’s entry ${log.length + 1} has the command “${valueForErrorMessage(text)}”. Store commands unchanged, use null for a no-op entry, and reset the log on start.`,
          ],
        ]);
      log = append(log, term, command === null ? NOOP : { kind: 'command', command });
    }
    const votedFor = state.votedFor ?? NOBODY;
    const isUnchanged =
      log === persistent.log && state.term === persistent.currentTerm && votedFor === persistent.votedFor;
    return createServerState(id, isUnchanged ? persistent : createPersistentState(state.term, votedFor, log), {
      commitIndex: state.commitIndex,
      lastApplied: NO_INDEX,
      leaderId: NOBODY,
      role: ROLES[state.role],
      writes: volatile.writes,
      reads: undefined,
    });
  }

  /**
   * The contents of a disk are opaque, so `node.durable` holds the state that the server must have on disk instead: its
   * state when it last sent a message. A leader may replicate entries before it persists them (dissertation §10.2.1), so
   * its own entries are required only when it commits them. The simulator counts replicas in `node.durable`.
   */
  #requireDurability(node: SimNode, { world, position, before, after }: ServerStep, hasSent: boolean): void {
    const { currentTerm, votedFor, log } = after.persistent;
    const { role, commitIndex } = after.volatile;
    const isLeader = role.name === 'leader';
    const keptLength = commonPrefixLength(node.durable.log, log);
    if (!hasSent && !(isLeader && commitIndex > before.volatile.commitIndex)) {
      node.durable = { ...node.durable, log: truncate(log, keptLength) };
      return;
    }
    node.durable = createPersistentState(
      currentTerm,
      votedFor,
      isLeader ? truncate(log, Math.max(keptLength, commitIndex)) : log,
    );
    this.get(node.id).lastVisiblePosition = position;
    // A log that ends in the current term is a prefix of that term's leader's log.
    if (isLeader || lastTerm(log) !== currentTerm) return;
    for (const leader of findTermRecord(world.ghostState!, currentTerm)?.leaders ?? [])
      recordAcknowledgment(world.ghostState!, node, leader.server, { term: currentTerm, matchIndex: lastIndex(log) });
  }

  #sendEffects({ send = [] }: LockstepOutput): Effect[] {
    return send.map(({ to, message: content }) => {
      const message: WrappedMessage = { type: 'Wrapped', number: ++this.messageCount, content };
      return { type: 'send', to, message: message as unknown as Message, after: NO_WRITE };
    });
  }

  #applyEffects(node: SimNode, { position, after }: ServerStep, { state, apply = [] }: LockstepOutput): Effect[] {
    const effects: Effect[] = [];
    let { lastApplied } = node.stateMachine;
    for (const { index, command } of apply) {
      const wrongEntry = (headline: string, reason: string) =>
        failedCheck('applyCommitted', `S${node.id} ${headline}`, [
          [position, `S${node.id} applies entry ${index}, but ${reason}.`],
        ]);
      if (index <= lastApplied)
        throw wrongEntry('applies an entry twice', `it has already applied entry ${lastApplied}`);
      if (index > state.commitIndex)
        throw wrongEntry('applies an uncommitted entry', `its commitIndex is ${state.commitIndex}`);
      if (command !== state.log[index - 1]!.command)
        throw wrongEntry(
          'applies the wrong command',
          `with “${valueForErrorMessage(command)}” instead of the log’s “${state.log[index - 1]!.command}”`,
        );
      while (lastApplied < index) {
        const entry = entryAt(after.persistent.log, ++lastApplied)!;
        // Skipping a no-op entry is harmless.
        if (lastApplied < index && entry.payload !== NOOP)
          throw wrongEntry('skips an entry', `it has not applied entry ${lastApplied} since it started`);
        effects.push({ type: 'apply', index: lastApplied, entry });
      }
      const request = command === null ? undefined : this.#commands.find(command)!.request;
      const isFirstCopy = state.log.findIndex((entry) => entry.command === command) === index - 1;
      if (isFirstCopy && node.requests.some((pending) => pending.request === request))
        effects.push(clientResponse(request!, { status: 'applied', index }));
    }
    return effects;
  }
}

/** The order of messages to different servers has no meaning, and often comes from iterating over a hash map. */
const withSortedMessages = (output: LockstepOutput): LockstepOutput =>
  output.send === undefined ? output : { ...output, send: output.send.toSorted((a, b) => a.to - b.to) };

function countEqualEntries(a: LockstepState['log'], b: LockstepState['log']): number {
  const firstDifference = a.findIndex(({ term, command }, i) => term !== b[i]?.term || command !== b[i].command);
  return firstDifference < 0 ? a.length : firstDifference;
}

function timerEffects(
  { runningTimers }: ExternalServer,
  { clearTimers = [], setTimers = [] }: LockstepOutput,
): Effect[] {
  for (const timer of clearTimers) runningTimers.delete(timer);
  for (const timer of setTimers) runningTimers.add(timer);
  return [
    ...clearTimers.map((timer): Effect => ({ type: 'clearTimer', timer })),
    ...setTimers.map((timer): Effect => ({ type: 'setTimer', timer })),
  ];
}
