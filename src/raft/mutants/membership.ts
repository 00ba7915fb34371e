/** Deliberately broken rules for membership changes. */
import { union } from '../core/configuration.ts';
import type { Mutant } from './define.ts';

export const MEMBERSHIP_MUTANTS = {
  switchesDirectly: {
    rule: 'MC-1',
    number: 'M19',
    short: 'majorities must overlap',
    label: 'Several members change in a single step',
    help: 'Change one voter at a time, or several by joint consensus. Otherwise disjoint majorities can each elect a leader.',
    change: { needsBoth: () => false },
  },
  countsUnion: {
    rule: 'JC-1',
    number: 'M20',
    short: 'two majorities',
    label: 'Old and new members are counted as one group',
    help: 'While the members change, the old and the new ones need a majority each. A majority of all together may lack one of these.',
    change: { groups: ({ voters, outgoing }) => [union(voters, outgoing)] },
  },
  newMembersDecide: {
    rule: 'JC-3',
    number: 'M21',
    short: 'the old ones decide too',
    label: 'The new members decide alone from the start',
    help: 'Until both have agreed to the change, the old members decide too: some of them have not heard of it.',
    change: { groups: ({ voters }) => [voters] },
  },
  changesAgainAtOnce: {
    rule: 'MC-4',
    number: 'M22',
    short: 'one change after the other',
    label: 'A change begins before the last one is committed',
    help: 'The next change waits until the last one is committed. Else majorities two steps apart may miss each other.',
    change: { mayChangeAfter: () => true },
  },
  changesBeforeCommit: {
    rule: 'MC-5',
    number: 'M23',
    short: 'first an entry of its own term',
    label: 'A new leader changes the members before it has committed anything',
    help: 'A leader first commits an entry of its own term. Else a change that an earlier leader began may still come back.',
    change: { mayChangeIn: () => true },
  },
  countsRemovedLeader: {
    rule: 'MC-9',
    number: 'M24',
    short: 'a removed leader does not count',
    label: 'A leader that has been removed counts its own copy',
    help: 'A leader that is no member any more leads until that is committed, but its own copy counts for nothing.',
    change: { counted: (group, self) => (group.includes(self) ? group : [...group, self]) },
  },
  resignsEarly: {
    rule: 'MC-8',
    number: 'M39',
    short: 'until it is committed',
    label: 'A removed leader steps down before its removal is committed',
    help: 'A removed leader leads on until that is committed. Else it may be elected again and again, and step down each time.',
    change: { leadsOnRemoved: () => false },
  },
  addsBehind: {
    rule: 'MC-7',
    number: 'M40',
    short: 'catch up first',
    label: 'A server becomes a voter before it has the log',
    help: 'A new server first catches up. Else it can hold up every commit until it has received the whole log.',
    change: { mustCatchUp: () => false },
  },
} as const satisfies Record<string, Mutant>;
