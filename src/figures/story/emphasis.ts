/** Decides what matters in a story: which messages are arrows of their own, and which clients and votes are shown. */

import { outcomesOf } from '../../history/describe/event-row.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { Envelope } from '../../sim/state/envelope.ts';
import type { SimOperation } from '../../sim/state/operation.ts';
import { CLIENT, EventMark, type MessageId, type SimEvent } from '../../sim/state/types.ts';
import { ANY_SERVER } from '../../sim/util/wildcards.ts';
import { isArrival, isBetweenServers } from '../recap/section.ts';
import type { Conflict } from './conflict.ts';
import type { Caption, Mentions } from './mentions.ts';
import type { PlayedEvent, Replay } from './replay.ts';

const CUES: readonly (readonly [words: RegExp, types: RegExp])[] = [
  [/RequestVote/, /^RequestVoteRequest/],
  [/PreVote request/, /^PreVoteRequest/],
  [/AppendEntries|\bheartbeat\b/, /^AppendEntriesRequest/],
  [/InstallSnapshot|\bchunk\b/, /^InstallSnapshotRequest/],
  [/\b(reply|acknowledgment|rejection)\b/, /^(?!Client).*Response$/],
];

/** A note that names more servers is about a whole round. */
const MAX_NAMED_SERVERS = 2;

/** A server's vote in one term, as "server term". */
type Ballot = string;

export const ballotOf = (server: ServerId, term: number): Ballot => `${server} ${term}`;

export interface Emphasis {
  /** A copy counts as sent with its original. */
  readonly messages: Map<MessageId, Envelope>;
  /** The messages that the author did something to. */
  readonly actedOn: ReadonlySet<MessageId>;
  /** The votes that were cast twice. */
  readonly ballots: ReadonlySet<Ballot>;
  /** The requests that are drawn, each with the server that redirected its client, or 0. */
  readonly requests: ReadonlyMap<number, ServerId>;
  readonly showsClients: boolean;
}

const MESSAGE_COMMANDS: readonly string[] = ['deliver', 'drop', 'delay', 'hold', 'release', 'duplicate'];
/** One voter is enough to show why there are two leaders. */
const MAX_DOUBLE_VOTERS = 1;

/** `shared` is the emphasis of the other half of a rule pair. */
export function chooseEmphasis(
  replay: Replay,
  captions: readonly Caption[],
  conflict: Conflict | null,
  mentions: Mentions,
  shared?: Partial<Emphasis>,
): Emphasis {
  const { events } = replay;
  const messages = new Map<MessageId, Envelope>();
  const add = (envelope: Envelope | null | undefined): void => {
    if (envelope && !messages.has(envelope.id)) messages.set(envelope.id, envelope);
  };
  for (const played of events) {
    const { event, heldMessage } = played;
    if (isActedOn(played)) add(event.envelope);
    add(heldMessage && { ...heldMessage, sendEventId: (event.envelope ?? heldMessage).sendEventId });
  }
  const actedOn = new Set(messages.keys());

  const ballots = shared?.ballots ?? doubleBallotsIn(events);
  const decidingBallots = [...ballots].slice(0, MAX_DOUBLE_VOTERS);
  captions.forEach(({ end, text }, i) => {
    const section = events
      .slice(captions[i - 1]?.end ?? 0, end)
      .flatMap(({ event, step }) => (step === null ? event : []));
    for (const message of messagesNamedIn(text, section)) add(message);
    if (mentions.has('replies', i)) for (const message of singleExchangeBefore(end, replay)) add(message);
  });
  const newestByLink = new Map<string, MessageId>();
  for (const { event, step } of events) {
    if (event.envelope === null || !isBetweenServers(event.envelope) || !isArrival(event)) continue;
    const { id, from, to, body, sendEventId } = event.envelope;
    const isOvertaken = id < (newestByLink.get(`${from} ${to}`) ?? 0);
    if (!isOvertaken) newestByLink.set(`${from} ${to}`, id);
    const voter = body.type === 'RequestVoteRequest' ? to : body.type === 'RequestVoteResponse' ? from : 0;
    if (
      body.type === 'TimeoutNowRequest' ||
      (body.type.startsWith('ReadIndex') && step !== null && step.name !== 'run') ||
      (isOvertaken && (event.marks & (EventMark.truncate | EventMark.violation)) !== 0) ||
      ('term' in body && decidingBallots.includes(ballotOf(voter, body.term)))
    )
      add(event.envelope);
    if (deposesLeader(event) && !body.type.includes('Vote')) {
      add(event.envelope);
      if (body.type.endsWith('Response')) add(events[sendEventId]!.event.envelope);
    }
  }

  const showsClients = shared?.showsClients === true || needsClients(replay, messages, conflict);
  const requests = showsClients ? chooseRequests(replay, conflict) : new Map<number, ServerId>();
  for (const { event } of events)
    if (event.envelope !== null && !isBetweenServers(event.envelope) && 'request' in event.envelope.body)
      if (requests.has(event.envelope.body.request)) add(event.envelope);
  return { messages, actedOn, ballots, requests, showsClients };
}

/** Under the manual clock, a scenario without steps delivers or drops every message by a command. */
function isActedOn({ event: { command }, isChosen, step, isLive }: PlayedEvent): boolean {
  if (!isChosen || !MESSAGE_COMMANDS.includes(command!.name)) return false;
  return step !== null || isLive || command!.name === 'duplicate';
}

/** The request and the reply of the Replicate step that ends there, if it has no other messages. */
function singleExchangeBefore(end: number, { events, startEnd }: Replay): readonly Envelope[] {
  const step = events[end - 1]?.step;
  if (step?.name !== 'replicate' || end <= startEnd) return [];
  const messages = events.flatMap(({ event, step: own }) => (own === step && isArrival(event) ? event.envelope! : []));
  return messages.length === 2 ? messages : [];
}

const deposesLeader = ({ before, after }: SimEvent): boolean =>
  before!.volatile.role.name === 'leader' && after!.persistent.currentTerm > before!.persistent.currentTerm;

function doubleBallotsIn(events: readonly PlayedEvent[]): ReadonlySet<Ballot> {
  const candidates = new Map<Ballot, ServerId>();
  const ballots = new Set<Ballot>();
  for (const { event } of events) {
    if ((event.marks & (EventMark.vote | EventMark.termChange)) === 0 || !event.after?.persistent.votedFor) continue;
    const { currentTerm, votedFor } = event.after.persistent;
    const ballot = ballotOf(event.server, currentTerm);
    if ((candidates.get(ballot) ?? votedFor) !== votedFor) ballots.add(ballot);
    candidates.set(ballot, votedFor);
  }
  return ballots;
}

const isCommanded = ({ events, startEnd }: Replay, { invokeEventId }: SimOperation): boolean =>
  invokeEventId >= startEnd && events[invokeEventId]!.event.command !== null;

function needsClients(replay: Replay, messages: Emphasis['messages'], conflict: Conflict | null): boolean {
  const isAboutClient = (operation: SimOperation): boolean =>
    isCommanded(replay, operation) &&
    (operation.readMode !== null || operation.command['op'] === 'increment' || operation.retries > 0);
  const losesResponse = ({ event }: PlayedEvent): boolean =>
    event.lossReason !== null && event.envelope!.to === CLIENT && event.command !== null;
  return (
    (conflict?.operationIds.length ?? 0) > 0 ||
    [...replay.requests.values()].some(isAboutClient) ||
    [...messages.values()].some((message) => !isBetweenServers(message)) ||
    replay.events.some(losesResponse)
  );
}

/**
 * Leaves out the automatic workload, the requests for a session, and the tries that only find the leader, except the one
 * at a server that the author has chosen.
 */
function chooseRequests(replay: Replay, conflict: Conflict | null): ReadonlyMap<number, ServerId> {
  const rejected = new Set<number>();
  for (const { event } of replay.events) {
    if (event.lossReason === 'down' && event.envelope!.body.type === 'ClientRequest')
      rejected.add(event.envelope!.body.request);
    // A request that waited before it was rejected is part of the story.
    for (const { request, response } of event.servedRequests)
      if (response.answer.status === 'notLeader' && request === event.envelope?.body) rejected.add(response.request);
  }
  const attempts = [...replay.requests.values()];
  const lastRequests = new Map(attempts.map(({ id, request }) => [id, request]));
  const chosen = new Map<number, ServerId>();
  const previousServers = new Map<number, ServerId>();
  for (const attempt of attempts) {
    const { id, request, needsSession, pendingStep, contactedServer, target } = attempt;
    const isShown = isCommanded(replay, attempt) || conflict?.operationIds.includes(id) === true;
    const isAimed = target !== ANY_SERVER && !previousServers.has(id);
    const isDetour = (needsSession || (rejected.has(request) && !isAimed)) && lastRequests.get(id) !== request;
    if (isShown && !isDetour) chosen.set(request, pendingStep === 'redirected' ? previousServers.get(id)! : 0);
    previousServers.set(id, contactedServer);
  }
  return chosen;
}

/**
 * Finds the message that a note is about, in a run that has no steps to say so. `events` are those since the previous
 * note. A request that the note says is rejected comes with its reply.
 */
function messagesNamedIn(note: string, events: readonly SimEvent[]): readonly Envelope[] {
  const servers = [...new Set(Array.from(note.matchAll(/\bS(\d+)/g), ([, id]) => Number(id)))];
  const [, types] = CUES.find(([words]) => words.test(note)) ?? [];
  if (types === undefined || servers.length === 0 || servers.length > MAX_NAMED_SERVERS) return [];
  const candidates = events.filter(({ envelope, after, lossReason }) => {
    if (envelope === null || !types.test(envelope.body.type) || (after === null && lossReason === null)) return false;
    const { from, to, body } = envelope;
    return servers.length === 1
      ? servers[0] === (body.type.endsWith('Request') ? to : from)
      : servers.includes(from) && servers.includes(to);
  });
  const rejection = /\breject/.test(note)
    ? candidates.find((event) => outcomesOf(event).some(({ what }) => what === 'rejectsEntries'))
    : undefined;
  const reply = rejection && events.find(({ envelope }) => envelope?.sendEventId === rejection.id);
  return [rejection ?? candidates.findLast(({ marks }) => marks !== 0) ?? candidates.at(-1), reply].flatMap(
    (event) => event?.envelope ?? [],
  );
}
