/** From what happened to what is said: one exhaustive switch; which rule stands beside it; how the mark is drawn. */
import type { Fired } from '../../raft/core/reports.ts';
import type { RuleId } from '../../raft/catalog/index.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { type CommandName, violationSentence } from '../../sim/index.ts';
import type { Happening } from '../../history/describe/happening.ts';
import type { LossReason } from '../../sim/state/types.ts';
import type { EventRow, RuleReport } from '../../history/describe/types.ts';
import { clientSentence } from './client-sentence.ts';
import { describeCommand } from './command-sentence.ts';
import { hollow, type Sentence, type SentenceRule, solid } from '../core/sentence.ts';
import { lowercaseFirst, type RichText, plainText, say } from '../core/parts.ts';
import { whyEntriesRefused, whyIgnored, whyPreVoteRefused, whyVoteRefused } from './rejection-reasons.ts';
import { fillTemplate } from '../core/rule-templates.ts';
import { english, type Words } from './event-text.ts';

/** Acts that make an event happen now which would have come by itself, or not. */
const BRING_ABOUT: ReadonlySet<CommandName> = new Set(['deliver', 'timeout', 'heartbeat', 'completeWrite']);

/** The most telling thing about the event, in words. */
export function sentenceOf(row: EventRow, words: Words = english): Sentence {
  const [first] = row.happenings;
  if (first === undefined) return { headline: words.nothing(row.server), reason: [], rule: '', mark: 'hollow' };
  const deposed = row.happenings.find((h) => h.what === 'adoptsTerm' && h.was === 'leader');
  const told = sentenceOfHappening(first, row.server, row.fired, words);
  if (first.what === 'commanded' && first.refusal === null && BRING_ABOUT.has(first.name)) {
    // What the reader made happen tells more than what such an act is good for.
    const [, effect] = sentencesOf(row, words);
    return effect === undefined ? told : { ...told, reason: say`${effect.headline}.`, rule: effect.rule || told.rule };
  }
  if (deposed === undefined || first.what === 'commanded' || first.what === 'violates') return told;
  // A leader that learns of a newer term loses its office by that, whatever else it does with the message; what it
  // loses of its log in the same moment is told with it.
  return first.what === 'removes'
    ? { ...told, headline: words.stepsDownAndRemoves(row.server, first.first, first.last) }
    : sentenceOfHappening(deposed, row.server, row.fired, words);
}

/** Everything that the event meant, most telling first. */
export const sentencesOf = (row: EventRow, words: Words = english): readonly Sentence[] =>
  row.happenings.map((happening) => sentenceOfHappening(happening, row.server, row.fired, words));

/** Headline and reason in one breath where that stays within 16 words: "S3 refuses S2: it has voted for S4." */
export function spokenSentence({ headline, reason }: Sentence, words: Words = english): RichText {
  if (reason.length === 0) return say`${headline}.`;
  const whole = say`${headline}${words.joint.colon}${lowercaseFirst(reason)}`;
  const text = plainText(whole);
  const short = text.split(' ').length <= 16 && text.indexOf(':') === text.lastIndexOf(':') && !/\. /.test(text);
  return short ? whole : say`${headline}${words.joint.stop}${reason}`;
}

const LOST_RULE: Readonly<Record<LossReason, SentenceRule>> = {
  loss: 'lost',
  cut: 'cut',
  down: 'lost',
  dropped: 'you',
};

/** The rules that decide about a happening. Where one of them was not obeyed, that is the reason that is told. */
const DECIDED_BY: Partial<Record<Happening['what'], readonly RuleId[]>> = {
  commanded: ['PS-1', 'PS-2', 'PS-3', 'LL-2'],
  votes: ['RV-2', 'RV-3'],
  refusesVote: ['RV-3'],
  countsVote: ['TM-3', 'EL-3', 'JC-1', 'JC-3', 'MC-9'],
  becomesLeader: ['TM-3', 'EL-3', 'JC-1', 'JC-3', 'MC-9'],
  followsLeader: ['AE-1'],
  hearsHeartbeat: ['AE-1', 'AE-2', 'AE-3', 'CM-3'],
  refusesEntries: ['AE-1', 'SN-9'],
  stores: ['AE-1', 'AE-2', 'AE-3', 'CM-3'],
  hasAlready: ['AE-1', 'AE-2', 'AE-3', 'CM-3'],
  removes: ['AE-1', 'AE-2', 'AE-3'],
  learnsCommit: ['AE-1', 'AE-2', 'AE-3', 'AE-5'],
  countsCopy: ['TM-1', 'TM-3', 'JC-1'],
  stepsBack: ['TM-1', 'TM-3'],
  ignores: ['TM-1', 'TM-3', 'AE-1'],
  commits: ['CM-1', 'TM-3', 'PS-3', 'JC-1', 'JC-3', 'MC-9'],
  changesMembers: ['MC-1', 'MC-4', 'MC-5', 'MC-7'],
  leavesOffice: ['MC-8'],
  mustNotCommit: ['TM-3'],
  wouldVote: ['PV-2', 'PV-3', 'RV-3', 'PV-4'],
  refusesPreVote: ['RV-3', 'PV-4'],
  startsElection: ['PV-4', 'JC-1', 'JC-3', 'MC-9'],
  countsPreVote: ['JC-1', 'JC-3', 'MC-9'],
  checksQuorum: ['CQ-1', 'JC-1', 'JC-3', 'MC-9'],
  resigns: ['JC-1'],
  staysLoyal: ['CQ-3'],
  takesPart: ['SN-6', 'SN-7'],
  installs: ['SN-6', 'SN-7'],
  needsNoSnapshot: ['SN-6'],
  takesCommand: ['CL-3'],
  holdsRead: ['RI-1'],
  answersRead: ['RI-3', 'RI-1', 'LL-2'],
  answersFollower: ['RI-3', 'RI-1'],
  renewsLease: ['LL-2'],
};

function sentenceOfHappening(h: Happening, me: ServerId, fired: readonly RuleReport[], w: Words): Sentence {
  const decides = h.what === 'commanded' && h.name !== 'restart' ? [] : (DECIDED_BY[h.what] ?? []);
  const off = fired.find((one) => one.off && decides.includes(one.rule));
  const told = asPublished(h, me, fired, w);
  if (off === undefined) return told;
  const headline = h.what === 'learnsCommit' ? w.takesForCommitted(me, h.first, h.last) : told.headline;
  return {
    headline,
    reason: fillTemplate(w.off[off.rule], me, off.facts) ?? told.reason,
    rule: off.rule,
    mark: told.mark,
  };
}

function asPublished(h: Happening, me: ServerId, fired: readonly RuleReport[], w: Words): Sentence {
  switch (h.what) {
    case 'boots':
      return solid(w.boots(me), 'RO-1');
    case 'startsElection':
      if (h.asked !== undefined) return solid(w.startsAsAsked(me, h.term, h.asked), 'LT-3');
      if (h.preVoted) return solid(w.startsAfterYes(me, h.term), 'PV-4');
      return solid(w.startsElection(me, h.term, h.waited, h.again), h.again ? 'EL-4' : 'EL-1');
    case 'sendsHeartbeats':
      return solid(w.sendsHeartbeats(me, h.term, h.entries, h.alone), h.entries === 0 ? 'AE-6' : 'LR-3');
    case 'votes':
      return h.again ? solid(w.votesAgain(me, h.candidate, h.term), 'RV-2') : solid(w.votes(me, h.candidate), 'RV-3');
    case 'refusesVote':
      return hollow(w.refusesVote(me, h.candidate, whyVoteRefused(h, me, w)), h.rule);
    case 'countsVote':
      return h.granted
        ? solid(w.countsGranted(me, h.from, h.votes, h.needed, h.of, h.group), 'EL-3')
        : hollow(w.countsRefused(me, h.from, h.votes, h.needed, h.group), 'EL-3');
    case 'becomesLeader':
      return solid(w.becomesLeader(me, h.term, h.votes, h.of, h.both), 'EL-3');
    case 'adoptsTerm':
      return solid(w.adoptsTerm(me, h.term, h.from, h.was), 'TM-1');
    case 'followsLeader':
      return solid(w.followsLeader(me, h.leader, h.term, h.was), h.was === 'follower' ? 'AE-6' : 'RO-2');
    case 'hearsHeartbeat':
      return solid(w.hearsHeartbeat(me, h.leader, h.term, h.untimed), 'AE-6');
    case 'stores':
      return solid(w.stores(me, h.first, h.last), 'AE-4');
    case 'hasAlready':
      return solid(w.hasAlready(me, h.last), 'AE-8');
    case 'refusesEntries':
      return h.rule === 'SN-4'
        ? hollow(w.refusesSnapshot(me, h.leader, whyEntriesRefused(h, w)), h.rule)
        : hollow(w.refusesEntries(me, h.leader, whyEntriesRefused(h, w)), h.rule);
    case 'removes':
      return solid(w.removes(me, h.first, h.last, h.terms[0] ?? 0), 'AE-3');
    case 'countsCopy':
      // CM-1 reports only on entries that are not committed yet; every other answer just confirms.
      if (h.as !== undefined) return solid(w.countsCopy(me, h.from, h.index, h.copies, h.as), 'LR-4');
      return fired.some(({ rule, verdict }) => rule === 'CM-1' && verdict === 'refused') && h.copies < h.needed
        ? hollow(w.waitsForCopies(me, h.index, h.copies, h.needed, h.group), 'CM-1')
        : solid(w.countsCopy(me, h.from, h.index, h.copies), 'LR-4');
    case 'stepsBack':
      return solid(w.stepsBack(me, h.follower, h.nextIndex, h.was), ruleAmong(fired, 'LR-6', 'LR-5'));
    case 'commits':
      return solid(w.commits(me, h.last, h.copies, h.of, h.term, h.both), 'CM-1');
    case 'learnsCommit':
      return solid(w.learnsCommit(me, h.first, h.last, h.leader), 'AE-5');
    case 'mustNotCommit':
      return hollow(w.mustNotCommit(me, h.index, h.term), 'CM-1');
    case 'applies':
      return solid(
        h.members === undefined ? w.applies(me, h.index, h.command) : w.appliesMembers(me, h.index, h.members),
        'AP-1',
      );
    case 'takesCommand':
      return solid(w.takesCommand(me, h.index, h.command, h.term, h.client), h.command === '' ? 'EL-6' : 'LR-1');
    case 'ignores':
      return hollow(w.ignores(me, h.from, whyIgnored(h, w), fired.some(adoptsTerm)), h.rule);
    case 'writesDisk':
      return solid(w.writesDisk(me, h.last), 'PS-3');
    case 'lost':
      return { ...w.lost(h.from, h.to, h.message, h.why, h.client), rule: LOST_RULE[h.why], mark: 'fault' };
    case 'waits':
      return solid(w.waits(me, h.from, h.message, h.client), 'slow');
    case 'asksFirst':
      return solid(w.asksFirst(me, h.term, h.waited, h.was), 'PV-1');
    case 'wouldVote':
      return solid(w.wouldVote(me, h.candidate), 'PV-2');
    case 'refusesPreVote':
      return hollow(w.refusesPreVote(me, h.candidate, whyPreVoteRefused(h, me, w)), h.rule);
    case 'countsPreVote': {
      const told = w.countsPreVote(me, h.from, h.granted, h.votes, h.needed, h.group);
      return h.granted ? solid(told, 'PV-4') : hollow(told, 'PV-4');
    }
    case 'staysLoyal':
      return hollow(w.staysLoyal(me, h.candidate, h.leader), 'CQ-3');
    case 'missesLeader':
      return solid(w.missesLeader(me, h.leader, h.waited), h.rule);
    case 'checksQuorum':
      return solid(w.checksQuorum(me, h.heard, h.group, h.without), 'CQ-1');
    case 'resigns':
      return hollow(w.resigns(me, h.heard, h.needed, h.group, h.without), 'CQ-1');
    case 'handsOver':
      return solid(w.handsOver(me, h.to), 'LT-1');
    case 'letsLead':
      return solid(w.letsLead(me, h.to), 'LT-3');
    case 'leadsOn':
      return solid(w.leadsOn(me, h.to), 'LT-4');
    case 'waitsToChange':
      return hollow(w.waitsToChange(me, h.rule, h.index), h.rule);
    case 'beginsRound':
      return solid(w.beginsRound(me, h.servers, h.round, h.upTo), 'MC-7');
    case 'endsRounds':
      return solid(w.endsRounds(h.servers, h.round, h.upTo), 'MC-7');
    case 'givesUpChange':
      return hollow(w.givesUpChange(me, h.servers, h.round, h.silent), 'MC-7');
    case 'changesMembers':
      return solid(w.changesMembers(me, h.index, h.configuration, h.step), CHANGED_BY[h.step]);
    case 'learnsMembers':
      return solid(w.learnsMembers(me, h.index, h.configuration), 'MC-2');
    case 'leavesOffice':
      return solid(w.leavesOffice(me, h.index), 'MC-9');
    case 'doesNotStand':
      return hollow(w.doesNotStand(me, h.because), 'LN-1');
    case 'compacts':
      return solid(w.compacts(me, h.last), 'SN-1');
    case 'sendsPart':
      return h.part === 1 && !h.again
        ? solid(w.sendsSnapshot(me, h.to, h.next, h.last), 'SN-3')
        : solid(w.sendsPart(me, h.to, h.part, h.of, h.again), 'SN-5');
    case 'takesPart':
      return solid(w.takesPart(me, h.leader, h.part), 'SN-5');
    case 'installs':
      return solid(w.installs(me, h.last, h.removed), 'SN-8');
    case 'needsNoSnapshot':
      return hollow(w.needsNoSnapshot(me, h.leader, h.last, h.rule === 'SN-7'), h.rule);
    case 'commanded':
      return describeCommand(h, w);
    case 'violates':
      return {
        headline: w.violation(h.violation),
        reason: say`${violationSentence(h.violation)}`,
        rule: '',
        mark: 'fault',
      };
    default:
      return clientSentence(h, me, w);
  }
}

const CHANGED_BY = { single: 'MC-1', both: 'JC-1', new: 'JC-2' } as const;

const adoptsTerm = ({ rule, verdict, off }: RuleReport): boolean => rule === 'TM-1' && verdict === 'acted' && !off;

/** The more special rule if it fired, else the general one. */
const ruleAmong = (fired: readonly Fired[], special: RuleId, general: RuleId): RuleId =>
  fired.some(({ rule }) => rule === special) ? special : general;
