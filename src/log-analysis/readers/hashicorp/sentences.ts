/** The messages whose values are in the text: those of versions before 2020, of the gossip layer, and of Consul's banner. */
import { MESSAGES, parseServer, REJECTION_REASONS, toCount, toFields } from './messages.ts';
import type { Statement } from './statements.ts';

/** Parses the values as the fields of the message that later versions print instead. */
const asMessage = (message: string, fields: Readonly<Record<string, string | undefined>>): Statement | null =>
  MESSAGES.get(message)!(toFields((name) => fields[name] ?? ''));

const SENTENCES: readonly (readonly [start: string, rest: RegExp, parse: (...values: string[]) => Statement | null])[] =
  [
    [
      'Node at ',
      /^(\S+) \[\w+\] entering Follower state(?: \(Leader: "([^"]*)"\))?/,
      (address, leader) => ({ type: 'follower', address, leader: leader || null }),
    ],
    [
      'Node at ',
      /^(\S+) \[\w+\] entering Candidate state(?: in term (\d+)(?!\S))?/,
      (address, term) => ({ type: 'candidate', address, term: toCount(term) }),
    ],
    ['Node at ', /^(\S+) \[\w+\] entering Leader state/, (address) => ({ type: 'leader', address })],
    [
      'Initial configuration (index=',
      /^(\d+)\): (.+)/,
      (index, servers) => asMessage('initial configuration', { index, servers }),
    ],
    ['Election won. Tally: ', /^(\d+)/, (tally) => asMessage('election won', { tally })],
    [
      'Vote granted from ',
      /^(\S+) in term (\d+)\. Tally: (\d+)/,
      (from, term, tally) => asMessage('vote granted', { from, term, tally }),
    ],
    [
      'Heartbeat timeout ',
      /^(?:from "([^"]*)" )?reached, starting election/,
      (peer) => ({ type: 'timeout', peer: peer || null }),
    ],
    ['Failed to contact ', /^quorum of nodes, stepping down/, () => ({ type: 'quorumLost' })],
    ['Failed to contact ', /^(\S+) in \d/, (peer) => ({ type: 'contactLost', peer })],
    ['Failed to heartbeat to ', /^(\S+): /, (peer) => ({ type: 'contactLost', peer })],
    [
      'Rejecting vote request from ',
      /^(\S+) since (we have a leader|our last \w+ is greater)/,
      (peer, reason) => ({
        type: 'voteRejected',
        peer,
        isPreVote: false,
        reason: REJECTION_REASONS[reason] ?? 'its log is more up to date',
      }),
    ],
    ['Clearing log suffix from ', /^(\d+) to (\d+)/, (from, to) => asMessage('clearing log suffix', { from, to })],
    [
      'Updating configuration with ',
      /^\w+ \([^)]*\) to (.+)/,
      (servers) => asMessage('updating configuration', { servers }),
    ],
    ['pipelining replication to peer ', /^(\{.+)/, (peer) => asMessage('pipelining replication', { peer })],
    ['Failed to make RequestVote RPC to ', /^(\{.+)/, (peer) => asMessage('pipelining replication', { peer })],
    ['New leader elected: ', /^(?:payload=)?([^\s="\\]+)"?$/, (name) => ({ type: 'leaderElected', name })],
    ['Adding LAN server ', /^(.+)/, parseServer],
    ['EventMemberJoin: ', /^(\S+) /, (name) => ({ type: 'gossipJoin', name })],
    // Nomad's banner has a "Node Id" too, but that one is random, and is not the Raft id.
    ['Node ID: ', /^'([^']+)'/, (id) => ({ type: 'boot', id })],
    ['Node name: ', /^'([^']+)'/, (name) => ({ type: 'boot', name })],
  ];

export const SENTENCE_STARTS: readonly string[] = SENTENCES.map(([start]) => start);

/** `rest` is the text after `start`. */
export function parseSentence(start: string, rest: string): Statement | null {
  for (const [text, pattern, parse] of SENTENCES) {
    const match = text === start ? pattern.exec(rest) : null;
    if (match) return parse(...match.slice(1));
  }
  return null;
}
