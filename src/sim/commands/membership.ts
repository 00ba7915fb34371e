/** Commands that request a membership change from the leader. */
import type { ServerId } from '../../raft/core/types.ts';
import { serversText } from '../util/english.ts';
import { defineCommand } from './define.ts';
import { SERVER_PARAM } from './params.ts';

const LEADER_PARAM = { name: 'leader', type: 'target', label: 'Leader', zero: 'whoever leads' } as const;

export const MEMBERSHIP_COMMANDS = [
  defineCommand({
    id: 'promote',
    label: 'Make it a voter',
    subject: 'server',
    key: '',
    params: [SERVER_PARAM, LEADER_PARAM],
    help: 'A learner, or a server that is no member, catches up and then counts like the others.',
    sentence: ({ server }) => `You make S${server} a voter.`,
    summary: ({ server }) => `S${server} becomes a voter`,
    consequence: 'It first catches up with the log.',
    verb: 'Promote',
    isOffered: ({ server }) => server?.standing === 'learner' || server?.standing === 'none',
  }),
  defineCommand({
    id: 'demote',
    label: 'Make it a learner',
    subject: 'server',
    key: '',
    params: [SERVER_PARAM, LEADER_PARAM],
    help: 'The server is sent all entries, but its vote and its copies count no more.',
    sentence: ({ server }) => `You make S${server} a learner.`,
    summary: ({ server }) => `S${server} becomes a learner`,
    consequence: 'It is sent all entries, and counts for nothing.',
    verb: 'Demote',
    isOffered: ({ server }) => server !== undefined && server.standing === undefined,
  }),
  defineCommand({
    id: 'replaceServer',
    label: 'Replace with a new server',
    subject: 'server',
    key: '',
    params: [SERVER_PARAM, LEADER_PARAM],
    help: 'For a server that is dead or has lost its disk: a new one is added under a new name, then the old one is removed.',
    sentence: ({ server }) => `You replace S${server} with a new server.`,
    summary: ({ server }) => `S${server} replaced`,
    consequence: 'First the new one becomes a member, then the old one leaves (MC-14).',
    verb: 'Replace',
    isOffered: ({ server }) => server !== undefined && (server.standing === undefined || server.standing === 'learner'),
  }),
  defineCommand({
    id: 'removeServer',
    label: 'Remove from the cluster',
    subject: 'server',
    key: '',
    params: [SERVER_PARAM, LEADER_PARAM],
    help: 'The leader takes the server out of the members. It goes on running, and nobody tells it.',
    sentence: ({ server }) => `You remove S${server} from the members.`,
    summary: ({ server }) => `S${server} removed`,
    consequence: 'The others go on without it once the leader has made that change.',
    verb: 'Remove',
    isOffered: ({ server }) => server !== undefined && server.standing !== 'none',
  }),
  defineCommand({
    id: 'addServer',
    label: 'Add a server',
    subject: 'members',
    key: '',
    params: [
      { name: 'as', type: 'choice', label: 'As', choices: ['voter', 'learner'], default: 'voter' },
      LEADER_PARAM,
    ],
    help: 'A new server starts with an empty log. A voter becomes a member when it has the log, a learner at once.',
    sentence: ({ as }) => `You add a server${as === 'learner' ? ' as a learner' : ''}.`,
    summary: ({ as }) => (as === 'learner' ? 'Learner added' : 'Server added'),
    consequence: 'It starts with an empty log.',
  }),
  defineCommand({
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
      `You make ${formatServers(voters)} the members${learners.length === 0 ? '' : `, with ${formatServers(learners)} as learners`}.`,
    summary: () => 'Members changed',
    shortSummary: ({ voters }) => `Members ${formatServers(voters)}`,
    consequence: 'New voters first catch up with the log.',
    problem: ({ voters, learners }) => {
      const both = voters.find((server) => learners.includes(server));
      return both === undefined ? null : `S${both} cannot be a voter and a learner.`;
    },
  }),
] as const;

const formatServers = (ids: readonly ServerId[]): string => serversText(ids.toSorted((a, b) => a - b));
