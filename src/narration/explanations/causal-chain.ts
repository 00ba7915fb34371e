/**
 * The text of "Why?": the chain of events that led to an event, with each step described by how it led to the next.
 */
import type { Explanation, CausalLink, ExplanationQuery } from '../../history/index.ts';
import type { Happening } from '../../history/describe/happening.ts';
import type { Micros } from '../../sim/state/types.ts';
import type { EventRow } from '../../history/describe/types.ts';
import { LEADER_CONTACT } from '../core/rule-templates.ts';
import { RULE_TEXT } from '../events/features.ts';
import { absenceText } from './absence.ts';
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
function findEffect({ row, by }: CausalLink, later: readonly CausalLink[]): CausalLink | undefined {
  if (by === 'behind') return later.find((other) => other.row.happenings.some(({ what }) => what === 'sendsChunk'));
  // Other steps may come between a fault and the timeout that it caused.
  if (by === 'silence')
    return later.find(
      (other) =>
        other.row.kind === 'timeout' && other.row.happenings.some(({ what }) => TIMEOUT_HAPPENINGS.includes(what)),
    );
  const effect = later.find((other) =>
    by === 'state' || (by === 'client' && row.server !== 0)
      ? other.row.server === row.server
      : other.row.cause === row.id,
  );
  return effect ?? later[0];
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
  const { lag } = link;
  if (lag !== undefined) return { text: say`${headline}. ${strings.behind(lag.server, lag.last)}`, rule, mark };
  const silence = link.by === 'silence' && next !== undefined ? explainTimeout(link.row, next.row, strings) : null;
  if (silence !== null) return { text: say`${headline}. ${silence}`, rule, mark };
  // The last step needs only a headline, because its rules are shown below it with their values. A client's event may
  // have no rules, so it keeps its reason.
  const isRuleless = link.row.fired.length === 0 && rule === '';
  return { text: link.by === 'self' && !isRuleless ? say`${headline}.` : spokenSentence(sentence), rule, mark };
}

/** Returns the title of an explanation: what has not happened if the query is about that, and otherwise the event. */
export function explanationTitle(explanation: Explanation, strings: ExplanationMessages = EXPLANATION_TEXT): RichText {
  const { event, diagnosis, query } = explanation;
  const asksForMissing = event === null || !['event', 'role', 'message'].includes(query.about);
  if (diagnosis !== null && asksForMissing) return absenceText(diagnosis, explanation.now, strings).headline;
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

type What = Happening['what'];

const TIMEOUT_HAPPENINGS: readonly What[] = ['startsElection', 'startsPreVote', 'losesLeaderContact', 'resigns'];

/** For each kind of happening, the earlier happenings that can cause it, most relevant first. */
const CAUSES: Partial<Record<What, readonly What[]>> = {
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
  const [first] = row.happenings;
  if (nextHappening === undefined || first?.what === 'violates') return defaultSentence;
  // The sentence of the `compact` command already describes its effect.
  if (first?.what === 'commanded' && first.name === 'compact') return defaultSentence;
  const wanted =
    CAUSES[nextHappening.what] ??
    ('rule' in nextHappening ? RULE_TEXT[nextHappening.rule]?.rejectedAfter : undefined) ??
    [];
  // One event may respond to several clients, so find the response to this client.
  const responsePosition = row.happenings.findIndex(
    (h) =>
      h.what === 'answersRead' &&
      nextHappening.what === 'clientSees' &&
      h.client === nextHappening.client &&
      h.key === nextHappening.key,
  );
  const position = [responsePosition, ...wanted.map((what) => row.happenings.findIndex((h) => h.what === what))].find(
    (at) => at >= 0,
  );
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
  const { silence } = strings;
  const listener = next.server;
  const stepsDown = next.happenings.some(({ what }) => what === 'resigns');
  const [first] = happenings;
  if (first?.what === 'lost') return silence.notReceived(listener);
  if (happenings.some(({ what }) => what === 'appendsConfiguration')) return silence.removed(listener);
  if (happenings.some((h) => h.what === 'adoptsTerm' && h.was === 'leader')) return silence.deposed(me);
  if (first?.what !== 'commanded') return null;
  const { server, a, b, from } = first.args as Partial<Record<string, number>>;
  switch (first.name) {
    case 'crash':
    case 'pause':
    case 'stall':
      return silence.stops(server!);
    case 'cut':
      if (a !== listener && b !== listener) return silence.noHeartbeats(listener);
      return silence.stopsAtCut(a === listener ? b! : a!);
    case 'cutOneWay':
      return silence.stopsAtCut(from!);
    case 'partition':
      return stepsDown ? silence.noReplies(listener) : silence.noHeartbeats(listener);
    case 'drift':
    case 'slowLink':
      return silence.late(server ?? from!);
    case 'drop':
    case 'hold':
    case 'delay':
      return silence.notReceived(listener);
    default:
      return null;
  }
}
