/** The values of a server's variables as text, for the state table and for the columns beside the logs. */
import type { FocusField } from '../../../../formats/focus.ts';
import { pluralize, serverSet } from '../../../../narration/index.ts';
import type { KeyValues, ServerState } from '../../../../workers/simulation/frame/types.ts';
import type { Scene } from '../../../../workers/simulation/scene/types.ts';
import { pendingReadsTexts } from '../../pending-reads.ts';
import { configurationName } from '../../quorum/configuration-names.ts';
import { shortConfiguration } from '../../../geometry/logs/cells.ts';
import { votersName } from '../tally/rows.ts';

/** The election timer has no value to print. The cluster view draws it. */
export type PrintedField = Exclude<FocusField, 'electionTimer'>;

export interface FieldValue {
  /** The full text, followed by shorter forms for when it doesn't fit. */
  readonly texts: readonly string[];
  /** Set if the text only says that there is no value. */
  readonly isEmpty: boolean;
  /** The full text at the scene's `since`, or null if the value hasn't changed. */
  readonly earlierText: string | null;
}

export const FIELD_TITLES: Readonly<Record<PrintedField, string>> = {
  votedFor: 'votedFor',
  commitIndex: 'commitIndex',
  lastApplied: 'lastApplied',
  nextIndex: 'nextIndex',
  matchIndex: 'matchIndex',
  stateMachine: 'State machine',
  configuration: 'Configuration',
  disk: 'Log on disk',
  snapshot: 'Snapshot',
  sessions: 'Sessions',
  pendingReads: 'Pending reads',
};

const PERSISTENT_FIELDS: readonly PrintedField[] = ['votedFor', 'disk', 'snapshot', 'configuration'];
const EMPTY_TEXTS = { none: 'none', empty: 'empty', lost: 'lost in crash', notApplicable: '–' } as const;

export const printedFields = ({ focus }: Scene): readonly PrintedField[] =>
  (focus.fields ?? []).filter((field) => field !== 'electionTimer');

export const isPersistent = (field: PrintedField): boolean => PERSISTENT_FIELDS.includes(field);

/** Returns the leader whose nextIndex and matchIndex are shown: the one with the highest term, preferably in the focus. */
export function leaderInFocus(servers: readonly ServerState[], { focus }: Scene): ServerState | undefined {
  const leaders = servers.filter(({ role }) => role === 'leader').sort((a, b) => b.currentTerm - a.currentTerm);
  return leaders.find(({ id }) => focus.servers?.includes(id)) ?? leaders[0];
}

export function fieldValue(scene: Scene, server: ServerState, field: PrintedField): FieldValue {
  const texts = fieldTexts(scene, scene.servers, server, field);
  const earlierServer = scene.earlierServers[server.id - 1];
  // The scene has only the current configurations.
  const canCompare = earlierServer !== undefined && field !== 'configuration' && server.status !== 'down';
  const earlierText = canCompare ? fieldTexts(scene, scene.earlierServers, earlierServer, field)[0]! : texts[0]!;
  const isIncomparable = earlierText === EMPTY_TEXTS.lost || earlierText === EMPTY_TEXTS.notApplicable;
  return {
    texts,
    isEmpty: Object.values<string>(EMPTY_TEXTS).includes(texts[0]!),
    earlierText: earlierText === texts[0] || isIncomparable ? null : earlierText,
  };
}

function fieldTexts(scene: Scene, servers: readonly ServerState[], server: ServerState, field: PrintedField): string[] {
  if (field === 'nextIndex' || field === 'matchIndex') {
    const leader = leaderInFocus(servers, scene);
    const index = leader === server ? undefined : leader?.[field][server.id];
    return [String(index ?? EMPTY_TEXTS.notApplicable)];
  }
  if (server.status === 'down' && !isPersistent(field)) return [EMPTY_TEXTS.lost, 'lost'];
  switch (field) {
    case 'votedFor':
      return [server.votedFor === 0 ? EMPTY_TEXTS.none : `S${server.votedFor}`];
    case 'commitIndex':
    case 'lastApplied':
      return [String(server[field])];
    case 'stateMachine':
      return storeTexts(server.store, server.storeSize);
    case 'configuration':
      return configurationTexts(scene, server);
    case 'disk':
      return [logLengthText(server.durable.lastIndex)];
    case 'snapshot':
      return [server.snapshotIndex === 0 ? EMPTY_TEXTS.none : `up to entry ${server.snapshotIndex}`];
    case 'sessions':
      return sessionTexts(server);
    case 'pendingReads':
      return pendingReadTexts(server);
  }
}

/** During a membership change, the list of voters gets the name that the tally uses for it. */
function configurationTexts({ membership, tally: { change } }: Scene, { id }: ServerState): string[] {
  const name = configurationName(membership, id);
  const { voters = [], outgoing = [] } =
    membership.configurationsInUse[membership.configurationByServer[id] ?? -1]?.configuration ?? {};
  if (voters.length === 0 || outgoing.length > 0) return [name];
  const list = serverSet(voters);
  const label = name === list ? votersName(voters, change) : name;
  return label.startsWith('C_') ? [`${label} = ${shortConfiguration(list)}`, label] : [list, shortConfiguration(list)];
}

export const logLengthText = (lastIndex: number): string =>
  lastIndex === 0 ? EMPTY_TEXTS.empty : pluralize(lastIndex, 'entry', 'entries');

/** Lists a key-value store. `size` is its number of keys, of which `store` may have only the first ones. */
export function storeTexts(store: KeyValues, size: number): string[] {
  if (size === 0) return [EMPTY_TEXTS.empty];
  const pairs = store.map((pair) => pair.join('='));
  const lists = pairs.map((_, omitted) => {
    const shown = pairs.slice(0, pairs.length - omitted);
    return shown.join(', ') + (shown.length < size ? ` and ${size - shown.length} more` : '');
  });
  return [...lists, pluralize(size, 'key', 'keys')];
}

function sessionTexts({ sessions }: ServerState): string[] {
  if (sessions === undefined) return [EMPTY_TEXTS.none];
  const count = pluralize(sessions.count, 'session', 'sessions');
  if (sessions.newest.length < sessions.count) return [count];
  const descriptions = sessions.newest.map(({ client, clientId, sequenceNum, response }) => {
    const owner = client === 0 ? `Session ${clientId}` : `C${client}`;
    return sequenceNum === 0 ? `${owner}: no command yet` : `${owner}: command ${sequenceNum} returned ${response}`;
  });
  return [descriptions.join('; '), count];
}

function pendingReadTexts({ pendingReads }: ServerState): string[] {
  if (pendingReads === undefined) return [EMPTY_TEXTS.none];
  const [full, short] = pendingReadsTexts(pendingReads);
  const hasReadIndex = pendingReads.waitsFor === 'round';
  return [...(hasReadIndex ? [`${full}; readIndex ${pendingReads.readIndex}`] : []), full!, short!];
}

/** Describes a value for screen readers. */
export const describeValue = (title: string, { texts, earlierText }: FieldValue): string =>
  `${title}: ${texts[0]}${earlierText === null ? '' : ` (was ${earlierText})`}.`;
