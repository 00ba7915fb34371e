/** "Why?" in words: the story that led to an event, told so that each step leads to the next. */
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

/** The whole chain, told so that each step leads to the one that it brought about. */
export function causalChainText(
  causes: readonly CausalLink[],
  words: ExplanationMessages = EXPLANATION_TEXT,
): readonly CauseSentence[] {
  return causes.map((link, i) => causeSentence(link, followerOf(link, causes.slice(i + 1)), words));
}

/** What a step led to: not always the next one, since several may come together in one that is later. */
function followerOf({ row, by }: CausalLink, later: readonly CausalLink[]): CausalLink | undefined {
  if (by === 'behind') return later.find((other) => other.row.happenings.some(({ what }) => what === 'sendsPart'));
  // Other steps may lie between a fault and the timer that ran out for it.
  if (by === 'silence')
    return later.find(
      (other) => other.row.kind === 'timeout' && other.row.happenings.some(({ what }) => AFTER_SILENCE.includes(what)),
    );
  const brought = later.find((other) =>
    by === 'state' || (by === 'client' && row.server !== 0)
      ? other.row.server === row.server
      : other.row.cause === row.id,
  );
  return brought ?? later[0];
}

/** One step of a chain; `next` is the step that it led to: the sentence tells what mattered for that. */
export function causeSentence(
  link: CausalLink,
  next?: CausalLink,
  words: ExplanationMessages = EXPLANATION_TEXT,
): CauseSentence {
  const sentence = next === undefined ? sentenceOf(link.row) : whatMattered(link.row, next.row);
  const { headline, rule, mark } = sentence;
  const { left } = link;
  if (left !== undefined) return { text: say`${headline}. ${words.behind(left.server, left.last)}`, rule, mark };
  const silence = link.by === 'silence' && next !== undefined ? silenceOf(link.row, next.row, words) : null;
  if (silence !== null) return { text: say`${headline}. ${silence}`, rule, mark };
  // The event itself is the headline of what follows it, its rule told with its values.
  // What a client does or is told may have no rule to speak for it.
  const isRuleless = link.row.fired.length === 0 && rule === '';
  return { text: link.by === 'self' && !isRuleless ? say`${headline}.` : spokenSentence(sentence), rule, mark };
}

/** The headline over a chain: what has not happened, where that was asked; else the event that answers. */
export function explanationTitle(explanation: Explanation, words: ExplanationMessages = EXPLANATION_TEXT): RichText {
  const { event, diagnosis, query } = explanation;
  const asksForMissing = event === null || !['event', 'role', 'message'].includes(query.about);
  if (diagnosis !== null && asksForMissing) return absenceText(diagnosis, explanation.now, words).headline;
  if (event === null && query.about === 'client') return words.nothingAsked(query.client);
  return event === null ? words.question(query) : sentenceOf(event).headline;
}

/** The question as one would ask it: "Why is there no leader?" */
export const whyQuestionText = (question: ExplanationQuery, words: ExplanationMessages = EXPLANATION_TEXT): RichText =>
  words.question(question);

/** A message that an event sent and that is still in flight: "The “Vote granted” message to S4 arrives in 10 ms". */
export function inFlightText(
  { kind, to, deliverAt }: Explanation['inFlight'][number],
  now: Micros,
  words: ExplanationMessages = EXPLANATION_TEXT,
): RichText {
  return words.onItsWay(kind, to, deliverAt - now);
}

type What = Happening['what'];

const AFTER_SILENCE: readonly What[] = ['startsElection', 'asksFirst', 'missesLeader', 'resigns'];

/** What must have happened for this to follow, most telling first. */
const LED_TO: Partial<Record<What, readonly What[]>> = {
  startsElection: ['votes', 'hearsHeartbeat', 'stores', 'hasAlready', 'boots'],
  becomesLeader: ['votes', 'countsVote'],
  countsVote: ['votes', 'refusesVote'],
  sendsHeartbeats: ['becomesLeader'],
  stores: ['takesCommand', 'becomesLeader', 'stepsBack'],
  hasAlready: ['takesCommand'],
  countsCopy: ['stores', 'hasAlready', 'hearsHeartbeat', 'takesCommand'],
  commits: ['stores', 'hasAlready', 'takesCommand'],
  mustNotCommit: ['stores', 'hasAlready'],
  learnsCommit: ['commits'],
  applies: ['commits', 'learnsCommit'],
  stepsBack: ['refusesEntries'],
  sendsPart: ['compacts', 'refusesEntries'],
  takesPart: ['sendsPart'],
  installs: ['sendsPart'],
  staysLoyal: [...LEADER_CONTACT, 'honoursLease'],
  missesLeader: ['honoursLease'],
  answersRead: ['answersFollower', 'holdsRead', 'renewsLease'],
  holdsRead: ['answersFollower', 'renewsLease'],
  skipsCommand: ['stores', 'takesCommand'],
};

function whatMattered(row: EventRow, next: EventRow): Sentence {
  const told = sentenceOf(row);
  const then = next.happenings.find(({ what }) => what !== 'commanded');
  const [first] = row.happenings;
  if (then === undefined || first?.what === 'violates') return told;
  // It says by itself what it did.
  if (first?.what === 'commanded' && first.name === 'compact') return told;
  const wanted = LED_TO[then.what] ?? ('rule' in then ? RULE_TEXT[then.rule]?.rejectedAfter : undefined) ?? [];
  // One event may answer several clients.
  const answer = row.happenings.findIndex(
    (h) => h.what === 'answersRead' && then.what === 'clientSees' && h.client === then.client && h.key === then.key,
  );
  const position = [answer, ...wanted.map((what) => row.happenings.findIndex((h) => h.what === what))].find(
    (at) => at >= 0,
  );
  if (position === undefined) return told;
  const sentence = sentencesOf(row)[position]!;
  // What the reader brought about stays the reader's act.
  return row.happenings[0]?.what === 'commanded' ? { ...told, reason: say`${sentence.headline}.` } : sentence;
}

/** Why `listener` then heard nothing; null where the event says it by itself. */
function silenceOf({ happenings, server: me }: EventRow, next: EventRow, words: ExplanationMessages): RichText | null {
  const { silence } = words;
  const listener = next.server;
  const resigns = next.happenings.some(({ what }) => what === 'resigns');
  const [first] = happenings;
  if (first?.what === 'lost') return silence.inVain(listener);
  if (happenings.some(({ what }) => what === 'changesMembers')) return silence.removed(listener);
  if (happenings.some((h) => h.what === 'adoptsTerm' && h.was === 'leader')) return silence.deposed(me);
  if (first?.what !== 'commanded') return null;
  const { server, a, b, from } = first.args as Partial<Record<string, number>>;
  switch (first.name) {
    case 'crash':
    case 'pause':
    case 'stall':
      return silence.stops(server!);
    case 'cut':
      if (a !== listener && b !== listener) return silence.noneReaches(listener);
      return silence.stopsAtCut(a === listener ? b! : a!);
    case 'cutOneWay':
      return silence.stopsAtCut(from!);
    case 'partition':
      return resigns ? silence.noAnswer(listener) : silence.noneReaches(listener);
    case 'drift':
    case 'slowLink':
      return silence.late(server ?? from!);
    case 'drop':
    case 'hold':
    case 'delay':
      return silence.inVain(listener);
    default:
      return null;
  }
}
