import type { SettingId } from '../../../sim/index.ts';
import { catalog, useStore } from '../../store/index.ts';
import { SettingRow, settingEffectNotes } from '../side-panel/shared/SettingRow.tsx';

/** Shows the settings that a task needs, because the lesson has replaced the side panel that normally holds them. */
export function TaskSettings({ ids }: { readonly ids: readonly SettingId[] }) {
  const settings = useStore((state) => state.network.settings);
  const effectNotes = settingEffectNotes(settings);
  return catalog.settings
    .filter(({ id }) => ids.includes(id))
    .map((setting) => (
      <SettingRow
        key={setting.id}
        setting={setting}
        value={settings[setting.id]}
        effectNote={effectNotes[setting.id] ?? ''}
      />
    ));
}
