/** Text for PreVote (diss. §9.6). */
import type { ServerId, Term } from '../../raft/core/types.ts';
import { plural } from '../../sim/util/english.ts';
import { formatSpan } from '../core/numbers.ts';
import { S, say, T } from '../core/parts.ts';
import { ALREADY_VOTED_REASON, oldOrNewLabel, RULE_IS_OFF, startsTerm } from '../core/phrases.ts';
import { LEADER_CONTACT, type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type Sentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';
import { LEADER_SILENT, whyNoOtherLeader } from './leader-stickiness.ts';

export const PREVOTE_SENTENCES = {
  asksFirst: ({ term, waited, was }, me) => {
    const time = formatSpan(waited);
    const why = {
      follower: say`It heard no current leader for ${time}. It starts the term only if a majority says yes.`,
      preCandidate: say`No majority said yes within ${time}.`,
      candidate: say`It did not win term ${T(term - 1)} within ${time}.`,
    };
    return solidMarkSentence('PV-1', say`${S(me)} asks who would vote for it in term ${T(term)}`, why[was]);
  },
  wouldVote: ({ candidate }, me) =>
    solidMarkSentence(
      'PV-2',
      say`${S(me)} would vote for ${S(candidate)}`,
      say`It hears no leader, and ${S(candidate)}'s log is at least as up to date.`,
    ),
  refusesPreVote: (h, me, { reasonFor }) =>
    hollowMarkSentence(h.rule, say`${S(me)} would not vote for ${S(h.candidate)}`, reasonFor(h, h.candidate)),
  countsPreVote: ({ from, granted, votes, needed, group }, me) =>
    (granted ? solidMarkSentence : hollowMarkSentence)(
      'PV-4',
      say`${S(me)} hears ${granted ? 'yes' : 'no'} from ${S(from)}`,
      votes < needed
        ? say`${votes} of the ${needed}${group === undefined ? '' : ` ${group} members`} that it needs would vote for it.`
        : say`${group === undefined ? votes : 'Enough old and new members'} would vote for it, so it starts the election.`,
    ),
} satisfies Partial<SentenceWriters>;

export const electionAfterPreVote = (me: ServerId, term: Term): Sentence =>
  solidMarkSentence('PV-4', startsTerm(me, term), say`A majority said that it would vote for it.`);

export const PREVOTE_RULE_TEXT: RuleNarrations = {
  'PV-1': {
    acted: template(
      ['term'],
      (me, term) => say`${S(me)}'s election timer ended. So it asks who would vote for it in term ${T(term)}.`,
    ),
  },
  'PV-2': {
    acted: [
      ...template(
        ['candidateId', 'term'],
        (me, candidate, term) =>
          say`${S(me)} hears no leader, and its vote of term ${T(term)} is free. So ${S(candidate)} hears yes.`,
      ),
      ...LEADER_SILENT,
    ],
    refused: [
      ...template(['candidateId', 'leaderId', 'term'], (me, candidate, leader, term) =>
        me === leader
          ? say`${S(me)} leads itself. So it would not vote for ${S(candidate)} in term ${T(term)}.`
          : say`${leader === 0 ? say`A lease may rest on ${S(me)}` : say`${S(me)} takes ${S(leader)} for the leader`}. So it would not vote for ${S(candidate)} in term ${T(term)}.`,
      ),
      ...template(
        ['candidateId', 'term', 'currentTerm'],
        (me, candidate, term, now) =>
          say`${S(candidate)} asks about term ${T(term)}, but ${S(me)} is in term ${T(now)}. So ${S(me)} says no.`,
      ),
      ...template(
        ['candidateId', 'term', 'votedFor'],
        (me, candidate, term, votedFor) =>
          say`${S(candidate)} asks about term ${T(term)}, but ${S(me)} voted for ${me === votedFor ? 'itself' : S(votedFor)}. So ${S(me)} says no.`,
      ),
    ],
    reason: [
      ...template(
        ['leaderId'],
        (me, leader) =>
          whyNoOtherLeader(me, leader) ?? say`It takes ${S(leader)} for the leader, so it wants no other.`,
      ),
      ...template(
        ['term', 'currentTerm'],
        (_, term, now) => say`It was asked about term ${T(term)}, and is in term ${T(now)}.`,
      ),
      ...ALREADY_VOTED_REASON,
    ],
    rejectedAfter: [...LEADER_CONTACT, 'votes', 'adoptsTerm', 'startsElection'],
    broken: template(['candidateId', 'votedFor', 'term'], (me, candidate, votedFor, term) =>
      me === votedFor
        ? say`${S(me)} voted for itself in term ${T(term)}, but says yes to ${S(candidate)}. ${RULE_IS_OFF}`
        : say`${S(me)} voted for ${S(votedFor)} in term ${T(term)}, but says yes to ${S(candidate)}. ${RULE_IS_OFF}`,
    ),
    decides: ['wouldVote'],
  },
  'PV-3': {
    broken: template(
      ['candidateId', 'askedTerm', 'term'],
      (me, candidate, asked, term) =>
        say`${S(candidate)} asks about term ${T(asked)}, but ${S(me)}'s yes names term ${T(term)}. ${RULE_IS_OFF}`,
    ),
    decides: ['wouldVote'],
  },
  'PV-4': {
    acted: [
      ...template(
        ['votes', 'needed', 'outgoing'],
        (me, votes, needed) =>
          say`${votes} of the new members would vote for ${S(me)}, and it needs ${needed}. The old ones agree too. So the election begins.`,
      ),
      ...template(
        ['votes', 'needed'],
        (me, votes, needed) =>
          say`${votes} ${plural(votes, 'server', 'servers')} would vote for ${S(me)}, and it needs ${needed}. So the election begins.`,
      ),
    ],
    refused: [
      ...template(
        ['votes', 'needed', 'outgoing'],
        (me, votes, needed, outgoing) =>
          say`${votes} of the ${oldOrNewLabel(outgoing)} members would vote for ${S(me)}, and it needs ${needed}. Not yet.`,
      ),
      ...template(
        ['votes', 'needed'],
        (me, votes, needed) =>
          say`${votes} ${plural(votes, 'server', 'servers')} would vote for ${S(me)}, and it needs ${needed}. Not yet.`,
      ),
    ],
    broken: [
      ...template(
        ['candidateId'],
        (me, candidate) =>
          say`${S(me)} only answers ${S(candidate)}, but its election timer starts anew. ${RULE_IS_OFF}`,
      ),
      ...template(
        ['votes', 'of'],
        (me, votes, of) => say`${votes} of ${of} servers would vote for ${S(me)}, which is no majority. ${RULE_IS_OFF}`,
      ),
    ],
    decides: ['wouldVote', 'refusesPreVote', 'startsElection'],
  },
};
