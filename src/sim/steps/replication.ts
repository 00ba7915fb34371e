/** The steps that write, replicate and read. */
import { configurationAt, membersIn, takesEffectAtApply } from '#raft/core/configuration.ts';
import { replicationTargetsOf } from '#raft/core/replication-targets.ts';
import { lastIndex } from '#raft/core/log.ts';
import { activeRules } from '#raft/core/rules.ts';
import type { Index, Leader, ServerId } from '#raft/core/types.ts';
import { REPLICATION_RULES } from '#raft/replication/leader.ts';
import { newestLeader } from '../analysis/configuration.ts';
import { oldestUnanswered } from '../clients/client.ts';
import { FIRST_CLIENT } from '../commands/params.ts';
import { MAX_CLIENTS } from '../settings/settings.ts';
import type { Envelope } from '../state/envelope.ts';
import type { SimOperation } from '../state/operation.ts';
import { nodeOf, type World } from '../state/world.ts';
import { toArray } from '../util/append-only-list.ts';
import { isRecord } from '../util/validation.ts';
import { decodeStep, type StepArgs } from './definitions.ts';
import {
  deliverAndPersist,
  deliverClientMessages,
  exchange,
  finishDiskWrites,
  issue,
  reachableFrom,
  requireRecipients,
  requireRunning,
  type StepDraft,
  StepFailure,
  waitingMessages,
} from './draft.ts';

const MAX_ROUNDS = 300;
/** A follower asks for a readIndex, the leader commits its no-op and confirms its leadership, and the follower applies. */
const MAX_READ_ROUNDS = 4;
const ALL_ENTRIES: Index = 0;

function leaderRoleOf({ world }: StepDraft, server: ServerId): Leader | null {
  const { status, server: state } = nodeOf(world, server);
  return status === 'up' && state.volatile.role.name === 'leader' ? state.volatile.role : null;
}

/** Returns the chosen server, or else the leader with the highest term. */
export function runningTarget(draft: StepDraft, chosen: ServerId): ServerId {
  const server = chosen || newestLeader(draft.world)?.id;
  if (server === undefined) throw new StepFailure('There is no leader. Elect a server first.');
  requireRunning(draft, server);
  return server;
}

export function reachableFollowers(draft: StepDraft, leader: ServerId): readonly ServerId[] {
  const { world } = draft;
  const role = leaderRoleOf(draft, leader);
  return role === null
    ? []
    : reachableFrom(draft, leader, replicationTargetsOf(nodeOf(world, leader).server, role, world.options));
}

/** nextIndex never falls below matchIndex + 1 (rule LR-5), so such a follower rejects every request. */
function hasLostEntries(draft: StepDraft, leader: ServerId, follower: ServerId): boolean {
  const [own, theirs] = [leader, follower].map((id) => nodeOf(draft.world, id).server.persistent);
  const matchIndex = leaderRoleOf(draft, leader)?.matchIndex[follower] ?? 0;
  const isFloor = activeRules(REPLICATION_RULES, draft.world.options).checksForOutdatedReplies();
  return isFloor && theirs!.currentTerm <= own!.currentTerm && matchIndex > lastIndex(theirs!.log);
}

function outsiderProblem(world: World, leader: ServerId, outsider: ServerId): string {
  const { options } = world;
  const { log } = nodeOf(world, leader).server.persistent;
  const problem = `S${outsider} is not in S${leader}’s configuration.`;
  let wasMember = options.voters.includes(outsider);
  for (let index = log.base.index; index < lastIndex(log) && !wasMember; index++)
    wasMember = membersIn(configurationAt(log, index, options)).includes(outsider);
  if (!wasMember) return problem;
  return takesEffectAtApply(options)
    ? `${problem} A removed server gets no more entries once the leader has applied its removal.`
    : `${problem} In the simulator, a removed server gets no more entries, not even the one that removes it. Only a leader that removes itself has that entry.`;
}

export function replicate(draft: StepDraft, { from, to, upTo }: StepArgs<'replicate'>): void {
  const leader = runningTarget(draft, from);
  const role = leaderRoleOf(draft, leader);
  if (role === null) throw new StepFailure(`S${leader} is not a leader, so it can’t replicate.`);
  requireRecipients(draft, leader, to);
  const targets = replicationTargetsOf(nodeOf(draft.world, leader).server, role, draft.world.options);
  const outsider = to.find((server) => !targets.includes(server));
  if (outsider !== undefined) throw new StepFailure(outsiderProblem(draft.world, leader, outsider));
  const followers = to.length > 0 ? to : reachableFollowers(draft, leader);
  if (followers.length === 0) throw new StepFailure(`S${leader} can’t reach any follower.`);
  if (followers.every((follower) => hasLostEntries(draft, leader, follower)))
    throw new StepFailure(
      `S${followers[0]} has lost entries that it acknowledged, and a leader doesn’t send those again. Only the leader of a later term can repair its log.`,
    );
  // Chosen followers take turns, so that choosing one more leaves the earlier exchanges as they were.
  const groups = to.length > 0 || upTo !== ALL_ENTRIES ? followers.map((follower) => [follower]) : [followers];
  bringUpToDate(draft, leader, groups, upTo);
  // A membership change waits for its new servers to catch up. Replicating to all goes on with the entries that follow.
  for (let waiting = role.extras.changes.length; to.length === 0 && upTo === ALL_ENTRIES;) {
    const stillWaiting = leaderRoleOf(draft, leader)?.extras.changes.length ?? waiting;
    if (stillWaiting >= waiting) return;
    waiting = stillWaiting;
    bringUpToDate(draft, leader, [reachableFollowers(draft, leader)]);
  }
}

/** Exchanges requests until each follower has the log and the commitIndex that the leader had at the start. */
export function bringUpToDate(
  draft: StepDraft,
  server: ServerId,
  groups: readonly (readonly ServerId[])[],
  upTo: Index = ALL_ENTRIES,
): void {
  finishDiskWrites(draft, server);
  const { persistent, volatile } = nodeOf(draft.world, server).server;
  const targetIndex = Math.min(upTo || Infinity, lastIndex(persistent.log));
  const isUsable = ({ body }: Envelope): boolean =>
    body.type === 'AppendEntriesRequest'
      ? body.term === persistent.currentTerm &&
        body.leaderCommit >= volatile.commitIndex &&
        (body.entries.at(-1)?.index ?? 0) <= (upTo || Infinity)
      : body.type === 'InstallSnapshotRequest' && body.term === persistent.currentTerm;
  const requestsTo = (followers: readonly ServerId[]): readonly Envelope[] =>
    followers.flatMap(
      (to) =>
        waitingMessages(draft).findLast(
          (message) => message.from === server && message.to === to && isUsable(message),
        ) ?? [],
    );

  for (let followers of groups) {
    for (let round = 0; followers.length > 0; round++) {
      const role = leaderRoleOf(draft, server);
      if (role === null) return;
      if (round === MAX_ROUNDS)
        throw new StepFailure(`S${followers[0]} is still not up to date after ${MAX_ROUNDS} requests from S${server}.`);
      if (requestsTo(followers).length < followers.length) {
        const maxEntries = Math.max(0, targetIndex + 1 - role.nextIndex[followers[0]!]!);
        if (upTo === ALL_ENTRIES) issue(draft, 'heartbeat', { server });
        else issue(draft, 'sendBatch', { server, maxEntries });
        finishDiskWrites(draft, server);
      }
      followers = exchange(draft, requestsTo(followers))
        .filter(
          ({ body }) => !(body.type === 'AppendEntriesResponse' && body.success && body.matchIndex >= targetIndex),
        )
        .map(({ from }) => from)
        .filter((follower) => !hasLostEntries(draft, server, follower));
    }
  }
}

/** Returns the value of a write that names none: one more than any number that the run has written, or writes later. */
export function nextWriteValue({ clients, run, nextCommandIndex }: World): string {
  const operations = [...toArray(clients.finishedOperations), ...clients.pendingOperations];
  // A skipped step has no commands of its own.
  const laterValues = run.commands.slice(nextCommandIndex).flatMap((command) => {
    const { name, args } = command.name === 'step' ? decodeStep(command.args.action) : command;
    return name === 'write' && isRecord(args) ? [args['value']] : [];
  });
  const written = [...operations.map(({ command }) => command['value']), ...laterValues]
    .map(Number)
    .filter(Number.isSafeInteger);
  // Entry i of a starting log is x=i.
  const highest = [...written, ...(run.initial ?? []).map(({ log }) => log.length)].reduce((a, b) => Math.max(a, b), 0);
  return String(highest + 1);
}

/** A client with a session can have several writes pending, and another client would need a session of its own. */
function chooseClient({ clients, options }: World): number {
  for (let client = FIRST_CLIENT; client <= MAX_CLIENTS && options.sessions !== true; client++)
    if (clients.pendingOperations.every((operation) => operation.client !== client)) return client;
  return FIRST_CLIENT;
}

/** Finds an operation while it is pending. */
type PendingOperation = () => SimOperation | undefined;

function deliverRequest(draft: StepDraft, operationId: number): PendingOperation {
  deliverClientMessages(draft);
  return () => draft.world.clients.pendingOperations.find(({ id }) => id === operationId);
}

function submit(draft: StepDraft, name: 'write' | 'read', args: StepArgs<'write' | 'read'>): PendingOperation {
  const operationId = draft.world.clients.nextOperationId;
  const [target, client] = [runningTarget(draft, args.target), args.client ?? chooseClient(draft.world)];
  issue(draft, name, { ...args, target, client });
  return deliverRequest(draft, operationId);
}

export const write = (draft: StepDraft, args: StepArgs<'write'>): void =>
  openSession(draft, submit(draft, 'write', args));
export const read = (draft: StepDraft, args: StepArgs<'read'>): void => confirmRead(draft, submit(draft, 'read', args));

export function retry(draft: StepDraft, args: StepArgs<'retry'>): void {
  const operation = oldestUnanswered(draft.world, args.client ?? FIRST_CLIENT);
  // Without an operation, the command says that there is nothing to retry.
  issue(draft, 'retry', operation ? { ...args, target: runningTarget(draft, args.target) } : args);
  const continueRequest = operation!.readMode === null ? openSession : confirmRead;
  continueRequest(draft, deliverRequest(draft, operation!.id));
}

function openSession(draft: StepDraft, findPending: PendingOperation): void {
  const operation = findPending();
  if (operation?.needsSession !== true || leaderRoleOf(draft, operation.contactedServer) === null) return;
  // Opening the session replicates every earlier entry too, so it waits if the user has left a write unreplicated.
  const leader = operation.contactedServer;
  if (leaderRoleOf(draft, leader)!.pending.length === 1)
    bringUpToDate(draft, leader, [reachableFollowers(draft, leader)]);
}

/** Delivers the messages with which the servers confirm the read. */
function confirmRead(draft: StepDraft, findPending: PendingOperation): void {
  const deliverReadIndexMessages = (): void => {
    for (const message of waitingMessages(draft))
      if (message.body.type.startsWith('ReadIndex')) deliverAndPersist(draft, message);
    deliverClientMessages(draft);
  };
  for (let round = 0; round < MAX_READ_ROUNDS; round++) {
    deliverReadIndexMessages();
    const operation = findPending();
    if (operation === undefined) return;
    const { contactedServer } = operation;
    const leader = nodeOf(draft.world, contactedServer).server.volatile.leaderId || contactedServer;
    if (leaderRoleOf(draft, leader) !== null) bringUpToDate(draft, leader, [reachableFollowers(draft, leader)]);
  }
  deliverReadIndexMessages();
}
