import { defineCommand } from './define.ts';
import {
  requestMembershipChanges,
  LEADER_PARAM,
  noLeader,
  plannedConfiguration,
  withMemberStatus,
} from '../command-handlers/membership.ts';
import { rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const demote = defineCommand({
  id: 'demote',
  label: 'Make it a learner',
  subject: 'server',
  key: '',
  params: [{ name: 'server', type: 'server', label: 'Server' }, LEADER_PARAM],
  help: 'The server is sent all entries, but its vote and its copies count no more.',
  sentence: ({ server }) => `You make S${server} a learner.`,
  name: ({ server }) => `S${server} becomes a learner`,
  then: 'It is sent all entries, and counts for nothing.',
  verb: 'Demote',
  suits: ({ server }) => server !== undefined && server.standing === undefined,
  possible: (world, { server, leader }) => {
    const problem = unknownServer(world, server) ?? noLeader(world, leader);
    if (problem !== null) return problem;
    const { voters, learners } = plannedConfiguration(world, leader);
    if (learners.includes(server)) return rejectCommand('learnsAlready', { server });
    return voters.length === 1 && voters[0] === server ? rejectCommand('lastMember', { server }) : null;
  },
  apply: (world, { server, leader }) => {
    requestMembershipChanges(world, leader, withMemberStatus(plannedConfiguration(world, leader), server, 'learner'));
  },
});
