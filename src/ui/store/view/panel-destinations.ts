import type { PanelDestination, ViewState } from './state.ts';

/** The view state that shows each place in the side panel. An anchor is a part of a tab to scroll to. */
export const PANEL_DESTINATIONS: Readonly<Record<PanelDestination, Partial<ViewState>>> = {
  details: { panelTab: 'details' },
  why: { panelTab: 'details', requestedPanelAnchor: 'why' },
  notes: { panelTab: 'details', isNotesEditorOpen: true },
  events: { panelTab: 'events' },
  safety: { panelTab: 'safety' },
  settings: { panelTab: 'settings' },
  network: { panelTab: 'settings', settingsSection: 'network' },
  clients: { panelTab: 'settings', settingsSection: 'network', requestedPanelAnchor: 'clients' },
  options: { panelTab: 'settings', settingsSection: 'options' },
  rules: { panelTab: 'settings', settingsSection: 'rules' },
};
