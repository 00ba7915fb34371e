/** What servers do beyond Figure 2, or may leave out of it: each a switch, with its words. The five safety properties never depend on them. */
import type { RuleId } from '../../raft/catalog/index.ts';
import type { RunOptions } from '../state/types.ts';

interface Definition {
  readonly id: string;
  /** The rule that says most about it. */
  readonly rule: RuleId;
  readonly label: string;
  /** What a server does when the option is on. */
  readonly words: string;
  /** On in a new cluster: what the paper describes. */
  readonly default: boolean;
  /** It concerns what clients can rely on, and presets leave it as it is. */
  readonly of?: 'clients';
}

/** In the order in which they are shown. */
export const OPTIONS = [
  {
    id: 'preVote',
    rule: 'PV-1',
    label: 'PreVote',
    words: 'Ask first, and start a new term only if a majority says yes.',
    default: false,
  },
  {
    id: 'checkQuorum',
    rule: 'CQ-1',
    label: 'CheckQuorum',
    words: 'A leader that no majority answers steps down.',
    default: false,
  },
  {
    id: 'stickiness',
    rule: 'CQ-3',
    label: 'Loyal voters',
    words: 'Who hears a leader ignores other candidates.',
    default: false,
  },
  {
    id: 'noop',
    rule: 'EL-6',
    label: 'No-op',
    words: 'A new leader begins its term with an empty entry.',
    default: true,
  },
  {
    id: 'fastBacktrack',
    rule: 'LR-6',
    label: 'Fast back-off',
    words: 'A refusal names the conflict, so the leader steps back a term at a time.',
    default: true,
  },
  {
    id: 'membersAtApply',
    rule: 'LN-4',
    label: 'Members at apply',
    words:
      'A configuration takes effect when it is applied, not when it is appended. Risk: if the leader removes itself and the others never learn that this is committed, elections can deadlock.',
    default: false,
  },
  {
    id: 'sessions',
    rule: 'CL-3',
    label: 'Sessions',
    words: 'Clients number their writes, and each number is executed at most once.',
    default: false,
    of: 'clients',
  },
  {
    id: 'leases',
    rule: 'LL-1',
    label: 'Leases',
    words: 'Answered heartbeats give the leader a lease, if voters are loyal.',
    default: false,
    of: 'clients',
  },
  {
    id: 'monotonicReads',
    rule: 'RI-6',
    label: 'Monotonic reads',
    words: 'No server shows a client an older state than it has seen.',
    default: false,
    of: 'clients',
  },
] as const satisfies readonly Definition[];

export type OptionId = (typeof OPTIONS)[number]['id'];
export const OPTION_IDS: readonly OptionId[] = OPTIONS.map(({ id }) => id);
export const isOptionId = (id: unknown): id is OptionId => OPTION_IDS.some((option) => option === id);

export interface OptionDefinition extends Definition {
  readonly id: OptionId;
}

/** What is on, of all options. */
export type OptionValues = Readonly<Record<OptionId, boolean>>;

type PresetOption = Exclude<(typeof OPTIONS)[number], { readonly of: 'clients' }>;
type PresetSwitches = Pick<OptionValues, PresetOption['id']>;

/** Those that presets set: what servers do among themselves. */
export const PRESET_OPTIONS = OPTIONS.filter((option): option is PresetOption => !('of' in option));

/** In a new cluster. */
export const DEFAULT_OPTIONS = Object.fromEntries(OPTIONS.map((option) => [option.id, option.default])) as OptionValues;

/** Of a world or of a run as it begins. */
export const optionValuesOf = ({ options }: { readonly options: Partial<OptionValues> }): OptionValues =>
  Object.fromEntries(OPTION_IDS.map((id) => [id, options[id] === true])) as OptionValues;

/** The options of a run with these on: what came later than the first runs is absent where it is off. */
export function toRunOptions(on: readonly OptionId[]): Pick<RunOptions, OptionId> {
  const given = OPTIONS.map(({ id, default: usual }) => [id, on.includes(id), usual] as const);
  const told = given.filter(([, isOn, usual]) => isOn || usual);
  return Object.fromEntries(told) as unknown as Pick<RunOptions, OptionId>;
}

/** Whoever hears a leader turns other candidates down: then no server that was cut off or removed deposes it (MC-12). */
export const protectsLeader = ({
  preVote,
  stickiness,
}: Partial<Pick<OptionValues, 'preVote' | 'stickiness'>>): boolean => preVote === true || stickiness === true;

export const optionOf = (id: OptionId): OptionDefinition => OPTIONS.find((option) => option.id === id)!;

/** Combinations of options that resemble a known system. The Options panel lists the remaining differences. */
export const PRESETS = [
  {
    id: 'paper',
    label: 'As in the paper',
    short: 'Paper',
    words: 'Figure 2, without leader stickiness (§6). The no-op (§8) and fast log backtracking (§5.3) are optional.',
    switches: Object.fromEntries(PRESET_OPTIONS.map((option) => [option.id, option.default])) as PresetSwitches,
  },
  {
    id: 'etcd',
    label: 'As in etcd',
    short: 'etcd',
    words: 'Sets only the options below. It is not a full model of etcd.',
    switches: {
      preVote: true,
      checkQuorum: true,
      stickiness: true,
      noop: true,
      fastBacktrack: true,
      membersAtApply: true,
    },
  },
  {
    id: 'hashicorp',
    label: 'As in hashicorp/raft',
    short: 'hashicorp/raft',
    words: 'Sets only the options below. It is not a full model of hashicorp/raft.',
    switches: {
      preVote: true,
      checkQuorum: true,
      stickiness: true,
      noop: true,
      fastBacktrack: false,
      membersAtApply: false,
    },
  },
] as const satisfies readonly {
  readonly id: string;
  readonly label: string;
  /** Among others of its kind. */
  readonly short: string;
  readonly words: string;
  readonly switches: PresetSwitches;
}[];

export type PresetId = (typeof PRESETS)[number]['id'];
export type OptionPreset = (typeof PRESETS)[number];

export const presetNamed = (id: PresetId): OptionPreset => PRESETS.find((preset) => preset.id === id)!;

export const matchesPreset = (switches: PresetSwitches, preset: OptionPreset): boolean =>
  PRESET_OPTIONS.every(({ id }) => preset.switches[id] === switches[id]);

/**
 * The preset that a choice is; undefined for one's own. No-op and fast back-off are options in the paper, too: without
 * them it is as in the paper all the same.
 */
export const presetOf = (switches: PresetSwitches): OptionPreset | undefined =>
  PRESET_OPTIONS.some((option) => !option.default && switches[option.id])
    ? PRESETS.find((preset) => matchesPreset(switches, preset))
    : PRESETS[0];
