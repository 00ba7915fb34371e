/** The dial that the reader has asked for elsewhere: its panel brings it into sight, ready to be typed into. */
import { create } from 'zustand';
import type { SettingId } from '../../sim/state/types.ts';
import { actions, catalog } from '../store/index.ts';
import { openClientSettings } from './clients/client-settings.ts';

export const useRequestedSetting = create<{ readonly dial: SettingId | null }>()(() => ({ dial: null }));

export function openSetting(dial: SettingId): void {
  useRequestedSetting.setState({ dial });
  if (catalog.dials.find(({ id }) => id === dial)?.of) openClientSettings();
  else actions.openPanel('network');
}
