/** Commands that change settings, options and rules during a run. */
import { MUTANT_IDS, MUTANT_RULES, type MutantId } from '../../raft/mutants/index.ts';
import { OPTION_IDS, optionOf, type PresetId, presetNamed, PRESETS } from '../settings/options.ts';
import { DEFAULT_READ_MODE, READ_MODE_IDS, readModeOf } from '../settings/read-modes.ts';
import { findSetting, formatSetting, settingProblem, SETTINGS } from '../settings/settings.ts';
import { defineCommand } from './define.ts';
import { FIRST_CLIENT } from './params.ts';

const CLIENT_SETTINGS = SETTINGS.filter((setting) => 'of' in setting && setting.of === 'eachClient');

export const SETTING_COMMANDS = [
  defineCommand({
    id: 'setDial',
    label: 'Turn a dial',
    subject: 'dial',
    key: '',
    params: [
      { name: 'dial', type: 'choice', label: 'Dial', choices: SETTINGS.map(({ id }) => id), default: SETTINGS[0].id },
      // Each setting has its own range, which `problem` checks.
      { name: 'value', type: 'integer', label: 'Value', min: 0, max: Math.max(...SETTINGS.map(({ max }) => max)) },
    ],
    problem: ({ dial, value }) => settingProblem(findSetting(dial)!, value),
    help: 'Changes the world from now on; what is on its way keeps the fate it was sent with.',
    sentence: ({ dial, value }) =>
      `You set ${lowerFirst(findSetting(dial)!.label)} to ${formatSetting(findSetting(dial)!, value)}.`,
    summary: () => 'Dial turned',
    consequence: 'It holds for what comes from now on.',
  }),
  defineCommand({
    id: 'setClientDial',
    label: 'Turn a dial of one client',
    subject: 'dial',
    key: '',
    params: [
      { name: 'client', type: 'client', label: 'Client' },
      {
        name: 'dial',
        type: 'choice',
        label: 'Dial',
        choices: CLIENT_SETTINGS.map(({ id }) => id),
        default: 'writeRate',
      },
      {
        name: 'value',
        type: 'integer',
        label: 'Value',
        min: 0,
        max: Math.max(...CLIENT_SETTINGS.map(({ max }) => max)),
      },
    ],
    problem: ({ dial, value }) => settingProblem(findSetting(dial)!, value),
    help: 'One client gets a rate, a timeout or a number of retries of its own, until that dial is turned for all.',
    sentence: ({ client = FIRST_CLIENT, dial, value }) =>
      `You set ${findSetting(dial)!.label.toLowerCase()} to ${formatSetting(findSetting(dial)!, value)} for C${client}.`,
    summary: () => 'Dial turned',
    consequence: 'It holds for what comes from now on.',
  }),
  defineCommand({
    id: 'setClock',
    label: 'Switch the clock',
    subject: 'clock',
    key: '',
    params: [{ name: 'clock', type: 'choice', label: 'Clock', choices: ['manual', 'auto'], default: 'manual' }],
    help: 'By hand nothing happens unless you choose it; when the clock runs, what waited sets out anew.',
    sentence: ({ clock }) =>
      clock === 'manual' ? 'You take the clock into your own hands.' : 'You let the clock run.',
    summary: ({ clock }) => (clock === 'manual' ? 'Clock by hand' : 'Clock runs'),
    consequence: '',
  }),
  defineCommand({
    id: 'setOption',
    label: 'Switch an option',
    subject: 'option',
    key: '',
    params: [
      { name: 'option', type: 'choice', label: 'Option', choices: OPTION_IDS, default: OPTION_IDS[0]! },
      { name: 'state', type: 'choice', label: 'State', choices: ['on', 'off'], default: 'on' },
    ],
    help: 'All servers follow it from now on. The five safety properties never depend on it; whether the cluster stays available, and what clients can rely on, may.',
    sentence: ({ option, state }) => `You switch ${optionOf(option).label} ${state}.`,
    summary: ({ option, state }) => `${optionOf(option).label} ${state}`,
    consequence: '',
  }),
  defineCommand({
    id: 'setPreset',
    label: 'Choose a preset',
    subject: 'option',
    key: '',
    params: [
      { name: 'preset', type: 'choice', label: 'Preset', choices: PRESETS.map(({ id }) => id), default: PRESETS[0].id },
    ],
    help: 'Sets several options to resemble the paper, etcd or hashicorp/raft. A preset sets only these options, and is not a full model of a real system.',
    sentence: ({ preset }) => `You set all options ${presetPhrase(preset)}.`,
    summary: ({ preset }) => presetNamed(preset).label,
    consequence: '',
  }),
  defineCommand({
    id: 'setReads',
    label: 'Choose how clients read',
    subject: 'option',
    key: '',
    params: [{ name: 'way', type: 'choice', label: 'Way', choices: READ_MODE_IDS, default: DEFAULT_READ_MODE }],
    help: 'All clients read so from now on. Reading by lease switches on what it needs: leases, loyal voters and CheckQuorum.',
    sentence: ({ way }) =>
      `You let clients read ${readModeOf(way).how}${way === 'lease' ? ', with loyal voters and CheckQuorum' : ''}.`,
    summary: ({ way }) => `Reads: ${readModeOf(way).label}`,
    consequence: '',
  }),
  defineCommand({
    id: 'setRule',
    label: 'Switch a rule',
    subject: 'rule',
    key: '',
    params: [
      { name: 'rule', type: 'choice', label: 'Rule', choices: MUTANT_IDS, default: MUTANT_IDS[0]! },
      { name: 'state', type: 'choice', label: 'State', choices: ['on', 'off'], default: 'on', unsafe: true },
    ],
    help: 'With a rule off, Raft may break its promises; what comes of it shows what the rule is there for.',
    sentence: ({ rule, state }) => `You switch rule ${MUTANT_RULES[rule]} ${state} (${mutantPhrase(rule)}).`,
    summary: ({ rule, state }) => `${MUTANT_RULES[rule]} ${state}`,
    consequence: '',
  }),
] as const;

/** "as in etcd" */
export const presetPhrase = (preset: PresetId): string => lowerFirst(presetNamed(preset).label);

/** "commits by count" */
export const mutantPhrase = (id: MutantId): string => id.replace(/[A-Z]/g, (capital) => ` ${capital.toLowerCase()}`);

const lowerFirst = (text: string): string => `${text[0]!.toLowerCase()}${text.slice(1)}`;
