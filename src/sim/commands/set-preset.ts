import { matchesPreset, PRESETS, presetNamed, type PresetId, optionValuesOf } from '../settings/options.ts';
import { atApplySwitchRejection } from '../command-handlers/at-apply-guard.ts';
import { defineCommand } from './define.ts';
import { rejectCommand } from '../command-handlers/preconditions.ts';
import { switchOptions } from './set-option.ts';

export const setPreset = defineCommand({
  id: 'setPreset',
  label: 'Choose a preset',
  subject: 'option',
  key: '',
  params: [
    { name: 'preset', type: 'choice', label: 'Preset', choices: PRESETS.map(({ id }) => id), default: PRESETS[0].id },
  ],
  help: 'Sets several options to resemble the paper, etcd or hashicorp/raft. A preset sets only these options, and is not a full model of a real system.',
  sentence: ({ preset }) => `You set all options ${labelOf(preset)}.`,
  name: ({ preset }) => presetNamed(preset as PresetId).label,
  then: '',
  possible: (world, { preset }) => {
    const wanted = presetNamed(preset as PresetId);
    const now = optionValuesOf(world);
    if (matchesPreset(now, wanted)) return rejectCommand('presetIsSo', { preset: labelOf(preset) });
    return wanted.switches.membersAtApply === now.membersAtApply ? null : atApplySwitchRejection(world);
  },
  apply: (world, { preset }) => {
    switchOptions(world, presetNamed(preset as PresetId).switches);
  },
});

/** "as in etcd" */
function labelOf(preset: string): string {
  const { label } = presetNamed(preset as PresetId);
  return `${label[0]!.toLowerCase()}${label.slice(1)}`;
}
