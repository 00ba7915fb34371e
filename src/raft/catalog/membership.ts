/**
 * The rules for membership changes: single-server changes, joint consensus and learners.
 *
 * Each rule has a name, its sources, a statement, and optionally a note on how the simulator implements it.
 */
import { defineMembershipRule, type RuleEntry } from './define.ts';

export const MEMBERSHIP_RULES = {
  'MC-1': defineMembershipRule(
    'Single-server change',
    'diss. §4.1',
    'A change that adds or removes one voter needs only one configuration entry, because the old and new majorities always overlap. The leader must first wait until the previous change and an entry from its current term are committed.',
  ),
  'MC-2': defineMembershipRule(
    'Latest configuration',
    '§6, diss. §4.1',
    'A server uses the latest configuration in its log, whether or not that entry is committed.',
    'A server always reads its configuration from its log, so deleting a configuration entry restores the previous configuration.',
  ),
  'MC-3': defineMembershipRule(
    'Commit under the new configuration',
    'diss. §4.1',
    'A configuration entry is committed by a majority of the configuration that it introduces.',
    'A configuration takes effect as soon as it is appended, so the commit rule (CM-1) uses the new configuration to decide whether the configuration entry itself is committed.',
  ),
  'MC-4': defineMembershipRule(
    'One change at a time',
    'diss. §4.1',
    'A leader does not start a membership change until the previous configuration entry is committed.',
  ),
  'MC-5': defineMembershipRule(
    'Commit before reconfiguring',
    'Ongaro, raft-dev, 2015',
    'A leader appends a configuration entry only after it has committed an entry from its current term.',
  ),
  'MC-6': defineMembershipRule(
    'Membership change requests',
    'diss. §4.1',
    'Requests for membership changes go to the leader, which carries them out one after another.',
  ),
  'MC-7': defineMembershipRule(
    'New server catch-up',
    'diss. §4.2.1',
    'A new server must catch up before it becomes a voter. The leader replicates the log to the new server in rounds.',
  ),
  'MC-8': defineMembershipRule(
    'Server removal',
    'diss. §4.1, diss. §4.2.2',
    'The leader stops replicating to a removed server. If the leader removes itself, it steps down once the change is committed.',
  ),
  'MC-9': defineMembershipRule(
    'Removed leader',
    'diss. §4.2.2',
    'A leader that removes itself continues to lead until C_new is committed, but does not count itself toward a majority.',
  ),
  'MC-10': defineMembershipRule(
    'Removed server as candidate',
    'diss. §4.2.2',
    'A voter that is being removed may still start elections until it knows that its removal is committed.',
    'The same applies to a voter that is being demoted to learner. The candidate requests votes from the voters in its latest configuration and does not count its own vote.',
  ),
  'MC-11': defineMembershipRule(
    'RPCs from non-members',
    'diss. §4.1',
    'A server handles an RPC normally even if the sender is not in its configuration.',
    'No request handler checks whether the sender is a member.',
  ),
  'MC-12': defineMembershipRule(
    'Disruptive servers',
    'diss. §4.2.3, diss. §9.6',
    'A removed server no longer receives heartbeats, so it may time out and disrupt the cluster. Leader stickiness prevents the disruption.',
    'The server may never learn that it was removed. Leader stickiness keeps the removed server from deposing the leader, as long as the other servers still hear from that leader. So does the simulator’s PreVote, which also checks for a recent leader (dissertation §9.6). A PreVote that only compares logs does not (dissertation §4.2.3).',
  ),
  'MC-13': defineMembershipRule(
    'New server startup',
    'diss. §4.4',
    'A new server starts with no configuration and waits until a leader adds it to the cluster.',
    'A new server’s initial configuration is empty, so the server does not start elections.',
  ),
  'MC-14': defineMembershipRule(
    'Add before remove',
    'diss. §4.4, etcd FAQ',
    'To replace a running server, add the new server before you remove the old one. A server that has failed can be removed first, as etcd recommends.',
    'The operator chooses the order. The Replace action adds the new server first.',
  ),
  'JC-1': defineMembershipRule(
    'Joint consensus',
    '§6, diss. §4.3',
    'During joint consensus (C_old,new), elections and commits need separate majorities of both C_old and C_new.',
  ),
  'JC-2': defineMembershipRule(
    'Transition to the new configuration',
    '§6, diss. §4.3',
    'Once C_old,new is committed, the leader appends C_new, which needs only a majority of the new configuration.',
  ),
  'JC-3': defineMembershipRule(
    'Roles in joint consensus',
    '§6, diss. §4.3',
    'During joint consensus, the leader replicates entries to the servers of both configurations, and a voter from either one may be the leader.',
    'Under C_old,new, the servers of both configurations are members of the cluster.',
  ),
  'JC-4': defineMembershipRule(
    'Inherited joint consensus',
    '§6, diss. §4.3',
    'A new leader whose latest configuration is C_old,new completes the membership change.',
    'Like any leader, the new leader uses the latest configuration in its log and appends C_new once C_old,new is committed.',
  ),
  'JC-5': defineMembershipRule(
    'Step-down after joint consensus',
    '§6',
    'A leader that is not in C_new steps down once C_new is committed.',
    'The simulator lists this case under the rule “Removed leader” (MC-9).',
  ),
  'LN-1': defineMembershipRule(
    'Learners',
    'diss. §4.2.1, etcd',
    'A learner receives log entries, but it does not count toward any majority and does not start elections.',
  ),
  'LN-2': defineMembershipRule(
    'RequestVote at a learner',
    'diss. §4.1, etcd',
    'A learner handles RequestVote like any other server.',
    'The learner may already have been promoted to voter without knowing it.',
  ),
  'LN-3': defineMembershipRule(
    'Promotion and demotion',
    'etcd',
    'Promoting a learner or demoting a voter requires a configuration entry in the log.',
    'Every membership change is made through a configuration entry.',
  ),
  'LN-4': defineMembershipRule(
    'Apply before campaigning',
    'etcd, issue 7280',
    'If a configuration takes effect only when it is applied, a server must apply all committed configuration entries before it starts an election.',
    'A simulated server applies entries in the same step in which it advances commitIndex.',
  ),
} as const satisfies Record<string, RuleEntry>;
