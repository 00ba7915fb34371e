import { defineCommand } from './define.ts';
import {
  requestMembershipChanges,
  LEADER_PARAM,
  noLeader,
  plannedConfiguration,
  withMemberStatus,
} from '../command-handlers/membership.ts';
import { rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const promote = defineCommand({
  id: 'promote',
  label: 'Make it a voter',
  subject: 'server',
  key: '',
  params: [{ name: 'server', type: 'server', label: 'Server' }, LEADER_PARAM],
  help: 'A learner, or a server that is no member, catches up and then counts like the others.',
  sentence: ({ server }) => `You make S${server} a voter.`,
  name: ({ server }) => `S${server} becomes a voter`,
  then: 'It first catches up with the log.',
  verb: 'Promote',
  suits: ({ server }) => server?.standing === 'learner' || server?.standing === 'none',
  possible: (world, { server, leader }) =>
    unknownServer(world, server) ??
    noLeader(world, leader) ??
    (plannedConfiguration(world, leader).voters.includes(server) ? rejectCommand('votesAlready', { server }) : null),
  apply: (world, { server, leader }) => {
    requestMembershipChanges(world, leader, withMemberStatus(plannedConfiguration(world, leader), server, 'voter'));
  },
});
