import { countDifferences } from '../../raft/core/configuration.ts';
import type { ServerId } from '../../raft/core/types.ts';
import { addServerNode } from '../engine/new-server.ts';
import { serversText } from '../analysis/configuration.ts';
import type { World } from '../state/world.ts';
import { defineCommand, MAX_SERVER_ID } from './define.ts';
import {
  requestMembershipChanges,
  LEADER_PARAM,
  askedLeader,
  noLeader,
  plannedConfiguration,
} from '../command-handlers/membership.ts';
import { rejectCommand } from '../command-handlers/preconditions.ts';

export const changeMembers = defineCommand({
  id: 'changeMembers',
  label: 'Change the members',
  subject: 'members',
  key: 'Shift+I',
  params: [
    { name: 'voters', type: 'servers', label: 'Voters' },
    { name: 'learners', type: 'servers', label: 'Learners', mayBeEmpty: true },
    LEADER_PARAM,
  ],
  help: 'The leader makes these servers the members. If more than one voter changes, old and new ones must both agree on the way.',
  sentence: ({ voters, learners }) =>
    `You make ${serversText(inOrder(voters))} the members${learners.length === 0 ? '' : `, with ${serversText(inOrder(learners))} as learners`}.`,
  name: () => 'Members changed',
  short: ({ voters }) => `Members ${serversText(inOrder(voters))}`,
  then: 'New voters first catch up with the log.',
  problem: ({ voters, learners }) => {
    const both = voters.find((server) => learners.includes(server));
    return both === undefined ? null : `S${both} cannot be a voter and a learner.`;
  },
  possible: (world, { voters, learners, leader }) => {
    const problem = noLeader(world, leader);
    if (problem !== null) return problem;
    const stranger = strangersIn(world, voters, learners).find((id, i) => id !== world.nodes.length + 1 + i);
    if (stranger !== undefined) return rejectCommand('notTheNext', { server: stranger, next: world.nodes.length + 1 });
    const planned = plannedConfiguration(world, leader);
    const same = countDifferences(planned.voters, voters) + countDifferences(planned.learners, learners) === 0;
    return same ? rejectCommand('membersAreSo') : null;
  },
  apply: (world, { voters, learners, leader }) => {
    const beside = askedLeader(world, leader);
    strangersIn(world, voters, learners).forEach(() => addServerNode(world, beside));
    requestMembershipChanges(world, leader, { voters, learners });
  },
});

/** Servers that do not exist yet. They are started, if they are the next ones. */
const strangersIn = (world: World, voters: readonly ServerId[], learners: readonly ServerId[]): readonly ServerId[] =>
  inOrder([...voters, ...learners]).filter((id) => id > world.nodes.length && id <= MAX_SERVER_ID);

const inOrder = (ids: readonly ServerId[]): readonly ServerId[] => ids.toSorted((a, b) => a - b);
