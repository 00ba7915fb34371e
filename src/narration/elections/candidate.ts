/** Text for an election at the candidate (§5.2): starting it, counting votes, and becoming leader. */
import { plural } from '../../sim/util/english.ts';
import { electionAfterPreVote } from '../availability/prevote.ts';
import { electionAfterTransfer } from '../availability/transfer.ts';
import { formatSpan } from '../core/numbers.ts';
import { S, say, T } from '../core/parts.ts';
import { oldOrNewLabel, RULE_IS_OFF, startsTerm } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

export const CANDIDATE_SENTENCES = {
  startsElection: ({ term, waited, again, asked, preVoted }, me) => {
    if (asked !== undefined) return electionAfterTransfer(me, term, asked);
    if (preVoted) return electionAfterPreVote(me, term);
    return again
      ? solidMarkSentence(
          'EL-4',
          startsTerm(me, term),
          say`It did not win term ${T(term - 1)} within ${formatSpan(waited)}.`,
        )
      : solidMarkSentence(
          'EL-1',
          startsTerm(me, term),
          say`It heard no current leader and gave no vote for ${formatSpan(waited)}.`,
        );
  },
  countsVote: ({ from, granted, votes, needed, of, group }, me) => {
    const fromGroup = group === undefined ? '' : ` from the ${group} members`;
    const progress = `has ${votes} of the ${needed} votes it needs${fromGroup}`;
    if (!granted)
      return hollowMarkSentence('EL-3', say`${S(me)} counts a refusal from ${S(from)}`, say`It ${progress}.`);
    return votes < needed
      ? solidMarkSentence('EL-3', say`${S(me)} ${progress}`, say`${S(from)} voted for it.`)
      : solidMarkSentence(
          'EL-3',
          say`${S(me)} counts the vote of ${S(from)}`,
          say`It has ${votes} of ${of} votes${fromGroup}.`,
        );
  },
  becomesLeader: ({ term, votes, of, both }, me) =>
    solidMarkSentence(
      'EL-3',
      say`${S(me)} leads term ${T(term)}`,
      both
        ? say`Majorities of the old and of the new members voted for it.`
        : of === 1
          ? say`There is only one voter, so one vote is enough.`
          : say`It has ${votes} of ${of} votes.`,
    ),
} satisfies Partial<SentenceWriters>;

export const CANDIDATE_RULE_TEXT: RuleNarrations = {
  'EL-1': {
    acted: [
      ...template(
        ['currentTerm', 'leaderId'],
        (me, term, leader) => say`${S(leader)} asked for it. So ${S(me)} starts term ${T(term)} and votes for itself.`,
      ),
      ...template(
        ['currentTerm', 'votes'],
        (me, term, votes) =>
          say`${S(me)} can count on ${votes} ${plural(votes, 'vote', 'votes')}. So it starts term ${T(term)} and votes for itself.`,
      ),
      ...template(
        ['currentTerm'],
        (me, term) => say`${S(me)}'s election timer ended. So it starts term ${T(term)} and votes for itself.`,
      ),
    ],
  },
  'EL-2': { acted: template([], (me) => say`${S(me)} starts its election timer anew, with a timeout from the range.`) },
  'EL-3': {
    acted: [
      ...template(
        ['votes', 'needed', 'outgoing'],
        (me, votes, needed) =>
          say`${S(me)} has ${votes} votes of the new members, and needs ${needed}. The old ones agree too. So it leads.`,
      ),
      ...template(
        ['votes', 'needed'],
        (me, votes, needed) => say`${S(me)} has ${votes} of the ${needed} votes it needs. So it leads.`,
      ),
    ],
    refused: [
      ...template(
        ['votes', 'needed', 'outgoing'],
        (me, votes, needed, outgoing) =>
          say`${S(me)} has ${votes} of the ${needed} votes it needs from the ${oldOrNewLabel(outgoing)} members. Not yet.`,
      ),
      ...template(
        ['votes', 'needed'],
        (me, votes, needed) => say`${S(me)} has ${votes} of the ${needed} votes it needs. Not yet.`,
      ),
    ],
    broken: template(
      ['votes', 'of'],
      (me, votes, of) => say`${S(me)} has ${votes} of ${of} votes, which is no majority. ${RULE_IS_OFF}`,
    ),
    decides: ['countsVote', 'becomesLeader'],
  },
  'EL-4': {
    acted: template(
      ['term', 'currentTerm'],
      (me, term, now) => say`${S(me)} did not win term ${T(term)} in time. So it starts term ${T(now)}.`,
    ),
  },
  'EL-5': {
    acted: template(
      ['currentTerm', 'nextIndex'],
      (me, term, next) =>
        say`${S(me)} leads term ${T(term)}. For all others it sets nextIndex to ${next} and matchIndex to 0.`,
    ),
  },
  'EL-6': {
    acted: template(
      ['index', 'term'],
      (me, index, term) => say`${S(me)} begins term ${T(term)} with a no-op as entry ${index}.`,
    ),
  },
  'EL-8': {
    acted: template(
      ['leaderId', 'currentTerm'],
      (me, leader, term) =>
        say`Term ${T(term)} is new. So ${S(me)} no longer names ${me === leader ? 'itself' : S(leader)} as its leader.`,
    ),
  },
};
