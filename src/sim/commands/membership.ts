/** Commands that request a membership change from the leader. */
import { serverNames, serverSet, serversText } from '../util/english.ts';
import { defineCommand } from './define.ts';
import { SERVER_PARAM } from './params.ts';

const LEADER_PARAM = { name: 'leader', type: 'target', label: 'Leader', meaningOfZero: 'the current leader' } as const;

export const MEMBERSHIP_COMMANDS = [
  defineCommand({
    id: 'promote',
    label: 'Promote to voter',
    subject: 'server',
    shortcut: '',
    params: [SERVER_PARAM, LEADER_PARAM],
    help: 'A learner or non-member catches up with the leader’s log and then becomes a voter.',
    sentence: ({ server }) => `You promote S${server} to voter.`,
    summary: ({ server }) => `S${server} becomes a voter`,
    consequence: 'The server must catch up with the leader’s log before it becomes a voter.',
    shortLabel: 'Promote',
    // `nonVoterStatus` is undefined for a voter, and 'none' for a server that is not a member.
    isOffered: ({ server }) => server?.nonVoterStatus === 'learner' || server?.nonVoterStatus === 'none',
  }),
  defineCommand({
    id: 'demote',
    label: 'Demote to learner',
    subject: 'server',
    shortcut: '',
    params: [SERVER_PARAM, LEADER_PARAM],
    help: 'The server still receives every entry, but it no longer counts toward a majority for elections or commitment.',
    sentence: ({ server }) => `You demote S${server} to learner.`,
    summary: ({ server }) => `S${server} becomes a learner`,
    consequence: 'A learner receives every entry but doesn’t count toward a majority.',
    shortLabel: 'Demote',
    isOffered: ({ server }) => server !== undefined && server.nonVoterStatus === undefined,
  }),
  defineCommand({
    id: 'replaceServer',
    label: 'Replace with a new server',
    subject: 'server',
    shortcut: '',
    params: [SERVER_PARAM, LEADER_PARAM],
    help: 'Replaces a server that has failed permanently or lost its disk. The leader adds a server with a new ID, then removes the old server.',
    sentence: ({ server }) => `You replace S${server} with a new server.`,
    summary: ({ server }) => `S${server} replaced`,
    consequence: 'The leader adds the new server before it removes the old one (dissertation §4.4).',
    shortLabel: 'Replace',
    isOffered: ({ server }) =>
      server !== undefined && (server.nonVoterStatus === undefined || server.nonVoterStatus === 'learner'),
  }),
  defineCommand({
    id: 'removeServer',
    label: 'Remove from the cluster',
    subject: 'server',
    shortcut: '',
    params: [SERVER_PARAM, LEADER_PARAM],
    help: 'The leader removes the server from the configuration. The removed server keeps running and is not notified.',
    sentence: ({ server }) => `You remove S${server} from the cluster.`,
    summary: ({ server }) => `S${server} removed`,
    consequence: 'The server leaves the cluster when the leader completes the membership change.',
    shortLabel: 'Remove',
    isOffered: ({ server }) => server !== undefined && server.nonVoterStatus !== 'none',
  }),
  defineCommand({
    id: 'addServer',
    label: 'Add a server',
    subject: 'membership',
    shortcut: '',
    params: [
      { name: 'as', type: 'choice', label: 'Member type', choices: ['voter', 'learner'], default: 'voter' },
      LEADER_PARAM,
    ],
    help: 'Starts a new server with an empty log. To join as a voter, the server must first catch up with the leader’s log. It can join as a learner without catching up.',
    sentence: ({ as: memberType }) => `You add a server${memberType === 'learner' ? ' as a learner' : ''}.`,
    summary: ({ as: memberType }) => (memberType === 'learner' ? 'Learner added' : 'Server added'),
    consequence: 'The new server starts with an empty log.',
  }),
  defineCommand({
    id: 'changeMembers',
    label: 'Change membership',
    subject: 'membership',
    shortcut: 'Shift+I',
    params: [
      { name: 'voters', type: 'servers', label: 'Voters' },
      { name: 'learners', type: 'servers', label: 'Learners', mayBeEmpty: true },
      LEADER_PARAM,
    ],
    help: 'The leader changes the configuration to the servers that you choose. If more than one voter is added or removed, the leader uses joint consensus.',
    sentence: ({ voters, learners }) =>
      `You change the configuration to ${serverSet(voters)}${learners.length === 0 ? '' : `, with ${serverNames(learners)} as ${learners.length === 1 ? 'a learner' : 'learners'}`}.`,
    summary: () => 'Membership changed',
    shortSummary: ({ voters }) => `Change to ${serversText(voters.toSorted((a, b) => a - b))}`,
    consequence: 'Any new voters must first catch up with the leader’s log.',
    validateArgs: ({ voters, learners }) => {
      const voterAndLearner = voters.find((server) => learners.includes(server));
      return voterAndLearner === undefined ? null : `S${voterAndLearner} cannot be both a voter and a learner.`;
    },
  }),
] as const;
