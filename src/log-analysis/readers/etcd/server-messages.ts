/** The messages of the etcd server around the Raft library, in their text and JSON forms. Many don't name their server. */
import type { ServerKey } from '../../observation.ts';
import type { Interner } from '../interner.ts';
import type { EtcdFacts } from './entry.ts';

export interface ServerMessage {
  /** Null if the line doesn't say which server logged it. */
  readonly server: ServerKey | null;
  readonly facts: EtcdFacts;
  /** The message's position in the line. */
  readonly start: number;
  /** Whether the message comes before the first line that has the process's id. */
  readonly isPreamble?: boolean;
  /** Pairs of a peer URL and the name or the id of the member at that URL. */
  readonly namesByUrl?: readonly (readonly [string, string])[];
  readonly idsByUrl?: readonly (readonly [string, ServerKey])[];
}

type MessageParser = (text: string, intern: Interner) => Partial<ServerMessage> | null;

/** Reads a string field of a JSON line, or of zap's console format, which has a space after the colon. */
function field(name: string): (text: string, intern: Interner) => string | undefined {
  const pattern = new RegExp(String.raw`"${name}\\?": ?\[?\\?"([^"\\]{1,2000})\\?"`);
  return (text, intern) => {
    const value = pattern.exec(text)?.[1];
    return value === undefined ? undefined : intern(value);
  };
}

const localMemberId = field('local-member-id');
const clusterId = field('cluster-id');
const memberName = field('name');
const initialCluster = field('initial-cluster');
const peerId = field('peer-id');
const addedPeerId = field('added-peer-id');
const addedPeerUrl = field('added-peer-peer-urls');

const parseInitialCluster = (list = ''): [string, string][] =>
  list.split(',').flatMap((pair) => {
    const [name, url] = pair.split('=');
    return name && url ? [[url, name]] : [];
  });

/** Applies a pattern to the message, and passes on its groups. */
const matching =
  (pattern: RegExp, parse: (...groups: string[]) => Partial<ServerMessage>): MessageParser =>
  (text, intern) => {
    const groups = pattern.exec(text)?.slice(1);
    return groups === undefined ? null : parse(...groups.map(intern));
  };

const start = (isForced: boolean): EtcdFacts => ({ event: isForced ? { type: 'start', isForced } : { type: 'start' } });

const jsonStart =
  (isForced: boolean): MessageParser =>
  (text, intern) => ({ facts: { ...start(isForced), clusterId: clusterId(text, intern) } });

const textStart = (isForced: boolean): MessageParser =>
  matching(/member ([0-9a-f]{1,16}) in cluster ([0-9a-f]{1,16})/, (server, id) => ({
    server,
    facts: { ...start(isForced), clusterId: id },
  }));

const note =
  (text: string): MessageParser =>
  () => ({ facts: { event: { type: 'note', text } } });

const panic: MessageParser = matching(/^(?:panic: )?([^"]{1,300})/, (text) => ({
  facts: { event: { type: 'panic', text } },
}));

const contactLost = (peer: ServerKey): Partial<ServerMessage> => ({
  facts: { peer, event: { type: 'contactLost', peer } },
});

/** The first words of each message, as a pattern without groups, and a parser for the line from those words on. */
const MESSAGES: readonly (readonly [opening: string, parse: MessageParser])[] = [
  // The two openings with "starting" also match "restarting".
  ['starting local member', jsonStart(false)],
  ['forcing restart member', jsonStart(true)],
  ['starting member ', textStart(false)],
  ['forcing restart of member ', textStart(true)],
  [
    'starting an etcd server',
    (text, intern) => ({
      facts: { name: memberName(text, intern) },
      isPreamble: true,
      namesByUrl: parseInitialCluster(initialCluster(text, intern)),
    }),
  ],
  [': name = ', matching(/= ([^\s"\\]{1,200})/, (name) => ({ facts: { name }, isPreamble: true }))],
  [': initial cluster = ', matching(/= ([^\s"]{1,2000})/, (list) => ({ namesByUrl: parseInitialCluster(list) }))],
  [
    String.raw`published (?:\{Name|local member)|failed to publish local member`,
    matching(/\{Name:(\S{1,200}) /, (name) => ({ facts: { name } })),
  ],
  ['added member [0-9a-f]', matching(/member (\w+) \[([^\s\]]+)/, (id, url) => ({ idsByUrl: [[url, id]] }))],
  [
    'added member',
    (text, intern) => {
      const [id, url] = [addedPeerId(text, intern), addedPeerUrl(text, intern)];
      return id && url ? { idsByUrl: [[url, id]] } : null;
    },
  ],
  [
    'received (?:signal;|terminated signal,|interrupt signal,) shutting',
    () => ({ facts: { event: { type: 'stop' } } }),
  ],
  ['peer [0-9a-f]{1,16} became inactive', matching(/peer (\w+)/, contactLost)],
  [
    'peer became inactive',
    (text, intern) => {
      const peer = peerId(text, intern);
      return peer === undefined ? null : contactLost(peer);
    },
  ],
  [
    'found conflict at index ',
    matching(/index (\d{1,15}) \[existing term: [1-9]/, (index) => ({
      facts: { event: { type: 'conflict', index: Number(index) } },
    })),
  ],
  [String.raw`panic: |tocommit\(\d`, panic],
  ['failed to send out heartbeat on time', note('The leader sends a heartbeat late. Its disk may be slow.')],
  [String.raw`slow fdatasync|wal: sync duration of`, note('A write to the disk is slow.')],
  ['the member has been permanently removed', note('The server learns that it was removed from the cluster.')],
];

const OPENING = new RegExp(MESSAGES.map(([opening]) => opening).join('|'));
const OPENINGS: readonly RegExp[] = MESSAGES.map(([opening]) => new RegExp(`^(?:${opening})`));

export function findServerMessage(text: string, intern: Interner): ServerMessage | null {
  const position = text.search(OPENING);
  if (position < 0) return null;
  const rest = text.slice(position);
  const message = MESSAGES[OPENINGS.findIndex((opening) => opening.test(rest))]![1](rest, intern);
  return message && { server: localMemberId(text, intern) ?? null, facts: {}, start: position, ...message };
}
