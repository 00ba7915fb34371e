/** Says what a move did, from the events that the simulator recorded. */
import { describeEvent, type EventOutcome } from '../history/index.ts';
import { entriesText } from '../model-checker/replay/server-changes.ts';
import { lastIndex, type Message, NOBODY, type ServerId } from '../raft/index.ts';
import { clientCommandText, type SimEvent, type SimOperation } from '../sim/index.ts';
import { formatList, plural, pluralize, serverNames } from '../sim/util/english.ts';
import { reasonForDecision } from './decision-text.ts';
import type { MoveContext } from './types.ts';

/** Returns one sentence for each event at a server. */
export const describeStepwiseResult = (events: readonly SimEvent[], context: MoveContext): string =>
  events.flatMap((event) => sentenceOf(event, context) ?? []).join(' ');

function sentenceOf(event: SimEvent, context: MoveContext): string | null {
  const { server, command, after } = event;
  if (command?.name === 'crash') return `S${server} crashes.`;
  if (command?.name === 'restart') {
    const { currentTerm, votedFor, log } = after!.persistent;
    const vote = votedFor === NOBODY ? 'no vote' : `its vote for ${votedFor === server ? 'itself' : `S${votedFor}`}`;
    const hadEntries = lastIndex(event.before!.persistent.log) > 0;
    const logSentence = hadEntries ? ` Its log has ${pluralize(lastIndex(log), 'entry', 'entries')}.` : '';
    return `S${server} restarts as a follower in term ${currentTerm}, with ${vote}.${logSentence}`;
  }
  const { outcomes } = describeEvent(event);
  const clauses = CLAUSE_ORDER.flatMap((what) => outcomes.filter((outcome) => outcome.what === what)).flatMap(
    (outcome) => clauseOf(outcome, event, context) ?? [],
  );
  return clauses.length === 0 ? null : `S${server} ${formatList(clauses, 'and')}.`;
}

/** The outcomes that a sentence mentions, in the order in which they happen. */
const CLAUSE_ORDER: readonly EventOutcome['what'][] = [
  ...(['adoptsTerm', 'startsElection', 'votes', 'deniesVote', 'countsVote', 'becomesLeader', 'followsLeader'] as const),
  ...(['appendsCommand', 'receivesHeartbeat', 'alreadyHasEntries', 'deletesEntries', 'storesEntries'] as const),
  ...([
    'rejectsEntries',
    'lowersNextIndex',
    'countsReplica',
    'cannotCommitOlderTerm',
    'commits',
    'learnsCommit',
  ] as const),
  'ignores',
];

function clauseOf(outcome: EventOutcome, event: SimEvent, { logs, disabledRule }: MoveContext): string | null {
  function reason(): string {
    const { from, body } = event.envelope!;
    return reasonForDecision(event.before!, body as Message, false, { disabledRule, senderLog: logs[from - 1]! });
  }
  switch (outcome.what) {
    case 'adoptsTerm':
      return outcome.previousRole === 'follower' ? null : 'steps down on seeing a higher term';
    case 'startsElection':
      return `becomes a candidate in term ${outcome.term}, votes for itself and sends RequestVote`;
    case 'votes':
      return `votes for S${outcome.candidate} in term ${outcome.term}`;
    case 'deniesVote':
      return `denies the vote, because ${reason()}`;
    case 'countsVote':
      return event.after!.volatile.role.name === 'candidate'
        ? `has ${outcome.votes} of the ${outcome.needed} votes that it needs`
        : null;
    case 'becomesLeader':
      return `becomes the leader of term ${outcome.term} with ${outcome.votes} of ${outcome.voterCount} votes`;
    case 'followsLeader':
      return `accepts S${outcome.leader} as leader`;
    case 'appendsCommand':
      return `appends the write to its log as entry ${outcome.index}`;
    case 'receivesHeartbeat':
      return describeHeartbeat(event);
    case 'alreadyHasEntries':
      return 'replies with success without changing its log';
    case 'deletesEntries':
      return `deletes its ${entriesText(outcome.firstIndex, outcome.lastIndex)}`;
    case 'storesEntries':
      return `appends S${outcome.leader}’s ${entriesText(outcome.firstIndex, outcome.lastIndex)}`;
    case 'rejectsEntries':
      return `rejects the request, because ${reason()}`;
    case 'lowersNextIndex':
      return `will try again from entry ${outcome.nextIndex}`;
    case 'countsReplica':
      return outcome.index === 0
        ? null
        : `knows of ${pluralize(outcome.copies, 'replica', 'replicas')} of entry ${outcome.index}`;
    case 'cannotCommitOlderTerm':
      return `does not advance commitIndex, because entry ${outcome.index} is from an earlier term`;
    case 'commits':
    case 'learnsCommit':
      return `advances commitIndex to ${outcome.lastIndex}`;
    case 'ignores': {
      const { term, type } = event.envelope!.body as Message;
      const isNotable = type.endsWith('Request') || term < event.before!.persistent.currentTerm;
      return isNotable ? `ignores S${outcome.from}’s message from term ${term}` : null;
    }
    default:
      return null;
  }
}

/** Students expect a heartbeat to delete a follower's extra entries, so this says that it doesn't. */
function describeHeartbeat({ envelope, after }: SimEvent): string {
  const { body } = envelope!;
  const last = lastIndex(after!.persistent.log);
  return body.type === 'AppendEntriesRequest' && last > body.prevLogIndex
    ? `keeps its ${entriesText(body.prevLogIndex + 1, last)} (a heartbeat has no conflicting entry)`
    : 'receives the heartbeat';
}

/** Summarizes the many events after a move on a running board. */
export function describeRunningResult(events: readonly SimEvent[]): string {
  const outcomes = events.flatMap((event) => describeEvent(event).outcomes.map((outcome) => ({ ...outcome, event })));
  const eventsWith = (what: EventOutcome['what']): readonly SimEvent[] =>
    outcomes.filter((outcome) => outcome.what === what).map(({ event }) => event);
  const wins = eventsWith('becomesLeader');
  const failedElections = eventsWith('startsElection').filter(({ id }) => id > (wins.at(-1)?.id ?? 0));
  const stepDowns = eventsWith('adoptsTerm').filter(({ before }) => before!.volatile.role.name === 'leader');
  const endedRequests = events.filter(({ id, operation }) => operation?.returnEventId === id);
  const writes = [...eventsWith('appendsCommand'), ...eventsWith('storesEntries')];
  const commands = (name: string): readonly SimEvent[] => events.filter(({ command }) => command?.name === name);
  const sentences = [
    ...groupSentence(commands('crash'), 'is down'),
    ...groupSentence(commands('restart'), 'is up again'),
    ...latestOfEachServer(stepDowns).flatMap((event) => groupSentence([event], 'sees a higher term and steps down')),
    ...latestOfEachServer(wins).flatMap((event) => groupSentence([event], 'is elected leader')),
    // The sentence is true only once the last of these servers has tried, which may be after it has stepped down.
    ...groupSentence(
      latestOfEachServer(failedElections.toReversed()).toSorted((a, b) => b.id - a.id),
      'tries to become leader, but hasn’t won',
      'try to become leader, but haven’t won',
    ),
    ...groupSentence(eventsWith('deletesEntries'), 'overwrites conflicting entries', 'overwrite conflicting entries'),
    ...(commands('write').length > 0
      ? groupSentence(writes, 'stores the write', 'store the write')
      : groupSentence(writes, 'catches up with the leader’s log', 'catch up with the leader’s log')),
    ...endedRequests.map(({ id, operation }) => ({ id, text: describeWrite(operation!) })),
  ];
  if (sentences.length === 0) return 'No election starts, and no log changes.';
  return sentences
    .sort((a, b) => a.id - b.id)
    .map(({ text }) => text)
    .join(' ');
}

const latestOfEachServer = (events: readonly SimEvent[]): readonly SimEvent[] => [
  ...new Map(events.map((event) => [event.server, event])).values(),
];

/** Returns a sentence about the servers of these events, with the id of the first event, unless there is none. */
function groupSentence(events: readonly SimEvent[], singular: string, pluralForm = singular) {
  const servers: readonly ServerId[] = [...new Set(events.map(({ server }) => server))].sort((a, b) => a - b);
  const text = `${serverNames(servers)} ${plural(servers.length, singular, pluralForm)}.`;
  return events.slice(0, 1).map(({ id }) => ({ id, text }));
}

function describeWrite({ command, outcome, target, contactedServer }: SimOperation): string {
  const request = `write ${clientCommandText(command)}`;
  if (outcome === 'gaveUp') return `No server accepts the ${request}, so the client gives up.`;
  if (outcome !== 'done') return `The client gets no confirmation of the ${request}.`;
  return target === contactedServer
    ? `The ${request} succeeds.`
    : `The ${request} succeeds after the client retries at S${contactedServer}, the leader.`;
}
