/** Every rule as it met its values, acted and refused. Another language is another value. */
import type { RuleId } from '../../raft/catalog/index.ts';
import type { Index, ServerId, Term } from '../../raft/core/types.ts';
import { plural } from '../../sim/util/english.ts';
import { availabilityRules } from '../availability/rule-text.ts';
import { clientsRules } from '../clients/rule-text.ts';
import { jointRules, membersRules } from '../membership/rule-text.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { snapshotRules } from '../snapshots/rule-text.ts';
import { preferring, type RuleTemplates, template } from '../core/rule-templates.ts';

const entries = (from: Index, to: Index): RichText =>
  from === to ? say`entry ${from}` : to === from + 1 ? say`entries ${from} and ${to}` : say`entries ${from} to ${to}`;
const logUpTo = (index: Index): RichText => (index === 0 ? say`an empty log` : say`the log up to ${index}`);
const logEnd = (index: Index, term: Term): RichText =>
  index === 0 ? say`is empty` : say`ends with ${index} of term ${T(term)}`;
const copiesOf = (copies: number): string => (copies === 1 ? '1 copy' : `${copies} copies`);
const so = (me: ServerId): RichText => say`So ${S(me)} refuses.`;

const atAllTimes: Readonly<Partial<Record<RuleId, RuleTemplates>>> = {
  'PS-1': {
    acted: template(
      ['currentTerm'],
      (me, term) => say`${S(me)} speaks of term ${T(term)} only once its disk holds that term.`,
    ),
  },
  'PS-2': {
    acted: template(['votedFor', 'term', 'currentTerm'], (me, votedFor, term, now) =>
      me === votedFor
        ? say`${S(me)} voted for itself in term ${T(term)}. Term ${T(now)} begins without a vote.`
        : say`${S(me)} voted for ${S(votedFor)} in term ${T(term)}. Term ${T(now)} begins without a vote.`,
    ),
  },
  'PS-3': {
    acted: [
      ...template(['matchIndex'], (me, index) => say`${S(me)}'s own disk holds ${logUpTo(index)}. So its copy counts.`),
      ...template(['lastLogIndex'], (me, index) => say`${S(me)} confirms only once its disk holds ${logUpTo(index)}.`),
    ],
  },
  'PS-4': {
    acted: template(
      ['currentTerm', 'lastLogIndex'],
      (me, term, index) =>
        say`${S(me)} starts with term ${T(term)}, ${logUpTo(index)} and any vote it kept. It knows no more than that.`,
    ),
  },

  'TM-1': {
    acted: template(
      ['term', 'currentTerm', 'sender'],
      (me, term, was, sender) =>
        say`${S(sender)}'s message is of term ${T(term)}, ${S(me)} is in term ${T(was)}. So ${S(me)} enters term ${T(term)} as a follower.`,
    ),
  },
  'TM-3': {
    refused: template(['term', 'currentTerm', 'sender'], (me, term, now, sender) =>
      term < now
        ? say`${S(sender)}'s answer is of term ${T(term)}, ${S(me)} is in term ${T(now)}. So ${S(me)} drops it.`
        : term > now
          ? say`${S(sender)}'s yes is for term ${T(term)}, but ${S(me)} is in term ${T(now)} and asks no more. So ${S(me)} drops it.`
          : say`${S(sender)} answers what ${S(me)} no longer asks in term ${T(now)}. So ${S(me)} drops it.`,
    ),
  },

  'RO-1': { acted: template(['currentTerm'], (me, term) => say`${S(me)} starts as a follower in term ${T(term)}.`) },
  'RO-2': {
    acted: template(
      ['term', 'leaderId'],
      (me, term, leader) => say`${S(leader)} leads term ${T(term)}. So ${S(me)} no longer wants to lead, and follows.`,
    ),
    refused: template(
      ['term', 'leaderId'],
      (me, term, leader) => say`${S(leader)} says it leads term ${T(term)}, but ${S(me)} leads as well. ${so(me)}`,
    ),
  },

  'RV-1': {
    refused: template(
      ['term', 'currentTerm', 'candidateId'],
      (me, term, now, candidate) =>
        say`${S(candidate)} asks for term ${T(term)}, but ${S(me)} is in term ${T(now)}. ${so(me)}`,
    ),
  },
  'RV-2': {
    acted: template(
      ['candidateId', 'term'],
      (me, candidate, term) =>
        say`${S(me)}'s votedFor names nobody else in term ${T(term)}. So ${S(candidate)} may have its vote.`,
    ),
    refused: template(
      ['votedFor', 'term', 'candidateId'],
      (me, votedFor, term, candidate) =>
        say`${S(candidate)} asks for a vote in term ${T(term)}, but ${S(me)} voted for ${me === votedFor ? 'itself' : S(votedFor)}. ${so(me)}`,
    ),
  },
  'RV-3': {
    acted: template(
      ['candidateId', 'lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'],
      (me, candidate, term, index, ownTerm, ownIndex) =>
        say`${S(candidate)}'s log ${logEnd(index, term)}, ${S(me)}'s ${logEnd(ownIndex, ownTerm)}. That is up-to-date enough.`,
    ),
    refused: template(
      ['candidateId', 'lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'],
      (me, candidate, term, index, ownTerm, ownIndex) =>
        say`${S(candidate)}'s log ${logEnd(index, term)}, but ${S(me)}'s ${logEnd(ownIndex, ownTerm)}. ${so(me)}`,
    ),
  },
  'RV-4': {
    acted: template(
      ['candidateId', 'term'],
      (me, candidate, term) =>
        say`${S(me)}'s yes to ${S(candidate)} waits until its disk holds the vote of term ${T(term)}.`,
    ),
  },
  'RV-5': {
    acted: template(
      ['candidateId'],
      (me, candidate) => say`${S(me)} has voted for ${S(candidate)}. So its election timer starts anew.`,
    ),
    refused: template(
      ['candidateId'],
      (me, candidate) => say`${S(me)} does not vote for ${S(candidate)}. That restarts no election timer.`,
    ),
  },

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
    acted: template(
      ['votes', 'needed'],
      (me, votes, needed) => say`${S(me)} has ${votes} of the ${needed} votes it needs. So it leads.`,
    ),
    refused: template(
      ['votes', 'needed'],
      (me, votes, needed) => say`${S(me)} has ${votes} of the ${needed} votes it needs. Not yet.`,
    ),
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

  'AE-1': {
    refused: template(
      ['term', 'currentTerm', 'leaderId'],
      (me, term, now, leader) =>
        say`${S(leader)} writes in term ${T(term)}, but ${S(me)} is in term ${T(now)}. So ${S(me)} refuses, and restarts no election timer.`,
    ),
  },
  'AE-2': {
    acted: [
      ...template(['prevLogIndex', 'lastIncludedIndex'], (me, index, covered) =>
        index === 0
          ? say`Entry 1 lies in ${S(me)}'s snapshot, which covers all up to ${covered}. So it fits.`
          : say`Entry ${index} lies in ${S(me)}'s snapshot, which covers all up to ${covered}. So it matches.`,
      ),
      ...template(['prevLogIndex', 'prevLogTerm'], (me, index, term) =>
        index === 0
          ? say`Nothing comes before entry 1. So it always fits.`
          : say`Entry ${index} must be of term ${T(term)}, and ${S(me)}'s is. So ${S(me)} says yes.`,
      ),
    ],
    refused: template(['prevLogIndex', 'prevLogTerm', 'ownTerm', 'ownLastIndex'], (me, index, term, ownTerm, ownLast) =>
      index > ownLast
        ? say`Entry ${index} must be of term ${T(term)}, but ${S(me)}'s log ${ownLast === 0 ? 'is empty' : say`ends at ${ownLast}`}. ${so(me)}`
        : say`Entry ${index} must be of term ${T(term)}, but ${S(me)}'s is of term ${T(ownTerm)}. ${so(me)}`,
    ),
  },
  'AE-3': {
    acted: template(['from', 'to'], (me, from, to) =>
      from === to
        ? say`${S(me)}'s entry ${from} conflicts with the leader's. So it goes.`
        : say`${S(me)}'s entry ${from} conflicts with the leader's. So ${entries(from, to)} go.`,
    ),
  },
  'AE-4': {
    acted: template(
      ['from', 'to'],
      (me, from, to) => say`${S(me)} lacks ${entries(from, to)}. So it appends ${from === to ? 'it' : 'them'}.`,
    ),
  },
  'AE-5': {
    acted: template(['leaderCommit', 'commitIndex'], (me, leaderCommit, commitIndex) =>
      leaderCommit === commitIndex
        ? say`leaderCommit is ${leaderCommit}. So ${S(me)}'s commitIndex follows.`
        : say`leaderCommit is ${leaderCommit}, but only ${commitIndex} is verified. So ${S(me)}'s commitIndex becomes ${commitIndex}.`,
    ),
  },
  'AE-6': {
    acted: template(['currentTerm'], (me, term) => say`${S(me)} leads term ${T(term)}. So it speaks to all others.`),
  },
  'AE-8': {
    acted: template(
      ['from', 'to'],
      (me, from, to) => say`${S(me)} holds ${entries(from, to)} already. So its log stays as it is.`,
    ),
  },
  'AE-9': {
    acted: template(
      ['leaderId'],
      (me, leader) => say`${S(me)} takes ${S(leader)} for the leader. So it sends the client there.`,
    ),
  },

  'LR-1': {
    acted: template(
      ['index', 'term'],
      (me, index, term) => say`${S(me)} leads term ${T(term)}. So it appends the command as entry ${index}.`,
    ),
    refused: template(['leaderId'], (me, leader) =>
      leader === 0
        ? say`${S(me)} does not lead and knows no leader. So it takes no command.`
        : say`${S(me)} follows ${S(leader)} and does not lead. So it takes no command.`,
    ),
  },
  'LR-2': {
    acted: template(
      ['index', 'lastApplied'],
      (me, index, applied) =>
        say`${S(me)} has applied all up to ${applied}. So the client of entry ${index} gets its answer.`,
    ),
  },
  'LR-3': {
    acted: [
      ...template(
        ['nextIndex', 'to'],
        (me, next, to) => say`nextIndex says where to begin. So ${S(me)} sends ${entries(next, to)}.`,
      ),
      // In the same event it has stepped down (MC-9), or heard that all has arrived.
      ...template([], (me) => say`${S(me)} sends whatever others have not confirmed.`),
    ],
  },
  'LR-4': {
    acted: template(['follower', 'matchIndex', 'nextIndex'], (_, follower, match, next) =>
      match === 0
        ? say`${S(follower)} has confirmed no entry yet. So its nextIndex is ${next}.`
        : say`${S(follower)} has confirmed all up to ${match}. So its matchIndex is ${match} and its nextIndex ${next}.`,
    ),
  },
  'LR-5': {
    acted: template(
      ['follower', 'was', 'nextIndex'],
      (me, follower, was, next) =>
        say`${S(follower)}'s log does not match ${S(me)}'s. So its nextIndex goes from ${was} back to ${next}.`,
    ),
    refused: template(['prevLogIndex', 'nextIndex', 'follower'], (_, prev, next, follower) =>
      prev !== next - 1
        ? say`${S(follower)} refuses what follows ${prev}, but its nextIndex is ${next} by now. Too late.`
        : next === 1
          ? say`${S(follower)} refuses, but its nextIndex is 1 and cannot fall.`
          : say`${S(follower)} refuses what follows ${prev}, which it has confirmed before. So its nextIndex stays ${next}.`,
    ),
  },
  'LR-6': {
    acted: template(
      ['follower', 'was', 'nextIndex', 'conflictTerm', 'conflictIndex'],
      (_, follower, was, next, term, index) =>
        term === 0
          ? say`${S(follower)} has nothing from ${index} on. So its nextIndex goes from ${was} back to ${next}.`
          : say`${S(follower)} holds term ${T(term)} from ${index} on. So its nextIndex goes from ${was} back to ${next}.`,
    ),
  },

  'CM-1': {
    acted: template(
      ['to', 'copies', 'needed', 'term', 'from'],
      (me, to, copies, needed, term, from) =>
        say`${S(me)} counts ${copiesOf(copies)} of entry ${to}, and needs ${needed}. It is of term ${T(term)}, the leader's own. So ${S(me)} advances commitIndex to ${to}${from === to ? '' : say`, covering ${entries(from, to)}`}.`,
    ),
    refused: [
      ...template(
        ['index', 'copies', 'needed', 'term', 'currentTerm'],
        (me, index, copies, needed, term, now) =>
          say`${S(me)} counts ${copiesOf(copies)} of entry ${index}, and needs ${needed}. It is from term ${T(term)}, so ${S(me)}'s commitIndex waits for an entry from term ${T(now)}.`,
      ),
      ...template(
        ['index', 'copies', 'needed'],
        (me, index, copies, needed) =>
          say`${S(me)} counts ${copies} of the ${needed} copies it needs of entry ${index}. Not yet.`,
      ),
    ],
  },
  'CM-2': {
    acted: template(['from', 'term', 'to', 'lastTerm', 'currentTerm'], (me, from, term, to, lastTerm, now) =>
      lastTerm === now
        ? say`${S(me)} advances commitIndex to entry ${to} from term ${T(now)}. That also covers entry ${from} from term ${T(term)}.`
        : say`${S(me)} advances commitIndex to entry ${to} from term ${T(lastTerm)}. The rule that requires an entry from term ${T(now)} is off.`,
    ),
  },
  'CM-3': {
    refused: template(
      ['leaderCommit', 'commitIndex', 'leaderId'],
      (me, leaderCommit, commitIndex, leader) =>
        say`${S(leader)} sends leaderCommit ${leaderCommit}, but ${S(me)}'s commitIndex is already ${commitIndex}. So it does not change.`,
    ),
  },
  'AP-1': {
    acted: template(['from', 'to'], (me, from, to) =>
      from === to
        ? say`${S(me)}'s commitIndex covers ${entries(from, to)}, so ${S(me)} applies it.`
        : say`${S(me)}'s commitIndex covers ${entries(from, to)}, so ${S(me)} applies them in order.`,
    ),
  },

  ...membersRules,
  ...availabilityRules,
  ...snapshotRules,
  ...clientsRules,
};

export const englishRules: Readonly<Partial<Record<RuleId, RuleTemplates>>> = preferring(jointRules, atAllTimes);

export type RuleWords = typeof englishRules;
