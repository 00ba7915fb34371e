/** The settings that can be changed during a run, with their ranges, units and text. */
import { MS } from '../util/time.ts';

interface Definition {
  readonly id: string;
  readonly label: string;
  /**
   * `ms` values are stored in microseconds and shown in milliseconds. `perMille` values are stored in thousandths and
   * shown as percentages. All other values are shown as they are stored.
   */
  readonly unit: SettingUnit;
  /** The inclusive range, in stored units. */
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly default: number;
  /**
   * Set if the setting was added after the first release. A run stores such a setting, and includes it in its hash,
   * only if it differs from the default, so that older runs keep their hashes.
   */
  readonly addedAfterFirstRelease?: true;
  /** Set for client settings: 'clients' has one value for all clients, and 'eachClient' allows one per client. */
  readonly scope?: 'clients' | 'eachClient';
}
type SettingUnit = 'ms' | 'perMille' | 'perSecond' | 'entries' | 'count';

export const MAX_CLIENTS = 20;

/** The settings, in display order. */
export const SETTINGS = [
  {
    id: 'latency',
    label: 'Latency',
    unit: 'ms',
    min: 0,
    max: 1000 * MS,
    step: 500,
    default: 5 * MS,
  },
  {
    id: 'jitter',
    label: 'Jitter',
    unit: 'ms',
    min: 0,
    max: 1000 * MS,
    step: 500,
    default: 5 * MS,
  },
  {
    id: 'loss',
    label: 'Loss rate',
    unit: 'perMille',
    min: 0,
    max: 1000,
    step: 10,
    default: 0,
  },
  {
    id: 'duplication',
    label: 'Duplication rate',
    unit: 'perMille',
    min: 0,
    max: 1000,
    step: 10,
    default: 0,
  },
  {
    id: 'electionTimeoutMin',
    label: 'Minimum election timeout',
    unit: 'ms',
    min: 1 * MS,
    max: 10_000 * MS,
    step: MS,
    default: 150 * MS,
  },
  {
    id: 'electionTimeoutMax',
    label: 'Maximum election timeout',
    unit: 'ms',
    min: 1 * MS,
    max: 10_000 * MS,
    step: MS,
    default: 300 * MS,
  },
  {
    id: 'heartbeatInterval',
    label: 'Heartbeat interval',
    unit: 'ms',
    min: 1 * MS,
    max: 10_000 * MS,
    step: MS,
    default: 75 * MS,
  },
  {
    id: 'diskLatency',
    label: 'Disk latency',
    unit: 'ms',
    min: 0,
    max: 1000 * MS,
    step: 500,
    default: 0,
  },
  {
    id: 'timerJitter',
    label: 'Timer jitter',
    unit: 'ms',
    min: 0,
    max: 100 * MS,
    step: 10,
    default: 0,
  },
  {
    id: 'writeRate',
    label: 'Client write rate',
    unit: 'perSecond',
    min: 0,
    max: 100,
    step: 1,
    default: 0,
    addedAfterFirstRelease: true,
    scope: 'eachClient',
  },
  {
    id: 'compactAfter',
    label: 'Snapshot threshold',
    unit: 'entries',
    min: 0,
    max: 10_000,
    step: 1,
    default: 0,
    addedAfterFirstRelease: true,
  },
  {
    id: 'clients',
    label: 'Number of clients',
    unit: 'count',
    min: 1,
    max: MAX_CLIENTS,
    step: 1,
    default: 1,
    addedAfterFirstRelease: true,
    scope: 'clients',
  },
  {
    id: 'readRate',
    label: 'Client read rate',
    unit: 'perSecond',
    min: 0,
    max: 100,
    step: 1,
    default: 0,
    addedAfterFirstRelease: true,
    scope: 'eachClient',
  },
  {
    id: 'clientTimeout',
    label: 'Client timeout',
    unit: 'ms',
    min: 10 * MS,
    max: 10_000 * MS,
    step: 10 * MS,
    default: 1000 * MS,
    addedAfterFirstRelease: true,
    scope: 'eachClient',
  },
  {
    id: 'retries',
    label: 'Retry limit',
    unit: 'count',
    min: 0,
    max: 10,
    step: 1,
    default: 0,
    addedAfterFirstRelease: true,
    scope: 'eachClient',
  },
  {
    id: 'maxSessions',
    label: 'Session limit',
    unit: 'count',
    min: 1,
    max: 100,
    step: 1,
    default: 50,
    addedAfterFirstRelease: true,
    scope: 'clients',
  },
  {
    id: 'driftBound',
    label: 'Clock drift bound',
    unit: 'perMille',
    min: 0,
    max: 4000,
    step: 10,
    default: 100,
    addedAfterFirstRelease: true,
    scope: 'clients',
  },
] as const satisfies readonly Definition[];

export type SettingId = (typeof SETTINGS)[number]['id'];
type OptionalSettingId = Extract<(typeof SETTINGS)[number], { readonly addedAfterFirstRelease: true }>['id'];

export type ClientSettingId = Extract<(typeof SETTINGS)[number], { readonly scope: 'eachClient' }>['id'];

/** The value of every setting. */
export type Settings = Readonly<Record<SettingId, number>>;
/** As a run stores them: settings that were added after the first release are omitted when they have their default. */
export type RunSettings = Omit<Settings, OptionalSettingId> & Partial<Pick<Settings, OptionalSettingId>>;

export type SettingDefinition = Definition &
  (
    | { readonly id: ClientSettingId; readonly scope: 'eachClient' }
    | { readonly id: SettingId; readonly scope?: 'clients' }
  );

const BY_ID: ReadonlyMap<string, SettingDefinition> = new Map(SETTINGS.map((setting) => [setting.id, setting]));

export function findSetting(id: string): SettingDefinition | undefined {
  return BY_ID.get(id);
}

export const DEFAULT_SETTINGS: Settings = Object.fromEntries(
  SETTINGS.map((setting) => [setting.id, setting.default]),
) as unknown as Settings;

const FORMATTERS: Readonly<Record<SettingUnit, (value: number) => string>> = {
  ms: (value) => `${value / MS} ms`,
  perMille: (value) => `${value / 10}%`,
  perSecond: (value) => `${value} per second`,
  count: String,
  entries: (value) => (value === 1 ? '1 entry' : `${value} entries`),
};

/** Formats a value with its unit: `5 ms`, `2.5%`, `100 entries`. */
export const formatSetting = (setting: SettingDefinition, value: number): string => FORMATTERS[setting.unit](value);

/** Returns an error message if the value is not valid for the setting, otherwise null. */
export function settingProblem(setting: SettingDefinition, value: unknown): string | null {
  if (typeof value === 'number' && Number.isInteger(value) && value >= setting.min && value <= setting.max) return null;
  return `${setting.label} must be between ${formatSetting(setting, setting.min)} and ${formatSetting(setting, setting.max)}.`;
}

/** Returns the stored form of the settings. Missing values get their defaults. */
export function toRunSettings(settings: Partial<Settings>): RunSettings {
  const entries = SETTINGS.map(
    (setting: SettingDefinition) => [setting, settings[setting.id] ?? setting.default] as const,
  );
  const storedEntries = entries.filter(
    ([setting, value]) => setting.addedAfterFirstRelease !== true || value !== setting.default,
  );
  return Object.fromEntries(storedEntries.map(([{ id }, value]) => [id, value])) as unknown as RunSettings;
}
