/**
 * The text of "Why?": the chain of events that led to an event, with each step described by how it led to the next.
 */
import type { Explanation, CausalLink, ExplanationQuery } from '../../history/index.ts';
import type { Happening } from '../../history/describe/happening.ts';
import type { Micros } from '../../sim/state/types.ts';
import type { EventRow } from '../../history/describe/types.ts';
import { LEADER_CONTACT } from '../core/rule-templates.ts';
import { RULE_TEXT } from '../events/features.ts';
import { diagnosisText } from './absence.ts';
import type { Sentence, SentenceMark, SentenceRule } from '../core/sentence.ts';
import { type RichText, say } from '../core/parts.ts';
import { sentenceOf, sentencesOf, spokenSentence } from '../events/event-sentence.ts';
import { EXPLANATION_TEXT, type ExplanationMessages } from './explanation-text.ts';

export interface CauseSentence {
  readonly text: RichText;
  readonly rule: SentenceRule;
  readonly mark: SentenceMark;
}

export function causalChainText(
  causes: readonly CausalLink[],
  strings: ExplanationMessages = EXPLANATION_TEXT,
): readonly CauseSentence[] {
  return causes.map((link, i) => causeSentence(link, findEffect(link, causes.slice(i + 1)), strings));
}

/**
 * Finds the step that a step caused. That is not always the next step, because several causes may lead to one later
 * event.
 */
function findEffect({ row, by: linkKind }: CausalLink, laterLinks: readonly CausalLink[]): CausalLink | undefined {
  // A `behind` step kept entries from a server that later needs a snapshot.
  if (linkKind === 'behind')
    return laterLinks.find((laterLink) => laterLink.row.happenings.some(({ what }) => what === 'sendsChunk'));
  // Other steps may come between a fault and the timeout that it caused.
  // A `silence` step is a cut, crash or loss that kept a message from arriving.
  if (linkKind === 'silence')
    return laterLinks.find(
      (laterLink) =>
        laterLink.row.kind === 'timeout' &&
        laterLink.row.happenings.some(({ what }) => TIMEOUT_HAPPENINGS.includes(what)),
    );
  // A `state` step produced state that a later step at the same server used. Server 0 is a client.
  const effect = laterLinks.find((laterLink) =>
    linkKind === 'state' || (linkKind === 'client' && row.server !== 0)
      ? laterLink.row.server === row.server
      : laterLink.row.cause === row.id,
  );
  return effect ?? laterLinks[0];
}

/**
 * Describes one step of a chain. `next` is the step that it caused, and the sentence covers what mattered for `next`.
 */
export function causeSentence(
  link: CausalLink,
  next?: CausalLink,
  strings: ExplanationMessages = EXPLANATION_TEXT,
): CauseSentence {
  const sentence = next === undefined ? sentenceOf(link.row) : relevantSentence(link.row, next.row);
  const { headline, rule, mark } = sentence;
  // `lag` names the server that fell behind and its last log index.
  const { lag } = link;
  if (lag !== undefined) return { text: say`${headline}. ${strings.behind(lag.server, lag.last)}`, rule, mark };
  const timeoutCause = link.by === 'silence' && next !== undefined ? explainTimeout(link.row, next.row, strings) : null;
  if (timeoutCause !== null) return { text: say`${headline}. ${timeoutCause}`, rule, mark };
  // The last step needs only a headline, because its rules are shown below it with their values. A client's event may
  // have no rules, so it keeps its reason.
  // `fired` lists the rules that applied, and `by` is 'self' for the last step.
  const isRuleless = link.row.fired.length === 0 && rule === '';
  return { text: link.by === 'self' && !isRuleless ? say`${headline}.` : spokenSentence(sentence), rule, mark };
}

/** Returns the title of an explanation: what has not happened if the query is about that, and otherwise the event. */
export function explanationTitle(explanation: Explanation, strings: ExplanationMessages = EXPLANATION_TEXT): RichText {
  const { event, diagnosis, query } = explanation;
  const asksForMissing = event === null || !['event', 'role', 'message'].includes(query.about);
  if (diagnosis !== null && asksForMissing) return diagnosisText(diagnosis, explanation.now, strings).headline;
  if (event === null && query.about === 'client') return strings.noRequests(query.client);
  return event === null ? strings.question(query) : sentenceOf(event).headline;
}

/** Returns the query as a question: "Why is there no leader?" */
export const whyQuestionText = (
  question: ExplanationQuery,
  strings: ExplanationMessages = EXPLANATION_TEXT,
): RichText => strings.question(question);

/**
 * Describes a message that an event sent and that is still in flight: "The “Vote granted” message to S4 arrives in 10
 * ms".
 */
export function inFlightText(
  { kind, to, deliverAt }: Explanation['inFlight'][number],
  now: Micros,
  strings: ExplanationMessages = EXPLANATION_TEXT,
): RichText {
  return strings.inFlight(kind, to, deliverAt - now);
}

type HappeningKind = Happening['what'];

const TIMEOUT_HAPPENINGS: readonly HappeningKind[] = [
  'startsElection',
  'startsPreVote',
  'losesLeaderContact',
  'resigns',
];

/** For each kind of happening, the earlier happenings that can cause it, most relevant first. */
const CAUSES: Partial<Record<HappeningKind, readonly HappeningKind[]>> = {
  startsElection: ['votes', 'hearsHeartbeat', 'stores', 'alreadyHasEntries', 'boots'],
  becomesLeader: ['votes', 'countsVote'],
  countsVote: ['votes', 'deniesVote'],
  sendsHeartbeats: ['becomesLeader'],
  stores: ['appendsCommand', 'becomesLeader', 'lowersNextIndex'],
  alreadyHasEntries: ['appendsCommand'],
  countsCopy: ['stores', 'alreadyHasEntries', 'hearsHeartbeat', 'appendsCommand'],
  commits: ['stores', 'alreadyHasEntries', 'appendsCommand'],
  mustNotCommit: ['stores', 'alreadyHasEntries'],
  learnsCommit: ['commits'],
  applies: ['commits', 'learnsCommit'],
  lowersNextIndex: ['rejectsEntries'],
  sendsChunk: ['compacts', 'rejectsEntries'],
  receivesChunk: ['sendsChunk'],
  installs: ['sendsChunk'],
  ignoresCandidate: [...LEADER_CONTACT, 'honorsLease'],
  losesLeaderContact: ['honorsLease'],
  answersRead: ['answersFollower', 'holdsRead', 'renewsLease'],
  holdsRead: ['answersFollower', 'renewsLease'],
  skipsCommand: ['stores', 'appendsCommand'],
};

function relevantSentence(row: EventRow, next: EventRow): Sentence {
  const defaultSentence = sentenceOf(row);
  const nextHappening = next.happenings.find(({ what }) => what !== 'commanded');
  const [firstHappening] = row.happenings;
  if (nextHappening === undefined || firstHappening?.what === 'violates') return defaultSentence;
  // The sentence of the `compact` command already describes its effect.
  if (firstHappening?.what === 'commanded' && firstHappening.name === 'compact') return defaultSentence;
  const causeKinds =
    CAUSES[nextHappening.what] ??
    ('rule' in nextHappening ? RULE_TEXT[nextHappening.rule]?.rejectionCauses : undefined) ??
    [];
  // One event may respond to several clients, so find the response to this client.
  const responsePosition = row.happenings.findIndex(
    (happening) =>
      happening.what === 'answersRead' &&
      nextHappening.what === 'clientSees' &&
      happening.client === nextHappening.client &&
      happening.key === nextHappening.key,
  );
  const position = [
    responsePosition,
    ...causeKinds.map((what) => row.happenings.findIndex((happening) => happening.what === what)),
  ].find((index) => index >= 0);
  if (position === undefined) return defaultSentence;
  const sentence = sentencesOf(row)[position]!;
  // An event that the user triggered keeps the user's action as its headline.
  return row.happenings[0]?.what === 'commanded'
    ? { ...defaultSentence, reason: say`${sentence.headline}.` }
    : sentence;
}

/** Explains how an event caused the later timeout in `next`. Returns null if the event needs no explanation. */
function explainTimeout(
  { happenings, server: me }: EventRow,
  next: EventRow,
  strings: ExplanationMessages,
): RichText | null {
  const { silence: timeoutTexts } = strings;
  const timedOutServer = next.server;
  const stepsDown = next.happenings.some(({ what }) => what === 'resigns');
  const [firstHappening] = happenings;
  if (firstHappening?.what === 'lost') return timeoutTexts.notReceived(timedOutServer);
  if (happenings.some(({ what }) => what === 'appendsConfiguration')) return timeoutTexts.removed(timedOutServer);
  if (happenings.some((happening) => happening.what === 'adoptsTerm' && happening.was === 'leader'))
    return timeoutTexts.deposed(me);
  if (firstHappening?.what !== 'commanded') return null;
  // `a` and `b` are the ends of a cut link, and `from` is the sender on a one-way link.
  const { server, a, b, from } = firstHappening.args as Partial<Record<string, number>>;
  switch (firstHappening.name) {
    case 'crash':
    case 'pause':
    case 'stall':
      return timeoutTexts.stops(server!);
    case 'cut':
      if (a !== timedOutServer && b !== timedOutServer) return timeoutTexts.noHeartbeats(timedOutServer);
      return timeoutTexts.stopsAtCut(a === timedOutServer ? b! : a!);
    case 'cutOneWay':
      return timeoutTexts.stopsAtCut(from!);
    case 'partition':
      return stepsDown ? timeoutTexts.noReplies(timedOutServer) : timeoutTexts.noHeartbeats(timedOutServer);
    case 'drift':
    case 'slowLink':
      return timeoutTexts.late(server ?? from!);
    case 'drop':
    case 'hold':
    case 'delay':
      return timeoutTexts.notReceived(timedOutServer);
    default:
      return null;
  }
}
