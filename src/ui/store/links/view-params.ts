/** Converts the view state to a link's view parameters. Default values are left out of the link. */
import type { LinkViewState } from '#formats/link/index.ts';
import type { Selection, ViewState } from '../view/state.ts';
import { selectShowsSteps } from '../view/step-mode.ts';
import { NO_SERVER } from '#ui/geometry/server-ids.ts';

export function toViewParams(state: ViewState): LinkViewState {
  const { historyView, viewIfOnlyOneFits, panelTab, settingsSection, selection, viewpointServer, selectedRule } = state;
  // Only the side panel shows a tab, a selection or a rule there.
  if (selectShowsSteps(state) && !state.isPanelRequested) return viewIfOnlyOneFits === 'logs' ? { view: 'logs' } : {};
  const view = historyView === 'spaceTime' ? 'space-time' : viewIfOnlyOneFits === 'logs' ? 'logs' : undefined;
  const selectionParam = selectionText(selection);
  return {
    ...(view && { view }),
    ...(panelTab !== 'details' && { tab: panelTab === 'settings' ? settingsSection : panelTab }),
    ...(selectionParam && { selection: selectionParam }),
    ...(viewpointServer !== NO_SERVER && { viewAsServer: viewpointServer }),
    ...(selectedRule !== '' && { rule: selectedRule }),
  };
}

/** Returns undefined if nothing is selected. */
function selectionText(selection: Selection): string | undefined {
  switch (selection.kind) {
    case 'none':
      return undefined;
    case 'server':
      return `S${selection.server}`;
    case 'client':
      return `C${selection.client}`;
    case 'message':
      return `m${selection.message}`;
    case 'link':
      return `S${selection.from}-S${selection.to}`;
    case 'entry':
      return `S${selection.server}:${selection.index}`;
    case 'event':
      return `e${selection.event}`;
  }
}
