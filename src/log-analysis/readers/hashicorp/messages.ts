/** The messages of hashicorp/raft, Consul, Nomad and Vault whose values are in named fields. */
import type { Member, Statement } from './statements.ts';

/** Returns a field's value, or null if it is missing or empty. Some fields have another name in other versions. */
type Fields = (name: string, otherName?: string) => string | null;

export const toFields =
  (read: (name: string) => string): Fields =>
  (name, otherName) =>
    read(name) || (otherName !== undefined && read(otherName)) || null;

/** Returns null if a field that the real message always has is missing, as in a truncated line. */
type MessageParser = (field: Fields) => Statement | null;

export function toCount(text: string | null | undefined): number | null {
  return typeof text === 'string' && /^\d{1,15}$/.test(text) ? Number(text) : null;
}

const addressIn = (node: string | null): string | null => /^Node at (\S+) \[/.exec(node ?? '')?.[1] ?? null;

const MEMBER = /\{(?:Suffrage:)?(Voter|Nonvoter|Staging) (?:ID:)?([^\s{}]+) (?:Address:)?([^\s{}]+)\}/g;

const parseMembers = (text: string | null): Member[] =>
  Array.from((text ?? '').matchAll(MEMBER), (match) => ({
    id: match[2]!,
    address: match[3]!,
    isVoter: match[1] === 'Voter',
  }));

const parsePeer: MessageParser = (field) => {
  const [member] = parseMembers(field('peer', 'target'));
  return member ? { type: 'peer', id: member.id, address: member.address } : null;
};

const parseContactLost: MessageParser = (field) => {
  const peer = field('server-id', 'peer');
  return peer !== null && field('time', 'error') !== null ? { type: 'contactLost', peer } : null;
};

const parseTransfer: MessageParser = (field) => ({ type: 'transfer', peer: field('to_peer_addr', 'address') });

const always =
  (statement: Statement): MessageParser =>
  () =>
    statement;

export function parseServer(description: string | null): Statement | null {
  const [, name, address] = /^(\S+) \(Addr: (?:tcp\/)?([^\s)]+)\)/.exec(description ?? '') ?? [];
  return name === undefined ? null : { type: 'serverAdded', name, region: '', address: address! };
}

export const REJECTION_REASONS: Readonly<Record<string, string>> = {
  'we have a leader': 'it still has a leader',
  'our last term is greater': 'its log ends in a later term',
  'our last index is greater': 'its log is longer',
  'node is not in configuration': 'the candidate is not a member',
  'node is not a voter': 'the candidate is not a voter',
};

const REJECTIONS = Object.entries(REJECTION_REASONS).flatMap(([logged, reason]) =>
  [false, true].map((isPreVote): [string, MessageParser] => [
    `rejecting ${isPreVote ? 'pre-vote' : 'vote'} request since ${logged}`,
    (field) => {
      const peer = field('from', 'candidate');
      return peer === null ? null : { type: 'voteRejected', peer, isPreVote, reason };
    },
  ]),
);

/** "lost leadership" is absent on purpose: every server prints it when it sees a higher term, whether it led or not. */
export const MESSAGES = new Map<string, MessageParser>([
  [
    'initial configuration',
    (field) =>
      field('index') === null || field('servers') === null
        ? null
        : { type: 'start', members: parseMembers(field('servers')), isEmpty: field('index') === '0' },
  ],
  [
    'entering follower state',
    (field) =>
      field('follower') === null
        ? null
        : { type: 'follower', address: addressIn(field('follower')), leader: field('leader', 'leader-address') },
  ],
  [
    'entering candidate state',
    (field) =>
      field('node') === null
        ? null
        : { type: 'candidate', address: addressIn(field('node')), term: toCount(field('term')) },
  ],
  [
    'entering leader state',
    (field) => (field('leader') === null ? null : { type: 'leader', address: addressIn(field('leader')) }),
  ],
  [
    'election won',
    (field) =>
      field('tally') === null
        ? null
        : { type: 'electionWon', term: toCount(field('term')), isAlone: field('tally') === '1' },
  ],
  [
    'pre-vote successful, starting election',
    (field) => {
      const term = toCount(field('term'));
      return term === null || field('tally') === null ? null : { type: 'preVoteWon', term };
    },
  ],
  [
    'vote granted',
    (field) => {
      const [peer, term] = [field('from'), toCount(field('term'))];
      return peer === null || term === null || field('tally') === null ? null : { type: 'vote', peer, term };
    },
  ],
  ...REJECTIONS,
  [
    'heartbeat timeout reached, starting election',
    (field) => ({ type: 'timeout', peer: field('last-leader', 'last-leader-addr') }),
  ],
  ['Election timeout reached, restarting election', always({ type: 'timeout', peer: null })],
  ['failed to contact quorum of nodes, stepping down', always({ type: 'quorumLost' })],
  ['failed to contact', parseContactLost],
  ['failed to heartbeat to', parseContactLost],
  ['starting leadership transfer', parseTransfer],
  ['transferred leadership', parseTransfer],
  ['successfully transferred leadership', parseTransfer],
  // Vault transfers leadership when an operator asks it to step down.
  ['stepping down from active operation to standby', parseTransfer],
  ['updating configuration', (field) => ({ type: 'configuration', members: parseMembers(field('servers')) })],
  [
    'clearing log suffix',
    (field) => {
      const index = toCount(field('from'));
      return index === null || field('to') === null ? null : { type: 'conflict', index };
    },
  ],
  [
    'snapshot complete up to',
    (field) => {
      const index = toCount(field('index'));
      return index === null ? null : { type: 'snapshot', index };
    },
  ],
  ['shutting down server', always({ type: 'stop' })],
  ['marked as sealed', always({ type: 'stop' })],
  ['removed ourself, shutting down', always({ type: 'stop' })],
  [
    'New leader elected',
    (field) => {
      const name = field('payload');
      return name === null ? null : { type: 'leaderElected', name };
    },
  ],
  ['pipelining replication', parsePeer],
  ['failed to make requestVote RPC', parsePeer],
  ['appendEntries rejected, sending older logs', parsePeer],
  ['pre-vote campaign failed, waiting for election timeout', always({ type: 'usesPreVote' })],
  ['failed to get previous log', (field) => (field('last-index') === '0' ? { type: 'emptyLog' } : null)],
  [
    'voting for self',
    (field) => {
      const id = field('id');
      return id === null ? null : { type: 'ownId', id };
    },
  ],
  ['Adding LAN server', (field) => parseServer(field('server'))],
  [
    'adding server',
    (field) => {
      // Nomad appends the region to each name.
      const [, name, region] = /^(.+)\.([^.]+)$/.exec(field('name') ?? '') ?? [];
      const address = field('addr');
      return name === undefined || address === null || field('dc') === null
        ? null
        : { type: 'serverAdded', name, region: region!, address };
    },
  ],
  ['Found expected number of peers, attempting bootstrap', always({ type: 'bootstrap' })],
  ['found expected number of peers, attempting to bootstrap cluster...', always({ type: 'bootstrap' })],
  ['found peers.json file, recovering Raft configuration...', always({ type: 'boot', isForced: true })],
  ['deleted peers.json file after successful recovery', always({ type: 'boot', isForced: true })],
  ['raft recovery initiated', always({ type: 'boot', isForced: true })],
  ['raft recovery deleted peers.json', always({ type: 'boot', isForced: true })],
  ['security barrier not initialized', always({ type: 'boot', isEmpty: true })],
  ['setting up raft bolt store', always({ type: 'boot' })],
  [
    'creating Raft',
    (field) => {
      const id = /LocalID:\\*"([^"\\]+)\\*"/.exec(field('config') ?? '')?.[1];
      return id === undefined ? { type: 'boot' } : { type: 'boot', id };
    },
  ],
]);
