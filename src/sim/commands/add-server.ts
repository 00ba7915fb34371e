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

export const addServer = defineCommand({
  id: 'addServer',
  label: 'Add a server',
  subject: 'members',
  key: '',
  params: [{ name: 'as', type: 'choice', label: 'As', choices: ['voter', 'learner'], default: 'voter' }, LEADER_PARAM],
  help: 'A new server starts with an empty log. A voter becomes a member when it has the log, a learner at once.',
  sentence: ({ as }) => `You add a server${as === 'learner' ? ' as a learner' : ''}.`,
  name: ({ as }) => (as === 'learner' ? 'Learner added' : 'Server added'),
  then: 'It starts with an empty log.',
  possible: (world, { leader }) => clusterFull(world) ?? noLeader(world, leader),
  apply: (world, { as, leader }) => {
    const planned = plannedConfiguration(world, leader);
    const added = addServerNode(world, askedLeader(world, leader));
    requestMembershipChanges(world, leader, withMemberStatus(planned, added, as === 'learner' ? 'learner' : 'voter'));
  },
});
