import { addServerNode } from '../engine/new-server.ts';
import { defineCommand } from './define.ts';
import {
  requestMembershipChanges,
  LEADER_PARAM,
  askedLeader,
  clusterFull,
  noLeader,
  plannedConfiguration,
  withMemberStatus,
} from '../command-handlers/membership.ts';
import { rejectCommand, unknownServer } from '../command-handlers/preconditions.ts';

export const replaceServer = defineCommand({
  id: 'replaceServer',
  label: 'Replace with a new server',
  subject: 'server',
  key: '',
  params: [{ name: 'server', type: 'server', label: 'Server' }, LEADER_PARAM],
  help: 'For a server that is dead or has lost its disk: a new one is added under a new name, then the old one is removed.',
  sentence: ({ server }) => `You replace S${server} with a new server.`,
  name: ({ server }) => `S${server} replaced`,
  then: 'First the new one becomes a member, then the old one leaves (MC-14).',
  verb: 'Replace',
  suits: ({ server }) => server !== undefined && (server.standing === undefined || server.standing === 'learner'),
  possible: (world, { server, leader }) => {
    const problem = unknownServer(world, server) ?? clusterFull(world) ?? noLeader(world, leader);
    if (problem !== null) return problem;
    const { voters, learners } = plannedConfiguration(world, leader);
    return voters.includes(server) || learners.includes(server) ? null : rejectCommand('noMember', { server });
  },
  apply: (world, { server, leader }) => {
    const planned = plannedConfiguration(world, leader);
    const as = planned.voters.includes(server) ? 'voter' : 'learner';
    const more = withMemberStatus(planned, addServerNode(world, askedLeader(world, leader)), as);
    requestMembershipChanges(world, leader, more, withMemberStatus(more, server, 'none'));
  },
});
