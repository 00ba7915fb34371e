/** Opens the side panel at a setting or option, for buttons and search results elsewhere on the page. */
import type { SettingId } from '../../../sim/settings/settings.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from './state.ts';
import type { ViewActions } from './view.ts';

export function createSettingsNavigation(
  { setState }: SliceStore<ViewState>,
  { openPanel }: Pick<ViewActions, 'openPanel'>,
) {
  return {
    /** Opens Settings > Protocol options. */
    openOptions: (): void => openPanel('options'),
    /** Opens Settings > Network at the client settings. */
    openClientSettings: (): void => openPanel('clients'),
    /** Opens Settings > Network, which then focuses the setting and calls `clearRequestedSetting`. */
    openSetting(requestedSetting: SettingId): void {
      setState({ requestedSetting });
      openPanel('network');
    },
    clearRequestedSetting: (): void => setState({ requestedSetting: null }),
  };
}
