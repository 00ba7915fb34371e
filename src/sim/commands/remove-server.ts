import { defineCommand } from './define.ts';
import {
  requestMembershipChanges,
  LEADER_PARAM,
  noLeader,
  plannedConfiguration,
  withMemberStatus,
} from '../command-handlers/membership.ts';
import { rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const removeServer = defineCommand({
  id: 'removeServer',
  label: 'Remove from the cluster',
  subject: 'server',
  key: '',
  params: [{ name: 'server', type: 'server', label: 'Server' }, LEADER_PARAM],
  help: 'The leader takes the server out of the members. It goes on running, and nobody tells it.',
  sentence: ({ server }) => `You remove S${server} from the members.`,
  name: ({ server }) => `S${server} removed`,
  then: 'The others go on without it once the leader has made that change.',
  verb: 'Remove',
  suits: ({ server }) => server !== undefined && server.standing !== 'none',
  possible: (world, { server, leader }) => {
    const problem = unknownServer(world, server) ?? noLeader(world, leader);
    if (problem !== null) return problem;
    const { voters, learners } = plannedConfiguration(world, leader);
    if (!voters.includes(server) && !learners.includes(server)) return rejectCommand('noMember', { server });
    return voters.length === 1 && voters[0] === server ? rejectCommand('lastMember', { server }) : null;
  },
  apply: (world, { server, leader }) => {
    requestMembershipChanges(world, leader, withMemberStatus(plannedConfiguration(world, leader), server, 'none'));
  },
});
