/** The dials: ranges, units and words of everything about the world that can be turned while it runs. */
import { MS } from '../util/time.ts';

interface Definition {
  readonly id: string;
  readonly label: string;
  /**
   * ms: values are stored in microseconds and shown in milliseconds; perMille: parts per thousand, shown in %;
   * the others: as they are.
   */
  readonly unit: SettingUnit;
  /** In stored units, both ends included. */
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly default: number;
  /** What it does, in one sentence. */
  readonly words: string;
  /** Came later than the first runs: it enters the digest only where it is turned, so that they keep theirs. */
  readonly later?: true;
  /** It concerns the clients as a whole, or each of them: then one client can have a value of its own. */
  readonly of?: 'clients' | 'eachClient';
}
type SettingUnit = 'ms' | 'perMille' | 'perSecond' | 'entries' | 'count';

export const MAX_CLIENTS = 20;

/** In the order in which they are shown. */
export const SETTINGS = [
  {
    id: 'latency',
    label: 'Latency',
    unit: 'ms',
    min: 0,
    max: 1000 * MS,
    step: 500,
    default: 5 * MS,
    words: 'How long every message takes one way, at least.',
  },
  {
    id: 'jitter',
    label: 'Jitter',
    unit: 'ms',
    min: 0,
    max: 1000 * MS,
    step: 500,
    default: 5 * MS,
    words: 'Up to this much is added to the latency of each message, so messages can overtake each other.',
  },
  {
    id: 'loss',
    label: 'Loss',
    unit: 'perMille',
    min: 0,
    max: 1000,
    step: 10,
    default: 0,
    words: 'The share of messages that never arrive.',
  },
  {
    id: 'duplication',
    label: 'Duplication',
    unit: 'perMille',
    min: 0,
    max: 1000,
    step: 10,
    default: 0,
    words: 'The share of messages between servers that arrive twice.',
  },
  {
    id: 'electionTimeoutMin',
    label: 'Election timeout, shortest',
    unit: 'ms',
    min: 1 * MS,
    max: 10_000 * MS,
    step: MS,
    default: 150 * MS,
    words: 'A follower that hears no leader waits at least this long before it starts an election.',
  },
  {
    id: 'electionTimeoutMax',
    label: 'Election timeout, longest',
    unit: 'ms',
    min: 1 * MS,
    max: 10_000 * MS,
    step: MS,
    default: 300 * MS,
    words: 'Each election timeout is drawn between the shortest and this one.',
  },
  {
    id: 'heartbeatInterval',
    label: 'Heartbeat interval',
    unit: 'ms',
    min: 1 * MS,
    max: 10_000 * MS,
    step: MS,
    default: 75 * MS,
    words: 'A leader speaks to every follower this often.',
  },
  {
    id: 'diskLatency',
    label: 'Disk latency',
    unit: 'ms',
    min: 0,
    max: 1000 * MS,
    step: 500,
    default: 0,
    words:
      'How long a disk write takes. What waits for it is said only then, and a crash loses what is not yet written.',
  },
  {
    id: 'timerJitter',
    label: 'Timer jitter',
    unit: 'ms',
    min: 0,
    max: 100 * MS,
    step: 10,
    default: 0,
    words: 'Up to this much is added to every timer, as real clocks and schedulers do.',
  },
  {
    id: 'writeRate',
    label: 'Client writes',
    unit: 'perSecond',
    min: 0,
    max: 100,
    step: 1,
    default: 0,
    words: 'Each client writes this often by itself.',
    later: true,
    of: 'eachClient',
  },
  {
    id: 'compactAfter',
    label: 'Snapshot after',
    unit: 'entries',
    min: 0,
    max: 10_000,
    step: 1,
    default: 0,
    words: 'Each server takes a snapshot whenever it has applied this many entries since the last one; 0 for never.',
    later: true,
  },
  {
    id: 'clients',
    label: 'Clients',
    unit: 'count',
    min: 1,
    max: MAX_CLIENTS,
    step: 1,
    default: 1,
    words: 'So many clients work with the cluster.',
    later: true,
    of: 'clients',
  },
  {
    id: 'readRate',
    label: 'Client reads',
    unit: 'perSecond',
    min: 0,
    max: 100,
    step: 1,
    default: 0,
    words: 'Each client reads this often by itself, as far as the answers keep up.',
    later: true,
    of: 'eachClient',
  },
  {
    id: 'clientTimeout',
    label: 'Client timeout',
    unit: 'ms',
    min: 10 * MS,
    max: 10_000 * MS,
    step: 10 * MS,
    default: 1000 * MS,
    words: 'A client waits this long for an answer.',
    later: true,
    of: 'eachClient',
  },
  {
    id: 'retries',
    label: 'Retries',
    unit: 'count',
    min: 0,
    max: 10,
    step: 1,
    default: 0,
    words:
      'A client sends a write again, up to this many times, if its outcome is unknown. That is safe only with sessions.',
    later: true,
    of: 'eachClient',
  },
  {
    id: 'mostSessions',
    label: 'Sessions kept',
    unit: 'count',
    min: 1,
    max: 100,
    step: 1,
    default: 50,
    words: 'Servers keep this many sessions. One more lets the least recently used expire.',
    later: true,
    of: 'clients',
  },
  {
    id: 'driftBound',
    label: 'Drift allowed for',
    unit: 'perMille',
    min: 0,
    max: 4000,
    step: 10,
    default: 100,
    words: 'A lease is shortened so that it is safe while no clock runs more than this much faster than the leader’s.',
    later: true,
    of: 'clients',
  },
] as const satisfies readonly Definition[];

export type SettingId = (typeof SETTINGS)[number]['id'];
type OptionalSettingId = Extract<(typeof SETTINGS)[number], { readonly later: true }>['id'];

export type ClientSettingId = Extract<(typeof SETTINGS)[number], { readonly of: 'eachClient' }>['id'];

/** The value of every setting. */
export type Settings = Readonly<Record<SettingId, number>>;
/** As a run stores them: settings that were added after the first release are omitted when they have their default. */
export type RunSettings = Omit<Settings, OptionalSettingId> & Partial<Pick<Settings, OptionalSettingId>>;

export type SettingDefinition = Definition &
  ({ readonly id: ClientSettingId; readonly of: 'eachClient' } | { readonly id: SettingId; readonly of?: 'clients' });

const BY_ID: ReadonlyMap<string, SettingDefinition> = new Map(SETTINGS.map((dial) => [dial.id, dial]));

export function findSetting(id: string): SettingDefinition | undefined {
  return BY_ID.get(id);
}

export const DEFAULT_SETTINGS: Settings = Object.fromEntries(
  SETTINGS.map((dial) => [dial.id, dial.default]),
) as unknown as Settings;

const FORMATTERS: Readonly<Record<SettingUnit, (value: number) => string>> = {
  ms: (value) => `${value / MS} ms`,
  perMille: (value) => `${value / 10} %`,
  perSecond: (value) => `${value} a second`,
  count: String,
  entries: (value) => (value === 1 ? '1 entry' : `${value} entries`),
};

/** A value as people read it: `5 ms`, `2.5 %`, `100 entries`. */
export const formatSetting = (dial: SettingDefinition, value: number): string => FORMATTERS[dial.unit](value);

/** What is wrong with a value of a dial, as a sentence; null when nothing is. */
export function settingProblem(dial: SettingDefinition, value: unknown): string | null {
  if (typeof value === 'number' && Number.isInteger(value) && value >= dial.min && value <= dial.max) return null;
  return `${dial.label} must lie between ${formatSetting(dial, dial.min)} and ${formatSetting(dial, dial.max)}.`;
}

/** The dials of a run that starts with these: what is not said stands at its default. */
export function toRunSettings(dials: Partial<Settings>): RunSettings {
  const given = SETTINGS.map((dial: SettingDefinition) => [dial, dials[dial.id] ?? dial.default] as const);
  const told = given.filter(([dial, value]) => dial.later !== true || value !== dial.default);
  return Object.fromEntries(told.map(([{ id }, value]) => [id, value])) as unknown as RunSettings;
}

/** What is wrong with the dials as a whole; null when nothing is. */
export function settingsProblem(dials: Pick<Settings, 'electionTimeoutMin' | 'electionTimeoutMax'>): string | null {
  const { electionTimeoutMin, electionTimeoutMax } = dials;
  if (electionTimeoutMin <= electionTimeoutMax) return null;
  return (
    `The shortest election timeout (${electionTimeoutMin / MS} ms) must not be longer than ` +
    `the longest one (${electionTimeoutMax / MS} ms).`
  );
}
