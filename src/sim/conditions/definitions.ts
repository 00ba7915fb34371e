/** The name, parameters and text of every condition. The code that evaluates them is in `predicates/`. */
import type { SessionEvent } from '../../raft/clients/sessions.ts';
import type { ServerId, WaitingRead } from '../../raft/core/types.ts';
import { checkName, CHECKS } from '../checks/index.ts';
import { type CommandParam, FIRST_CLIENT } from '../commands/params.ts';
import type { MessageKind } from '../state/types.ts';
import { type ConditionDefinition, defineCondition } from './define.ts';

const SERVER = {
  name: 'server',
  type: 'target',
  label: 'Server',
  zero: 'any server',
} as const satisfies CommandParam;

const INDEX = {
  name: 'index',
  type: 'integer',
  label: 'Index',
  min: 1,
  max: 1_000_000,
} as const satisfies CommandParam;

/** "S3", or `any` for server 0. */
export const serverOrAny = (server: ServerId, any: string): string => (server === 0 ? any : `S${server}`);

/**
 * The messages that can arrive at a server. `mismatch` means any rejected AppendEntries, because existing scenario
 * files use it that way.
 */
const MESSAGE_KINDS = {
  voteRequest: 'a request for a vote',
  voteGranted: 'a vote',
  voteRefused: 'a refused vote',
  heartbeat: 'a heartbeat',
  append: 'an append',
  stored: 'an acknowledgement',
  mismatch: 'a refused append',
  snapshot: 'a part of a snapshot',
  snapshotPart: 'the answer to a part of a snapshot',
  preVoteRequest: 'a request for a pre-vote',
  preVoteGranted: 'a pre-vote',
  preVoteRefused: 'a refused pre-vote',
  timeoutNow: 'the word to start an election',
  readIndexRequest: 'a request for a readIndex',
  readIndexGranted: 'a readIndex',
  readIndexRefused: 'the refusal of a readIndex',
  clientRequest: 'a client’s request',
} as const satisfies Partial<Record<MessageKind, string>>;

const REQUEST_OUTCOMES = {
  any: 'a client’s request is over',
  done: 'a client is told that its command was applied',
  unknown: 'a client cannot know what became of its command',
  gaveUp: 'a client gives up',
} as const;

const CLIENT_OUTCOMES = {
  done: 'hears its answer',
  unknown: 'is left without an answer',
  any: 'stops waiting',
} as const;

const WAIT_REASONS = {
  any: '',
  commit: ' for the first commit of its term',
  round: ' for a majority',
  leader: ' for the leader’s readIndex',
  apply: ' for entries to be applied',
} as const satisfies Record<'any' | WaitingRead['waitsFor'], string>;

const SESSION_EVENTS = {
  opens: 'opens a session',
  repeat: 'recognises a repeated command',
  expires: 'lets a session expire',
  refuses: 'refuses a command of an expired session',
} as const satisfies Partial<Record<SessionEvent, string>>;

const keysOf = <Table extends object>(table: Table) => Object.keys(table) as (keyof Table)[];

/** In menu order. */
export const CONDITIONS = [
  defineCondition({
    id: 'leaderElected',
    params: [SERVER],
    label: 'a leader is elected',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} is elected leader`,
  }),
  defineCondition({
    id: 'startsElection',
    params: [SERVER],
    label: 'a server starts an election',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} starts an election`,
  }),
  defineCondition({
    id: 'asksFirst',
    params: [SERVER],
    label: 'a server asks before an election',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} asks who would vote for it`,
  }),
  defineCondition({
    id: 'voteRefused',
    params: [SERVER],
    label: 'a vote is refused',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} refuses its vote`,
  }),
  defineCondition({
    id: 'voteSplits',
    params: [],
    label: 'a split vote occurs',
    sentence: () => 'a split vote occurs',
  }),
  defineCondition({
    id: 'candidateTimesOut',
    params: [],
    label: 'a candidate times out',
    sentence: () => 'a candidate times out',
  }),
  defineCondition({
    id: 'twoLeaders',
    params: [],
    label: 'two leaders exist',
    sentence: () => 'two servers are leaders at the same time',
  }),
  defineCondition({
    id: 'leaderResigns',
    params: [SERVER],
    label: 'a leader steps down for want of answers',
    sentence: ({ server }) => `${serverOrAny(server, 'a leader')} steps down, because too few have answered`,
  }),
  defineCondition({
    id: 'successorStarts',
    params: [SERVER],
    label: 'a successor starts its election',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} starts an election that its leader asked for`,
  }),
  defineCondition({
    id: 'termReaches',
    params: [{ name: 'term', type: 'integer', label: 'Term', min: 1, max: 1_000_000 }],
    label: 'a term begins',
    sentence: ({ term }) => `a server reaches term ${term}`,
  }),
  defineCondition({
    id: 'commits',
    params: [SERVER, INDEX],
    label: 'a commitIndex reaches an index',
    sentence: ({ server, index }) => `commitIndex of ${serverOrAny(server, 'a server')} reaches ${index}`,
  }),
  defineCondition({
    id: 'applies',
    params: [SERVER, INDEX],
    label: 'a server applies an index',
    sentence: ({ server, index }) => `${serverOrAny(server, 'a server')} applies index ${index}`,
  }),
  defineCondition({
    id: 'logsAgree',
    params: [],
    label: 'all logs agree',
    sentence: () => 'all running servers have applied their whole logs, which end in the same entry',
  }),
  defineCondition({
    id: 'entryRemoved',
    params: [SERVER],
    label: 'an entry is removed from a log',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} removes an entry from its log`,
  }),
  defineCondition({
    id: 'snapshotInstalled',
    params: [SERVER],
    label: 'a snapshot is installed',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} installs a snapshot`,
  }),
  defineCondition({
    id: 'waitsForOwnTerm',
    params: [],
    label: 'a majority holds an entry from an earlier term',
    sentence: () => 'a majority holds an entry from an earlier term, and commitIndex must wait',
  }),
  defineCondition({
    id: 'membersChange',
    params: [],
    label: 'a change of the members is committed',
    sentence: () => 'a change of the members is committed',
  }),
  defineCondition({
    id: 'becomesVoter',
    params: [SERVER],
    label: 'a server becomes a voter',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} becomes a voter`,
  }),
  defineCondition({
    id: 'messageArrives',
    params: [
      { name: 'kind', type: 'choice', label: 'Message', choices: keysOf(MESSAGE_KINDS), default: 'voteRequest' },
      SERVER,
    ],
    label: 'a message arrives',
    sentence: ({ kind, server }) => `${MESSAGE_KINDS[kind]} arrives at ${serverOrAny(server, 'a server')}`,
  }),
  defineCondition({
    id: 'clientWrites',
    params: [SERVER],
    label: 'a client sends a write',
    sentence: ({ server }) => `a client sends a write${server === 0 ? '' : ` to S${server}`}`,
  }),
  defineCondition({
    id: 'clientReads',
    params: [SERVER],
    label: 'a client sends a read',
    sentence: ({ server }) => `a client sends a read${server === 0 ? '' : ` to S${server}`}`,
  }),
  defineCondition({
    id: 'clientHears',
    params: [{ name: 'outcome', type: 'choice', label: 'Outcome', choices: keysOf(REQUEST_OUTCOMES), default: 'any' }],
    label: 'a client’s request is over',
    sentence: ({ outcome }) => REQUEST_OUTCOMES[outcome],
  }),
  defineCondition({
    id: 'clientFinishes',
    params: [
      { name: 'client', type: 'client', label: 'Client' },
      { name: 'outcome', type: 'choice', label: 'Outcome', choices: keysOf(CLIENT_OUTCOMES), default: 'done' },
    ],
    label: 'a given client hears its answer',
    sentence: ({ client = FIRST_CLIENT, outcome }) => `client C${client} ${CLIENT_OUTCOMES[outcome]}`,
  }),
  defineCondition({
    id: 'clientRetries',
    params: [],
    label: 'a client sends a request again',
    sentence: () => 'a client sends a request again',
  }),
  defineCondition({
    id: 'readWaits',
    params: [{ name: 'for', type: 'choice', label: 'Reason', choices: keysOf(WAIT_REASONS), default: 'any' }, SERVER],
    label: 'a read has to wait',
    sentence: (args) => `a read waits at ${serverOrAny(args.server, 'a server')}${WAIT_REASONS[args.for]}`,
  }),
  defineCondition({
    id: 'leaseRenewed',
    params: [SERVER],
    label: 'a leader gets or renews its lease',
    sentence: ({ server }) => `${serverOrAny(server, 'a leader')} gets or renews its lease`,
  }),
  defineCondition({
    id: 'session',
    params: [
      { name: 'step', type: 'choice', label: 'Step', choices: keysOf(SESSION_EVENTS), default: 'opens' },
      SERVER,
    ],
    label: 'something happens to a session',
    sentence: ({ step, server }) => `${serverOrAny(server, 'a server')} ${SESSION_EVENTS[step]}`,
  }),
  defineCondition({
    id: 'serverCrashes',
    params: [SERVER],
    label: 'a server crashes',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} crashes`,
  }),
  defineCondition({
    id: 'serverRestarts',
    params: [SERVER],
    label: 'a server restarts',
    sentence: ({ server }) => `${serverOrAny(server, 'a server')} restarts`,
  }),
  defineCondition({
    id: 'networkParts',
    params: [],
    label: 'the network is partitioned',
    sentence: () => 'the network is partitioned',
  }),
  defineCondition({
    id: 'networkHeals',
    params: [],
    label: 'the network is whole again',
    sentence: () => 'the network is whole again',
  }),
  defineCondition({
    id: 'violation',
    params: [
      {
        name: 'property',
        type: 'choice',
        label: 'Property',
        choices: ['any', ...CHECKS.map(({ id }) => id)],
        default: 'any',
      },
    ],
    label: 'a safety property is violated',
    sentence: ({ property }) => `${property === 'any' ? 'a safety property' : checkName(property)} is violated`,
  }),
  defineCondition({
    id: 'notLinearizable',
    params: [],
    label: 'an answer is not linearizable',
    sentence: () => 'a client gets the first answer that is not linearizable',
  }),
] as const satisfies readonly ConditionDefinition[];
