/** The rules for PreVote, CheckQuorum, loyal voters and transfers as they met their values. */
import type { RuleId } from '../../raft/catalog/index.ts';
import { plural } from '../../sim/util/english.ts';
import { S, say, T } from '../core/parts.ts';
import { type RuleTemplates, template } from '../core/rule-templates.ts';

const missesLeader = template(['leaderId'], (me, leader) =>
  leader === 0
    ? say`${S(me)} no longer waits for a lease to end. So it may vote again.`
    : say`${S(me)} no longer hears ${S(leader)}. So it may vote for another.`,
);

export const availabilityRules: Readonly<Partial<Record<RuleId, RuleTemplates>>> = {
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
      ...missesLeader,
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
  },
  'PV-4': {
    acted: template(
      ['votes', 'needed'],
      (me, votes, needed) =>
        say`${votes} ${plural(votes, 'server', 'servers')} would vote for ${S(me)}, and it needs ${needed}. So the election begins.`,
    ),
    refused: template(
      ['votes', 'needed'],
      (me, votes, needed) =>
        say`${votes} ${plural(votes, 'server', 'servers')} would vote for ${S(me)}, and it needs ${needed}. Not yet.`,
    ),
  },
  'CQ-1': {
    acted: template(
      ['heard', 'needed'],
      (me, heard, needed) =>
        say`${S(me)} has heard from ${heard} ${plural(heard, 'server', 'servers')}, itself included, and needs ${needed}. So it leads on.`,
    ),
    refused: template(
      ['heard', 'needed'],
      (me, heard, needed) =>
        say`${S(me)} has heard from ${heard} ${plural(heard, 'server', 'servers')}, itself included, and needs ${needed}. So it steps down.`,
    ),
  },
  'CQ-3': {
    acted: missesLeader,
    refused: template(['leaderId', 'currentTerm', 'candidateId', 'term'], (me, leader, now, candidate, term) =>
      me === leader
        ? say`${S(me)} leads term ${T(now)}. So it ignores ${S(candidate)}, which asks about term ${T(term)}.`
        : say`${S(me)} ${leader === 0 ? 'waits for any lease to end,' : say`hears ${S(leader)}`} in term ${T(now)}. So it ignores ${S(candidate)}, which asks about term ${T(term)}.`,
    ),
  },
  'LT-1': {
    acted: template(
      ['transferee'],
      (me, to) => say`${S(me)} hands over to ${S(to)}. So it takes no commands meanwhile.`,
    ),
    refused: [
      ...template(['transferee', 'leaderId'], (me, to, leader) =>
        leader === 0
          ? say`${S(me)} does not lead, so it cannot hand over to ${S(to)}.`
          : say`${S(me)} cannot hand over to ${S(to)}: the leader is ${S(leader)}.`,
      ),
      ...template(['transferee'], (me, to) => say`${S(me)} is handing over to ${S(to)}. So it takes no command.`),
    ],
  },
  'LT-2': {
    acted: template(
      ['transferee', 'matchIndex'],
      (me, to, match) =>
        say`${S(to)} has confirmed all up to ${match}, where ${S(me)}'s log ends. So it can take over.`,
    ),
  },
  'LT-3': {
    acted: [
      ...template(
        ['transferee'],
        (me, to) => say`${S(me)} wants ${S(to)} to lead. So it asks for an election at once.`,
      ),
      ...template(
        ['leaderId'],
        (me, leader) => say`${S(leader)} wants ${S(me)} to lead. So ${S(me)} waits for no timer.`,
      ),
    ],
    refused: template(['leaderId', 'term', 'currentTerm'], (me, leader, term, now) =>
      term === now
        ? say`${S(leader)} wants ${S(me)} to lead after term ${T(term)}, but ${S(me)} does not follow it.`
        : say`${S(leader)} asked in term ${T(term)}, but ${S(me)} is in term ${T(now)}. So ${S(me)} does nothing.`,
    ),
  },
  'LT-4': {
    acted: [
      ...template(
        ['transferee', 'successor'],
        (me, to, successor) =>
          say`${S(me)} is to hand over to ${S(successor)} now. So it no longer waits for ${S(to)}.`,
      ),
      ...template(
        ['transferee'],
        (me, to) => say`${S(to)} has not taken over in time. So ${S(me)} takes commands again.`,
      ),
    ],
  },
};
