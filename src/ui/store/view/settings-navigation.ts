/** Opens the side panel at a setting or option, for buttons and search results elsewhere on the page. */
import type { SettingId } from '../../../sim/settings/settings.ts';
import { catalog } from '../catalog.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from './state.ts';
import type { ViewActions } from './view.ts';

export interface SettingsNavigationActions {
  setOptionsExpanded(expanded: boolean): void;
  /** Opens the Rules panel with the run's options expanded. */
  openOptions(): void;
  /** Opens the Inspect panel with a client selected, where all client settings are. */
  openClientSettings(): void;
  /** Opens the panel that contains the setting, which then focuses it and calls `clearRequestedSetting`. */
  openSetting(setting: SettingId): void;
  clearRequestedSetting(): void;
}

export function createSettingsNavigation(
  { getState, setState }: SliceStore<ViewState>,
  { select, openPanel }: Pick<ViewActions, 'select' | 'openPanel'>,
): SettingsNavigationActions {
  function setOptionsExpanded(optionsExpanded: boolean): void {
    setState({ optionsExpanded, showOptionsRequestCount: getState().showOptionsRequestCount + 1 });
  }

  function openClientSettings(): void {
    if (getState().selection.kind !== 'client') select({ kind: 'client', client: 1 });
    openPanel('inspect');
  }

  return {
    setOptionsExpanded,
    openOptions() {
      setOptionsExpanded(true);
      openPanel('rules');
    },
    openClientSettings,
    openSetting(requestedSetting) {
      setState({ requestedSetting });
      // Only the settings that belong to clients have a `scope`.
      if (catalog.settings.find(({ id }) => id === requestedSetting)?.scope) openClientSettings();
      else openPanel('network');
    },
    clearRequestedSetting: () => setState({ requestedSetting: null }),
  };
}
