/** Text for membership changes (§6, diss. §4). */
import type { MembershipChangeWait } from '../../history/index.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { CatchUpBlocker } from '../../raft/membership/catch-up.ts';
import type { ChangeBlocker } from '../../raft/membership/changes.ts';
import { configurationText } from '../../sim/analysis/configuration.ts';
import { serverNames, serversText } from '../../sim/util/english.ts';
import { TRANSFER_CHANGE_WAIT } from '../availability/transfer.ts';
import type { ChangeBlockerText, ChangeDelayText, ChangeWaitText } from '../core/change-waits.ts';
import { listOf, type RichText, S, say, T } from '../core/parts.ts';
import { oldOrNewLabel, RULE_IS_OFF } from '../core/phrases.ts';
import { type RuleNarrations, template } from '../core/rule-templates.ts';
import { hollowMarkSentence, type SentenceWriters, solidMarkSentence } from '../core/sentence.ts';

const namesOf = (ids: readonly ServerId[]): RichText => listOf(ids.map(S), 'and');

export const MEMBERSHIP_SENTENCES = {
  waitsToChange: ({ rule, index }, me) =>
    hollowMarkSentence(rule, say`${S(me)} does not change the members yet`, CHANGE_WAITS[rule].reason(index)),
  beginsRound: ({ servers, round, upTo }, me) =>
    solidMarkSentence(
      'MC-7',
      say`${S(me)} brings ${namesOf(servers)} up to date, round ${round}`,
      say`Before ${servers.length === 1 ? 'it becomes a voter, it gets' : 'they become voters, they get'} ${upTo === 0 ? 'the whole log' : `all up to entry ${upTo}`}.`,
    ),
  endsRounds: ({ servers, round, upTo }) =>
    solidMarkSentence(
      'MC-7',
      say`${namesOf(servers)} ${servers.length === 1 ? 'has' : 'have'} caught up`,
      say`Round ${round} brought all up to entry ${upTo}, and was short enough.`,
    ),
  givesUpChange: ({ servers, round, silent }, me) =>
    hollowMarkSentence(
      'MC-7',
      say`${S(me)} gives up changing the members`,
      silent
        ? say`${namesOf(servers)} ${servers.length === 1 ? 'makes' : 'make'} no progress in round ${round}.`
        : say`After ${round} rounds ${namesOf(servers)} ${servers.length === 1 ? 'is' : 'are'} still too slow.`,
    ),
  changesMembers: ({ index, configuration, step }, me) => {
    const { voters, outgoing } = configuration;
    if (step === 'both')
      return solidMarkSentence(
        'JC-1',
        say`${S(me)} begins the change from ${serversText(outgoing)} to ${serversText(voters)}`,
        say`Entry ${index} says so. At first old and new members must both agree.`,
      );
    if (step === 'new')
      return solidMarkSentence(
        'JC-2',
        say`${S(me)} lets the new members decide alone`,
        say`Old and new ones have agreed. Entry ${index} names ${configurationText(configuration)}.`,
      );
    return solidMarkSentence(
      'MC-1',
      say`${S(me)} changes the members to ${configurationText(configuration)}`,
      say`Entry ${index} says so. At most one voter comes or goes.`,
    );
  },
  learnsMembers: ({ index, configuration }, me) => {
    const gone = say`The entry that said otherwise is gone.`;
    if (configuration.voters.length === 0)
      return solidMarkSentence('MC-2', say`${S(me)} knows of no members any more`, gone);
    const members = configurationText(configuration);
    return index === 0
      ? solidMarkSentence('MC-2', say`${S(me)} goes back to the members ${members}`, gone)
      : solidMarkSentence(
          'MC-2',
          say`${S(me)} learns of the members ${members}`,
          say`Entry ${index} of its log names them.`,
        );
  },
  leavesOffice: ({ index }, me) =>
    solidMarkSentence(
      'MC-9',
      say`${S(me)} steps down`,
      say`It is no voter any more, and entry ${index}, which says so, is committed.`,
    ),
  doesNotStand: ({ because }, me) => {
    const why = {
      learner: say`It is a learner, and learners do not lead.`,
      removed: say`It is no member any more.`,
      newcomer: say`It does not know of any members yet.`,
    };
    return hollowMarkSentence('LN-1', say`${S(me)} starts no election`, why[because]);
  },
} satisfies Partial<SentenceWriters>;

type ChangeWaits = Record<ChangeBlocker, ChangeDelayText> &
  Record<CatchUpBlocker, ChangeBlockerText> &
  Record<MembershipChangeWait['rule'], ChangeWaitText>;

/** By the rule that a membership change waits for. */
export const CHANGE_WAITS: Readonly<ChangeWaits> = {
  ...TRANSFER_CHANGE_WAIT,
  'MC-4': {
    reason: (index) => say`Its commitIndex has not reached configuration entry ${index}.`,
    status: () => 'It waits until the leader knows that the previous change is committed (MC-4).',
    explanation: ({ index }) => [
      say`The leader's commitIndex has not reached the latest configuration entry, ${index}.`,
      say`Two changes at once may lead to majorities that do not meet.`,
    ],
  },
  'MC-5': {
    reason: () => say`Its commitIndex has not reached an entry from its own term.`,
    status: (leader) => `It waits until S${leader}'s commitIndex reaches an entry from its own term (MC-5).`,
    explanation: ({ leader, index }) => [
      index === 0
        ? say`${S(leader)} has no entry of its own term yet: a client's write brings one.`
        : say`${S(leader)}'s commitIndex has not reached entry ${index}, the first from its own term.`,
      say`Until that is committed, a change that an earlier leader began may come back.`,
    ],
  },
  'MC-7': {
    status: (_, servers) =>
      `It waits until ${serverNames(servers)} ${servers.length === 1 ? 'is' : 'are'} level with the log (MC-7).`,
    explanation: ({ leader, index, round, servers }) => [
      index === 0
        ? say`${S(leader)} waits for an answer of ${namesOf(servers)}.`
        : say`${namesOf(servers)} first ${servers.length === 1 ? 'gets' : 'get'} all up to entry ${index}. This is round ${round}.`,
      say`A voter that lacks most of the log could hold up every commit.`,
    ],
  },
  'JC-1': {
    hasStarted: true,
    explanation: ({ index }) => [
      say`Old and new members must both agree to entry ${index}. Then the new ones decide alone.`,
    ],
  },
  'MC-3': {
    hasStarted: true,
    explanation: ({ index }) => [say`The leader's commitIndex has not reached configuration entry ${index}.`],
  },
  noLeader: {
    hasStarted: true,
    explanation: ({ index }) => [
      say`Entry ${index} changes the members, and is not committed. Nobody leads, so nobody can finish that.`,
    ],
  },
};

interface PendingChange {
  readonly leader: ServerId;
  readonly waitsFor: ChangeBlocker | CatchUpBlocker | null;
  readonly catchUp: { readonly servers: readonly ServerId[] } | null;
}

/** What a requested membership change waits for; '' if nothing blocks it. */
export const pendingChangeStatus = ({ leader, waitsFor, catchUp }: PendingChange): string =>
  waitsFor === null ? '' : CHANGE_WAITS[waitsFor].status(leader, catchUp?.servers ?? []);

const few = (agreed: number, of: number, outgoing: number): RichText =>
  say`Only ${agreed} of ${of} ${oldOrNewLabel(outgoing)} members ${agreed === 1 ? 'agrees' : 'agree'}`;

export const MEMBERSHIP_RULE_TEXT: RuleNarrations = {
  'MC-1': {
    acted: template(
      ['index'],
      (me, index) =>
        say`At most one voter comes or goes. So ${S(me)} changes the members in one step, with entry ${index}.`,
    ),
    broken: template(
      ['index'],
      (me, index) => say`${S(me)} changes several voters in one step, with entry ${index}. ${RULE_IS_OFF}`,
    ),
    decides: ['changesMembers'],
  },
  'MC-4': {
    refused: template(
      ['index', 'commitIndex'],
      (me, index, commitIndex) =>
        say`Entry ${index} has changed the members, but ${S(me)}'s commitIndex is only ${commitIndex}. So the next change waits.`,
    ),
    broken: template(
      ['index', 'commitIndex'],
      (me, index, commitIndex) =>
        say`Entry ${index} has changed the members, and commitIndex is only ${commitIndex}. ${S(me)} changes them again. ${RULE_IS_OFF}`,
    ),
    decides: ['changesMembers'],
  },
  'MC-5': {
    refused: template(['currentTerm', 'commitIndex'], (me, term, commitIndex) =>
      commitIndex === 0
        ? say`${S(me)} leads term ${T(term)} and its commitIndex is 0. So it does not change the members yet.`
        : say`${S(me)} leads term ${T(term)}, but the entry at its commitIndex ${commitIndex} is from an earlier term. So the change waits.`,
    ),
    broken: template(
      ['currentTerm'],
      (me, term) =>
        say`${S(me)} changes the configuration before its commitIndex reaches an entry from term ${T(term)}. ${RULE_IS_OFF}`,
    ),
    decides: ['changesMembers'],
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
    broken: template(
      ['server'],
      (_, server) => say`${S(server)} becomes a voter before it has caught up. ${RULE_IS_OFF}`,
    ),
    decides: ['changesMembers'],
  },
  'MC-8': {
    refused: template(
      ['server'],
      (me, server) => say`${S(server)} is no member. So ${S(me)} does not count its answer.`,
    ),
    reason: template(['sender'], (_, sender) => say`${S(sender)} is no member, so its answer counts for nothing.`),
    broken: template(
      ['index'],
      (me, index) =>
        say`${S(me)} steps down before its commitIndex reaches entry ${index}, which removes it. ${RULE_IS_OFF}`,
    ),
    decides: ['leavesOffice'],
  },
  'MC-9': {
    acted: template(
      ['index'],
      (me, index) => say`Entry ${index} is committed, and ${S(me)} is no voter any more. So it steps down.`,
    ),
    broken: template([], (me) => say`${S(me)} is no voter any more, but counts itself. ${RULE_IS_OFF}`),
    decides: ['countsVote', 'becomesLeader', 'commits', 'startsElection', 'countsPreVote', 'checksQuorum'],
  },
  'JC-1': {
    acted: template(
      ['index'],
      (_, index) => say`More than one voter changes. So entry ${index} lets old and new members decide together.`,
    ),
    broken: [
      ...template(
        ['agreed', 'of', 'outgoing'],
        (_, agreed, of, outgoing) =>
          say`${few(agreed, of, outgoing)}, but all are counted as one group. ${RULE_IS_OFF}`,
      ),
      ...template(
        ['enough'],
        () => say`Old and new members have a majority each, but are counted as one group. ${RULE_IS_OFF}`,
      ),
    ],
    decides: [
      'countsVote',
      'becomesLeader',
      'countsCopy',
      'commits',
      'startsElection',
      'countsPreVote',
      'checksQuorum',
      'resigns',
    ],
  },
  'JC-2': {
    acted: template(
      ['index'],
      (_, index) => say`Old and new members have agreed. So entry ${index} lets the new ones decide alone.`,
    ),
  },
  'JC-3': {
    broken: template(
      ['agreed', 'of', 'outgoing'],
      (_, agreed, of, outgoing) => say`${few(agreed, of, outgoing)}, but only the new ones are asked. ${RULE_IS_OFF}`,
    ),
    decides: ['countsVote', 'becomesLeader', 'commits', 'startsElection', 'countsPreVote', 'checksQuorum'],
  },
  'LN-1': { refused: template([], (me) => say`${S(me)} is no voter. So it starts no election.`) },
};
