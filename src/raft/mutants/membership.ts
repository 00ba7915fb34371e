/**
 * Deliberately broken rules for membership changes.
 *
 * `number` is a stable reference number, `short` names the broken rule, and `change` replaces one function of `Rules`.
 */
import { union } from '../core/configuration.ts';
import type { Mutant } from './define.ts';

export const MEMBERSHIP_MUTANTS = {
  switchesDirectly: {
    rule: 'MC-1',
    number: 'M19',
    short: 'majority overlap requirement',
    label: 'Several voters are added or removed in a single step',
    help: 'Change one voter at a time, or use joint consensus. Otherwise, disjoint majorities of the old and new configurations can each elect a leader.',
    change: { needsBoth: () => false },
  },
  countsUnion: {
    rule: 'JC-1',
    number: 'M20',
    short: 'requirement for two separate majorities',
    label: 'Joint consensus counts C_old and C_new as one group',
    help: 'Joint consensus needs separate majorities of C_old and C_new. A majority of the combined set of servers might not include a majority of each configuration.',
    change: { groups: ({ voters, outgoing }) => [union(voters, outgoing)] },
  },
  newMembersDecide: {
    rule: 'JC-3',
    number: 'M21',
    short: 'requirement for a majority of C_old',
    label: 'Joint consensus needs only a majority of C_new',
    help: 'Decisions under C_old,new also need a majority of C_old, because some servers may still be using the old configuration.',
    change: { groups: ({ voters }) => [voters] },
  },
  changesAgainAtOnce: {
    rule: 'MC-4',
    number: 'M22',
    short: 'one-change-at-a-time rule',
    label: 'A membership change starts before the previous one is committed',
    help: 'A membership change waits until the previous one is committed, because configurations that are two changes apart can have disjoint majorities.',
    change: { mayChangeAfter: () => true },
  },
  changesBeforeCommit: {
    rule: 'MC-5',
    number: 'M23',
    short: 'restriction on membership changes by new leaders',
    label: 'A new leader changes the configuration before committing an entry from its term',
    help: 'A leader must commit an entry from its current term before it changes the configuration. Otherwise, an earlier leader’s uncommitted change can still take effect.',
    change: { mayChangeIn: () => true },
  },
  countsRemovedLeader: {
    rule: 'MC-9',
    number: 'M24',
    short: 'exclusion of a removed leader from majorities',
    label: 'A removed leader counts itself toward a majority',
    help: 'A leader that removes itself continues to lead until C_new is committed, but its own replica does not count toward a majority.',
    change: { counted: (group, self) => (group.includes(self) ? group : [...group, self]) },
  },
  resignsEarly: {
    rule: 'MC-8',
    number: 'M39',
    short: 'step-down delay for a removed leader',
    label: 'A removed leader steps down before its removal is committed',
    help: 'A removed leader continues to lead until its removal is committed. Otherwise, it can be reelected and step down again indefinitely.',
    change: { leadsOnRemoved: () => false },
  },
  addsBehind: {
    rule: 'MC-7',
    number: 'M40',
    short: 'catch-up phase for new servers',
    label: 'A new server becomes a voter before it has caught up',
    help: 'A new server catches up before it becomes a voter. Otherwise, the cluster may be unable to commit entries until the new server has received the whole log.',
    change: { mustCatchUp: () => false },
  },
} as const satisfies Record<string, Mutant>;
