/** The rules for changing the members as they met their values, and the counts while old and new members both decide. */
import type { RuleId } from '../../raft/catalog/index.ts';
import { plural } from '../../sim/util/english.ts';
import { S, say, T } from '../core/parts.ts';
import { type RuleTemplates, template } from '../core/rule-templates.ts';

/** JC-1: which of the two groups a count was about. */
const groupNamed = (outgoing: number): string => (outgoing === 1 ? 'old' : 'new');

/** Which of the two groups is counted, or that a leader does not count itself (MC-9). */
export const jointRules: Readonly<Partial<Record<RuleId, RuleTemplates>>> = {
  'EL-3': {
    acted: template(
      ['votes', 'needed', 'outgoing'],
      (me, votes, needed) =>
        say`${S(me)} has ${votes} votes of the new members, and needs ${needed}. The old ones agree too. So it leads.`,
    ),
    refused: template(
      ['votes', 'needed', 'outgoing'],
      (me, votes, needed, outgoing) =>
        say`${S(me)} has ${votes} of the ${needed} votes it needs from the ${groupNamed(outgoing)} members. Not yet.`,
    ),
  },
  'CM-1': {
    acted: template(
      ['to', 'copies', 'needed', 'term', 'from', 'outgoing'],
      (me, to, copies, needed, term, from) =>
        say`Entry ${to} is on ${copies} disks of the new members, and needs ${needed}. The old ones agree too. It is of the leader's own term ${T(term)}. So ${S(me)} advances commitIndex to ${to}${from === to ? '' : `, covering entries ${from} to ${to}`}.`,
    ),
    refused: [
      ...template(
        ['index', 'copies', 'needed', 'term', 'currentTerm', 'outgoing'],
        (me, index, copies, needed, term, now) =>
          say`Entry ${index} is on ${copies} disks of the new members, and needs ${needed}. It is from term ${T(term)}, so ${S(me)}'s commitIndex waits for an entry from term ${T(now)}.`,
      ),
      ...template(
        ['index', 'copies', 'needed', 'outgoing'],
        (me, index, copies, needed, outgoing) =>
          say`${S(me)} counts ${copies} of ${needed} needed copies of entry ${index} at the ${groupNamed(outgoing)} members. Not yet.`,
      ),
    ],
  },
  'PV-4': {
    acted: template(
      ['votes', 'needed', 'outgoing'],
      (me, votes, needed) =>
        say`${votes} of the new members would vote for ${S(me)}, and it needs ${needed}. The old ones agree too. So the election begins.`,
    ),
    refused: template(
      ['votes', 'needed', 'outgoing'],
      (me, votes, needed, outgoing) =>
        say`${votes} of the ${groupNamed(outgoing)} members would vote for ${S(me)}, and it needs ${needed}. Not yet.`,
    ),
  },
  'CQ-1': {
    acted: [
      ...template(
        ['heard', 'needed', 'outgoing'],
        (me, heard, needed) =>
          say`${S(me)} has heard from ${heard} of the new members, and needs ${needed}. Enough old ones answer too. So it leads on.`,
      ),
      ...template(
        ['heard', 'needed', 'without'],
        (me, heard, needed) =>
          say`${S(me)} has heard from ${heard} ${plural(heard, 'member', 'members')}, itself not counted, and needs ${needed}. So it leads on.`,
      ),
    ],
    refused: [
      ...template(
        ['heard', 'needed', 'outgoing'],
        (me, heard, needed, outgoing) =>
          say`${S(me)} has heard from ${heard} of the ${groupNamed(outgoing)} members, and needs ${needed}. So it steps down.`,
      ),
      ...template(
        ['heard', 'needed', 'without'],
        (me, heard, needed) =>
          say`${S(me)} has heard from ${heard} ${plural(heard, 'member', 'members')}, itself not counted, and needs ${needed}. So it steps down.`,
      ),
    ],
  },
};

export const membersRules: Readonly<Partial<Record<RuleId, RuleTemplates>>> = {
  'MC-1': {
    acted: template(
      ['index'],
      (me, index) =>
        say`At most one voter comes or goes. So ${S(me)} changes the members in one step, with entry ${index}.`,
    ),
  },
  'MC-4': {
    refused: template(
      ['index', 'commitIndex'],
      (me, index, commitIndex) =>
        say`Entry ${index} has changed the members, but ${S(me)}'s commitIndex is only ${commitIndex}. So the next change waits.`,
    ),
  },
  'MC-5': {
    refused: template(['currentTerm', 'commitIndex'], (me, term, commitIndex) =>
      commitIndex === 0
        ? say`${S(me)} leads term ${T(term)} and its commitIndex is 0. So it does not change the members yet.`
        : say`${S(me)} leads term ${T(term)}, but the entry at its commitIndex ${commitIndex} is from an earlier term. So the change waits.`,
    ),
  },
  'MC-6': {
    acted: template([], (me) => say`${S(me)} leads. So it notes who the members are to be.`),
    refused: template(['leaderId'], (me, leader) =>
      leader === me
        ? say`The members are to be the same as before. So ${S(me)} does nothing.`
        : leader === 0
          ? say`${S(me)} does not lead, and knows no leader. So it does not change the members.`
          : say`${S(me)} follows ${S(leader)}. So it does not change the members.`,
    ),
  },
  'MC-7': {
    acted: template(
      ['round', 'upTo'],
      (_, round, upTo) => say`Round ${round} brought all up to entry ${upTo} in time. So the change may go on.`,
    ),
    refused: [
      ...template(
        ['round', 'givenUp', 'silent'],
        (me, round) =>
          say`A new server has made no progress in round ${round} for a whole election timeout. So ${S(me)} gives the change up.`,
      ),
      ...template(
        ['round', 'givenUp'],
        (me, round) => say`Round ${round} was too slow as well. So ${S(me)} gives the change up.`,
      ),
      ...template(
        ['round', 'upTo'],
        (_, round, upTo) => say`A future voter first gets the log up to entry ${upTo}. So round ${round} begins.`,
      ),
    ],
  },
  'MC-8': {
    refused: template(
      ['server'],
      (me, server) => say`${S(server)} is no member. So ${S(me)} does not count its answer.`,
    ),
  },
  'MC-9': {
    acted: template(
      ['index'],
      (me, index) => say`Entry ${index} is committed, and ${S(me)} is no voter any more. So it steps down.`,
    ),
  },
  'JC-1': {
    acted: template(
      ['index'],
      (_, index) => say`More than one voter changes. So entry ${index} lets old and new members decide together.`,
    ),
  },
  'JC-2': {
    acted: template(
      ['index'],
      (_, index) => say`Old and new members have agreed. So entry ${index} lets the new ones decide alone.`,
    ),
  },
  'LN-1': { refused: template([], (me) => say`${S(me)} is no voter. So it starts no election.`) },
};
