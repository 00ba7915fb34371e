/** Changing the members: one at a time, by joint consensus, by way of learners. */
import { defineMembershipRule, type RuleEntry } from './define.ts';

export const MEMBERSHIP_RULES = {
  'MC-1': defineMembershipRule(
    'diss. §4.1',
    'One voter more or less is a single step: any two majorities before and after it meet.',
  ),
  'MC-2': defineMembershipRule(
    '§6, diss. §4.1',
    'A server goes by the latest configuration in its log, committed or not.',
    'The members are read from the log each time, so an entry that goes takes its change with it.',
  ),
  'MC-3': defineMembershipRule(
    'diss. §4.1',
    'The new members commit the entry that makes them members.',
    'It is in force as soon as it is in the log, for its own commit too (CM-1).',
  ),
  'MC-4': defineMembershipRule('diss. §4.1', 'The next change waits until the last one is committed.'),
  'MC-5': defineMembershipRule(
    'Ongaro, raft-dev, 2015',
    'A leader changes the members only after it has committed an entry of its own term.',
  ),
  'MC-6': defineMembershipRule(
    'diss. §4.1',
    'The leader is asked who the members are to be, and makes one change after the other.',
  ),
  'MC-7': defineMembershipRule('diss. §4.2.1', 'A future voter first catches up with the log, in rounds.'),
  'MC-8': defineMembershipRule(
    'diss. §4.1',
    'Who is removed is sent nothing more; a leader steps down, once that is committed.',
  ),
  'MC-9': defineMembershipRule(
    'diss. §4.2.2',
    'A removed leader leads until that is committed, without counting itself.',
  ),
  'MC-10': defineMembershipRule(
    'diss. §4.2.2',
    'A voter that is removed may stand for election until it knows that this is committed.',
    'So may one that becomes a learner. It asks the members, and its own vote does not count among theirs (EL-3).',
  ),
  'MC-11': defineMembershipRule(
    '§6, diss. §4.1',
    'Servers handle each request as ever, whether or not its sender is a member.',
    'No handler asks who the sender is.',
  ),
  'MC-12': defineMembershipRule(
    'diss. §4.2.3',
    'A removed server hears no leader, and may disturb the others unless they are loyal (CQ-3).',
    'It has not been told. Loyal voters, or PreVote, keep it from deposing a leader that the others hear.',
  ),
  'MC-13': defineMembershipRule(
    'diss. §4.4',
    'A new server starts without members, and waits until it is added.',
    'Its log begins with a configuration that names nobody, so it stands for no election before that (LN-1).',
  ),
  'MC-14': defineMembershipRule(
    'diss. §4.4',
    'To replace a running server, add the new one first. A dead one can be removed first.',
    'The operator chooses the order. `replaceServer` adds first.',
  ),
  'JC-1': defineMembershipRule(
    '§6, diss. §4.3',
    'For larger changes, old and new members must both agree, each by a majority.',
  ),
  'JC-2': defineMembershipRule(
    '§6, diss. §4.3',
    'Once the joint configuration is committed, the leader appends the new configuration.',
  ),
  'JC-3': defineMembershipRule(
    '§6, diss. §4.3',
    'Meanwhile old and new members are sent all entries, and any of them may lead.',
    'Both count as members while the members change.',
  ),
  'JC-4': defineMembershipRule(
    '§6, diss. §4.3',
    'A leader that finds such a change half done finishes it.',
    'It goes by its log like every leader, and JC-2 does the rest.',
  ),
  'JC-5': defineMembershipRule(
    '§6',
    'A leader that is not in the new configuration steps down once that is committed.',
    'Reported as MC-9.',
  ),
  'LN-1': defineMembershipRule(
    'diss. §4.2.1',
    'A learner is sent all entries, counts for nothing, and does not stand for election.',
  ),
  'LN-2': defineMembershipRule(
    'diss. §4.2.1',
    'A learner that is asked for its vote answers like every other server.',
    'It may be a voter already and not know (MC-11).',
  ),
  'LN-3': defineMembershipRule(
    'diss. §4.2.1',
    'A learner becomes a voter, or a voter a learner, by an entry in the log.',
    'Any change of the members is such an entry.',
  ),
  'LN-4': defineMembershipRule(
    'etcd, issue 7280',
    'With members at apply, committed changes are applied before one stands for election.',
    'What is committed is applied in the same step here.',
  ),
} as const satisfies Record<string, RuleEntry>;
