/**
 * What is said where a rule is off and the published one would have decided otherwise: what is so, and that the rule
 * against it is off. Another language is another value.
 */
import type { RuleId } from '../../raft/catalog/index.ts';
import { membersOffWords } from '../membership/broken-rule-text.ts';
import { type RichText, S, say, T } from '../core/parts.ts';
import { type RuleTemplate, template } from '../core/rule-templates.ts';

const off = say`The rule against this is off.`;
const logEnd = (index: number, term: number): RichText =>
  index === 0 ? say`is empty` : say`ends with ${index} of term ${T(term)}`;

export const offWords: Readonly<Partial<Record<RuleId, readonly RuleTemplate[]>>> = {
  ...membersOffWords,
  'PS-1': template(
    ['term', 'currentTerm'],
    (me, term, now) => say`${S(me)}'s disk held term ${T(term)}, but ${S(me)} starts in term ${T(now)}. ${off}`,
  ),
  'PS-2': template(['votedFor', 'currentTerm'], (me, votedFor, term) =>
    me === votedFor
      ? say`${S(me)} has forgotten that it voted for itself in term ${T(term)}. ${off}`
      : say`${S(me)} has forgotten that it voted for ${S(votedFor)} in term ${T(term)}. ${off}`,
  ),
  'PS-3': [
    ...template(['lost'], (me, lost) => say`${S(me)}'s disk held entry ${lost}, but ${S(me)} has lost it. ${off}`),
    ...template(
      ['matchIndex'],
      (me, match) => say`${S(me)} counts its own copy of entry ${match} before its disk has it. ${off}`,
    ),
  ],
  'TM-1': template(
    ['sender', 'term', 'currentTerm'],
    (me, sender, term, now) =>
      say`${S(sender)} answers from term ${T(term)}, but ${S(me)} stays in term ${T(now)}. ${off}`,
  ),
  'TM-3': template(
    ['sender', 'term', 'currentTerm'],
    (me, sender, term, now) =>
      say`${S(sender)}'s answer is of term ${T(term)}, but ${S(me)} counts it in term ${T(now)}. ${off}`,
  ),
  'RV-2': template(['candidateId', 'votedFor', 'term'], (me, candidate, votedFor, term) =>
    me === votedFor
      ? say`${S(me)} voted for itself in term ${T(term)}, and now votes for ${S(candidate)}. ${off}`
      : say`${S(me)} voted for ${S(votedFor)} in term ${T(term)}, and now votes for ${S(candidate)}. ${off}`,
  ),
  'RV-3': [
    ...template(
      ['candidateId', 'lastLogTerm', 'lastLogIndex', 'ownLastLogTerm', 'ownLastLogIndex'],
      (me, candidate, term, index, ownTerm, ownIndex) =>
        say`${S(candidate)}'s log ${logEnd(index, term)}, but ${S(me)}'s ${logEnd(ownIndex, ownTerm)}. The rule against this vote is off.`,
    ),
    ...template(
      ['candidateId'],
      (me, candidate) =>
        say`${S(candidate)}'s log is as up to date as ${S(me)}'s. The rule that this is enough is off.`,
    ),
  ],
  'RV-5': template([], (me) => say`${S(me)} refuses, but its election timer starts anew. ${off}`),
  'EL-3': template(
    ['votes', 'of'],
    (me, votes, of) => say`${S(me)} has ${votes} of ${of} votes, which is no majority. ${off}`,
  ),
  'AE-1': template(
    ['leaderId', 'term', 'currentTerm'],
    (me, leader, term, now) =>
      say`${S(leader)} writes in term ${T(term)}, but ${S(me)} is in term ${T(now)}. The rule that refuses this is off.`,
  ),
  'AE-2': [
    ...template(
      ['prevLogIndex', 'prevLogTerm', 'ownTerm'],
      (me, index, term, ownTerm) =>
        say`Entry ${index} must be of term ${T(term)}, but ${S(me)}'s is of term ${T(ownTerm)}. The rule that refuses this is off.`,
    ),
    ...template(
      ['prevLogIndex', 'prevLogTerm', 'ownLastIndex'],
      (me, index, term, last) =>
        say`Entry ${index} must be of term ${T(term)}, but ${S(me)}'s log ${last === 0 ? 'is empty' : say`ends at ${last}`}. The rule that refuses this is off.`,
    ),
  ],
  'AE-3': [
    ...template(
      ['kept'],
      (me, kept) => say`${S(me)} keeps its own entry ${kept}, which conflicts. The rule that removes it is off.`,
    ),
    ...template(
      ['from'],
      (me, from) => say`${S(me)} deletes all from entry ${from} on, though that one does not conflict. ${off}`,
    ),
  ],
  'AE-4': template(
    ['from'],
    (me, from) => say`${S(me)} held entry ${from} already, and appends it anew. The rule that lets it stay is off.`,
  ),
  'AE-5': template(['verified', 'commitIndex'], (me, verified, commitIndex) =>
    verified === 0
      ? say`No entry is verified, but ${S(me)}'s commitIndex becomes ${commitIndex}. ${off}`
      : say`Only ${verified} is verified, but ${S(me)}'s commitIndex becomes ${commitIndex}. ${off}`,
  ),
  'AE-8': template(
    ['kept'],
    (me, kept) => say`${S(me)} holds another entry ${kept}, and keeps it. The rule that removes it is off.`,
  ),
  'CM-1': [
    ...template(
      ['to', 'copies', 'term', 'currentTerm'],
      (me, to, copies, term, now) =>
        say`${S(me)} counts ${copies} copies of entry ${to}, but it is of term ${T(term)}, not ${T(now)}. ${off}`,
    ),
    ...template(
      ['to', 'copies', 'of'],
      (me, to, copies, of) =>
        say`${S(me)} counts entry ${to} on ${copies} of ${of} servers, which is no majority. ${off}`,
    ),
  ],
  'CM-3': template(
    ['was', 'commitIndex'],
    (me, was, commitIndex) => say`${S(me)}'s commitIndex falls from ${was} to ${commitIndex}. ${off}`,
  ),
  'SN-6': template(['lastIncludedIndex', 'commitIndex'], (me, last, commitIndex) =>
    last === commitIndex
      ? say`${S(me)}'s commitIndex is already ${last}, but it installs the snapshot up to that entry. ${off}`
      : say`${S(me)}'s commitIndex is ${commitIndex}, but it installs the snapshot up to ${last}. ${off}`,
  ),
  'SN-7': template(
    ['lastIncludedIndex'],
    (me, last) =>
      say`${S(me)}'s log holds entry ${last}, the snapshot's last, and is to go all the same. The rule that keeps it is off.`,
  ),
  'SN-9': template(
    ['prevLogIndex', 'lastIncludedIndex'],
    (me, index, last) =>
      say`Entry ${index} lies in ${S(me)}'s snapshot up to ${last}, but ${S(me)} refuses. The rule that it matches is off.`,
  ),
  'PV-2': template(['candidateId', 'votedFor', 'term'], (me, candidate, votedFor, term) =>
    me === votedFor
      ? say`${S(me)} voted for itself in term ${T(term)}, but says yes to ${S(candidate)}. ${off}`
      : say`${S(me)} voted for ${S(votedFor)} in term ${T(term)}, but says yes to ${S(candidate)}. ${off}`,
  ),
  'PV-3': template(
    ['candidateId', 'askedTerm', 'term'],
    (me, candidate, asked, term) =>
      say`${S(candidate)} asks about term ${T(asked)}, but ${S(me)}'s yes names term ${T(term)}. ${off}`,
  ),
  'PV-4': [
    ...template(
      ['candidateId'],
      (me, candidate) => say`${S(me)} only answers ${S(candidate)}, but its election timer starts anew. ${off}`,
    ),
    ...template(
      ['votes', 'of'],
      (me, votes, of) => say`${votes} of ${of} servers would vote for ${S(me)}, which is no majority. ${off}`,
    ),
  ],
  'CL-3': template(
    ['clientId', 'sequenceNum'],
    (me, id, number) => say`${S(me)} does not note that this is command ${number} of session ${id}. ${off}`,
  ),
  'RI-1': template(
    ['currentTerm'],
    (me, term) => say`${S(me)} trusts its commitIndex, which covers no entry from term ${T(term)}. ${off}`,
  ),
  'RI-3': template(
    ['needed'],
    (me, needed) => say`${S(me)} does not wait for a majority of ${needed} to confirm that it leads. ${off}`,
  ),
  'LL-2': [
    ...template(['restarted'], (me) => say`${S(me)} may vote at once, though a lease may rest on it. ${off}`),
    ...template([], (me) => say`${S(me)} relies on a lease, though its voters are not loyal. ${off}`),
  ],
  'CQ-1': template(
    ['heard', 'of'],
    (me, heard, of) => say`${S(me)} has heard from ${heard} of ${of} servers, and leads on. ${off}`,
  ),
  'CQ-3': template(['candidateId', 'leaderId'], (me, candidate, leader) =>
    me === leader
      ? say`${S(me)} has asked ${S(candidate)} to take over, but ignores it. The rule that lets it through is off.`
      : say`${leader === 0 ? 'A leader' : S(leader)} has asked ${S(candidate)} to take over, but ${S(me)} ignores it. The rule that lets it through is off.`,
  ),
};
