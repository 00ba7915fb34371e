/** The settings that can be changed during a run, with their ranges, units and text. */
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
  /** What the setting controls. */
  readonly description: string;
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
    description: 'The minimum time that a message takes to reach its destination.',
  },
  {
    id: 'jitter',
    label: 'Jitter',
    unit: 'ms',
    min: 0,
    max: 1000 * MS,
    step: 500,
    default: 5 * MS,
    description: 'The maximum random delay added to each message. With jitter, messages can arrive out of order.',
  },
  {
    id: 'loss',
    label: 'Loss rate',
    unit: 'perMille',
    min: 0,
    max: 1000,
    step: 10,
    default: 0,
    description: 'The percentage of messages that the network drops.',
  },
  {
    id: 'duplication',
    label: 'Duplication rate',
    unit: 'perMille',
    min: 0,
    max: 1000,
    step: 10,
    default: 0,
    description: 'The percentage of messages between servers that are delivered twice.',
  },
  {
    id: 'electionTimeoutMin',
    label: 'Minimum election timeout',
    unit: 'ms',
    min: 1 * MS,
    max: 10_000 * MS,
    step: MS,
    default: 150 * MS,
    description: 'The shortest time that a follower waits to hear from a leader before it starts an election.',
  },
  {
    id: 'electionTimeoutMax',
    label: 'Maximum election timeout',
    unit: 'ms',
    min: 1 * MS,
    max: 10_000 * MS,
    step: MS,
    default: 300 * MS,
    description: 'Each election timeout is chosen at random between the minimum and this maximum.',
  },
  {
    id: 'heartbeatInterval',
    label: 'Heartbeat interval',
    unit: 'ms',
    min: 1 * MS,
    max: 10_000 * MS,
    step: MS,
    default: 75 * MS,
    description: 'The time between the heartbeats that a leader sends to each follower.',
  },
  {
    id: 'diskLatency',
    label: 'Disk latency',
    unit: 'ms',
    min: 0,
    max: 1000 * MS,
    step: 500,
    default: 0,
    description:
      'The time that a disk write takes. Messages that depend on a write are sent only after it finishes, and a crash loses unfinished writes.',
  },
  {
    id: 'timerJitter',
    label: 'Timer jitter',
    unit: 'ms',
    min: 0,
    max: 100 * MS,
    step: 10,
    default: 0,
    description: 'The maximum random delay added to each timer, to model imprecise clocks and schedulers.',
  },
  {
    id: 'writeRate',
    label: 'Client write rate',
    unit: 'perSecond',
    min: 0,
    max: 100,
    step: 1,
    default: 0,
    description: 'The rate at which each client sends writes automatically.',
    later: true,
    of: 'eachClient',
  },
  {
    id: 'compactAfter',
    label: 'Snapshot threshold',
    unit: 'entries',
    min: 0,
    max: 10_000,
    step: 1,
    default: 0,
    description:
      'The number of entries that a server applies before it takes its next snapshot. A value of 0 turns off automatic snapshots.',
    later: true,
  },
  {
    id: 'clients',
    label: 'Number of clients',
    unit: 'count',
    min: 1,
    max: MAX_CLIENTS,
    step: 1,
    default: 1,
    description: 'The number of clients that send requests to the cluster.',
    later: true,
    of: 'clients',
  },
  {
    id: 'readRate',
    label: 'Client read rate',
    unit: 'perSecond',
    min: 0,
    max: 100,
    step: 1,
    default: 0,
    description: 'The rate at which each client sends reads automatically. Slow responses lower the actual rate.',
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
    description: 'The time that a client waits for a response before its request times out.',
    later: true,
    of: 'eachClient',
  },
  {
    id: 'retries',
    label: 'Retry limit',
    unit: 'count',
    min: 0,
    max: 10,
    step: 1,
    default: 0,
    description:
      'The maximum number of times that a client resends a write whose outcome is unknown. Retrying is safe only with client sessions.',
    later: true,
    of: 'eachClient',
  },
  {
    id: 'mostSessions',
    label: 'Session limit',
    unit: 'count',
    min: 1,
    max: 100,
    step: 1,
    default: 50,
    description:
      'The maximum number of client sessions that servers keep. When a new session would exceed the limit, the least recently used session expires.',
    later: true,
    of: 'clients',
  },
  {
    id: 'driftBound',
    label: 'Clock drift bound',
    unit: 'perMille',
    min: 0,
    max: 4000,
    step: 10,
    default: 100,
    description:
      'The leader shortens its lease so that the lease is safe as long as no clock runs faster than the leader’s by more than this percentage.',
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
  perMille: (value) => `${value / 10}%`,
  perSecond: (value) => `${value} per second`,
  count: String,
  entries: (value) => (value === 1 ? '1 entry' : `${value} entries`),
};

/** A value as people read it: `5 ms`, `2.5%`, `100 entries`. */
export const formatSetting = (dial: SettingDefinition, value: number): string => FORMATTERS[dial.unit](value);

/** What is wrong with a value of a dial, as a sentence; null when nothing is. */
export function settingProblem(dial: SettingDefinition, value: unknown): string | null {
  if (typeof value === 'number' && Number.isInteger(value) && value >= dial.min && value <= dial.max) return null;
  return `${dial.label} must be between ${formatSetting(dial, dial.min)} and ${formatSetting(dial, dial.max)}.`;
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
    `The minimum election timeout (${electionTimeoutMin / MS} ms) must not be longer than ` +
    `the maximum election timeout (${electionTimeoutMax / MS} ms).`
  );
}
