/** Opens the side panel at a setting or option, for buttons and search results elsewhere on the page. */
import type { SettingId } from '../../../sim/settings/settings.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from './state.ts';
import type { ViewActions } from './view.ts';

export interface SettingsNavigationActions {
  /** Opens Settings > Protocol options. */
  openOptions(): void;
  /** Opens Settings > Network at the client settings. */
  openClientSettings(): void;
  /** Opens Settings > Network, which then focuses the setting and calls `clearRequestedSetting`. */
  openSetting(setting: SettingId): void;
  clearRequestedSetting(): void;
}

export function createSettingsNavigation(
  { setState }: SliceStore<ViewState>,
  { openPanel }: Pick<ViewActions, 'openPanel'>,
): SettingsNavigationActions {
  return {
    openOptions: () => openPanel('options'),
    openClientSettings: () => openPanel('clients'),
    openSetting(requestedSetting) {
      setState({ requestedSetting });
      openPanel('network');
    },
    clearRequestedSetting: () => setState({ requestedSetting: null }),
  };
}
