/** What is said of changes of the members, and of whom a count is about while old and new members both decide. */
import type { Configuration, Index, ServerId } from '../../raft/core/types.ts';
import { configurationText } from '../../sim/analysis/configuration.ts';
import { serversText } from '../../sim/util/english.ts';
import { type HeadlineAndReason, pair } from '../core/sentence.ts';
import { listOf, type RichText, S, say } from '../core/parts.ts';

export type Group = 'old' | 'new' | undefined;

const namesOf = (ids: readonly ServerId[]): RichText => listOf(ids.map(S), 'and');
const heardFrom = (heard: number, group: Group): string =>
  group === undefined ? `${heard} ${heard === 1 ? 'server' : 'servers'}` : `${heard} of the ${group} members`;

export const membersWords = {
  /** Behind votes: " from the old members". */
  fromGroup: (group: Group): string => (group === undefined ? '' : ` from the ${group} members`),
  atGroup: (group: Group): string => (group === undefined ? '' : ` at the ${group} members,`),
  amongGroup: (group: Group): string => (group === undefined ? '' : ` ${group} members`),
  /** CQ-1: who has answered; `without`: the leader is no voter any more, so it does not count itself (MC-9). */
  hasHeard: (heard: number, group: Group, without: boolean): RichText =>
    say`It has heard from ${heardFrom(heard, group)} lately, ${without ? 'itself not counted' : 'itself included'}`,
  bothVoted: say`Majorities of the old and of the new members voted for it.`,
  bothHold: (last: Index): RichText =>
    say`Majorities of the old and of the new members hold entry ${last}, which is of its term.`,

  waitsToChange: (me: ServerId, rule: 'MC-4' | 'MC-5' | 'LT-1', index: Index): HeadlineAndReason =>
    pair(
      say`${S(me)} does not change the members yet`,
      rule === 'MC-4'
        ? say`Its commitIndex has not reached configuration entry ${index}.`
        : rule === 'MC-5'
          ? say`Its commitIndex has not reached an entry from its own term.`
          : say`It is handing over to another leader.`,
    ),
  beginsRound: (me: ServerId, servers: readonly ServerId[], round: number, upTo: Index): HeadlineAndReason =>
    pair(
      say`${S(me)} brings ${namesOf(servers)} up to date, round ${round}`,
      say`Before ${servers.length === 1 ? 'it becomes a voter, it gets' : 'they become voters, they get'} ${upTo === 0 ? 'the whole log' : `all up to entry ${upTo}`}.`,
    ),
  endsRounds: (servers: readonly ServerId[], round: number, upTo: Index): HeadlineAndReason =>
    pair(
      say`${namesOf(servers)} ${servers.length === 1 ? 'has' : 'have'} caught up`,
      say`Round ${round} brought all up to entry ${upTo}, and was short enough.`,
    ),
  givesUpChange: (me: ServerId, servers: readonly ServerId[], round: number, silent: boolean): HeadlineAndReason =>
    pair(
      say`${S(me)} gives up changing the members`,
      silent
        ? say`${namesOf(servers)} ${servers.length === 1 ? 'makes' : 'make'} no progress in round ${round}.`
        : say`After ${round} rounds ${namesOf(servers)} ${servers.length === 1 ? 'is' : 'are'} still too slow.`,
    ),
  changesMembers: (
    me: ServerId,
    index: Index,
    configuration: Configuration,
    step: 'single' | 'both' | 'new',
  ): HeadlineAndReason => {
    const { voters, outgoing } = configuration;
    if (step === 'both')
      return pair(
        say`${S(me)} begins the change from ${serversText(outgoing)} to ${serversText(voters)}`,
        say`Entry ${index} says so. At first old and new members must both agree.`,
      );
    if (step === 'new')
      return pair(
        say`${S(me)} lets the new members decide alone`,
        say`Old and new ones have agreed. Entry ${index} names ${configurationText(configuration)}.`,
      );
    return pair(
      say`${S(me)} changes the members to ${configurationText(configuration)}`,
      say`Entry ${index} says so. At most one voter comes or goes.`,
    );
  },
  learnsMembers: (me: ServerId, index: Index, configuration: Configuration): HeadlineAndReason => {
    const gone = say`The entry that said otherwise is gone.`;
    if (configuration.voters.length === 0) return pair(say`${S(me)} knows of no members any more`, gone);
    const members = configurationText(configuration);
    return index === 0
      ? pair(say`${S(me)} goes back to the members ${members}`, gone)
      : pair(say`${S(me)} learns of the members ${members}`, say`Entry ${index} of its log names them.`);
  },
  leavesOffice: (me: ServerId, index: Index): HeadlineAndReason =>
    pair(say`${S(me)} steps down`, say`It is no voter any more, and entry ${index}, which says so, is committed.`),
  doesNotStand: (me: ServerId, because: 'learner' | 'removed' | 'newcomer'): HeadlineAndReason =>
    pair(
      say`${S(me)} starts no election`,
      {
        learner: say`It is a learner, and learners do not lead.`,
        removed: say`It is no member any more.`,
        newcomer: say`It does not know of any members yet.`,
      }[because],
    ),
  appliesMembers: (me: ServerId, index: Index, configuration: Configuration): HeadlineAndReason =>
    pair(
      say`${S(me)} applies entry ${index}`,
      say`It names the members ${configurationText(configuration)}, and changes no data.`,
    ),
  /** LN-1, MC-8. */
  doesNotCount: (server: ServerId, as: 'learner' | 'none'): RichText =>
    say`${S(server)} is ${as === 'learner' ? 'a learner' : 'no member'}, so its copy does not count.`,
  answersInVain: (server: ServerId): RichText => say`${S(server)} is no member, so its answer counts for nothing.`,
};
