/** Changes how the run is displayed, never the run itself. */
import type { ExplanationQuery } from '../../../history/index.ts';
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import type { FrameViewport } from '../../../workers/simulation/frame/types.ts';
import { createSliceEvent, type SliceStore } from '../slice.ts';
import { PANEL_DESTINATIONS } from './panel-destinations.ts';
import type { PanelDestination, Selection, PointerTool, ViewState } from './state.ts';

export interface ViewActions {
  setLogEditorSize(servers: number): void;
  /** Selects something and switches the side panel to its details. Selecting a message also pauses the run. */
  select(selection: Selection): void;
  /** Like `select`, but keeps the open tab. For lists in the side panel, which would otherwise disappear. */
  selectWithinPanel(selection: Selection): void;
  setPointerTool(tool: PointerTool): void;
  /** Shows the side panel at a tab, or at a part of a tab. */
  openPanel(destination: PanelDestination): void;
  clearRequestedPanelAnchor(): void;
  closeNotesEditor(): void;
  setScenarioQuestionOpen(isOpen: boolean): void;
  setPanelOpen(open: boolean): void;
  setHistoryView(view: ViewState['historyView']): void;
  setTimelineExpanded(isExpanded: boolean | null): void;
  scrollServerRows(rowDelta: number, hiddenRowCount: number): void;
  /**
   * Gives this client priority for a timeline row. `conflictEvent` identifies the linearizability violation at that
   * time, or is -1.
   */
  pinClient(client: number, conflictEvent: number): void;
  setViewAsServer(server: ServerId): void;
  /** Opens the list of rules at this rule; '' closes the rule. */
  openRule(rule: RuleId | ''): void;
  /** Opens Why? with this question; null returns to the selection. */
  askWhy(question: ExplanationQuery | null): void;
  setSingleView(view: ViewState['singleView']): void;
  setPictureShown(isShown: boolean): void;
  setTheme(theme: ViewState['theme']): void;
  setReducedMotion(on: boolean): void;
  setCharacterShortcutsEnabled(on: boolean): void;
  setAnnouncementLevel(verbosity: ViewState['announcementLevel']): void;
  openDialog(dialog: ViewState['dialog']): void;
  /** Sets the last log index that is shown; 0 follows the end of the longest log. */
  setLastVisibleLogIndex(index: number): void;
}

export interface ViewSlice {
  readonly actions: ViewActions;
  /** The part of the cluster that is on screen. The worker uses it to keep frames small. */
  getViewport(clusterSize: number): FrameViewport;
  /** The user scrolled the logs or selected a server, so the last frame may lack data that is now on screen. */
  onViewportChange(listener: () => void): void;
  onMessageSelect(listener: () => void): void;
}

const LOG_COLUMNS = 40;
const MAX_MESSAGES = 100;
/** From this many servers on, only the selected server's messages are drawn, because more would be unreadable. */
const LARGE_CLUSTER_SIZE = 26;

export function createView({ getState, setState }: SliceStore<ViewState>): ViewSlice {
  const viewportChange = createSliceEvent();
  const messageSelect = createSliceEvent();
  let logEnd = 0;

  function getViewport(clusterSize: number): FrameViewport {
    const { selection } = getState();
    const inspectedServer = selection.kind === 'server' ? selection.server : 0;
    const messageFilterServer = clusterSize >= LARGE_CLUSTER_SIZE ? inspectedServer : 0;
    return {
      logEnd,
      logColumns: LOG_COLUMNS,
      messageFilterServer,
      inspectedServer,
      maxMessages: MAX_MESSAGES,
    };
  }

  function selectWithinPanel(selection: Selection): void {
    // A new selection clears the explicit question, so that Why? explains the selection.
    setState({ selection, explanationQuery: null });
    if (selection.kind === 'server') viewportChange.emit();
    if (selection.kind === 'message') messageSelect.emit();
  }

  function openPanel(destination: PanelDestination): void {
    setState({ panelOpen: true, requestedPanelAnchor: null, ...PANEL_DESTINATIONS[destination] });
  }

  const actions: ViewActions = {
    setLogEditorSize: (logEditorSize) => setState({ logEditorSize }),
    select(selection) {
      selectWithinPanel(selection);
      if (selection.kind !== 'none') setState({ panelTab: 'details' });
    },
    selectWithinPanel,
    setPointerTool: (pointerTool) => setState({ pointerTool }),
    openPanel,
    clearRequestedPanelAnchor: () => setState({ requestedPanelAnchor: null }),
    closeNotesEditor: () => setState({ isNotesEditorOpen: false }),
    setScenarioQuestionOpen: (isScenarioQuestionOpen) => setState({ isScenarioQuestionOpen }),
    setPanelOpen: (panelOpen) => setState({ panelOpen }),
    setHistoryView: (historyView) => setState({ historyView }),
    setTimelineExpanded: (isTimelineExpanded) => setState({ isTimelineExpanded }),
    scrollServerRows: (rowDelta, hiddenRowCount) =>
      setState({ firstServerRow: Math.max(0, Math.min(hiddenRowCount, getState().firstServerRow + rowDelta)) }),
    pinClient: (client, conflictEvent) => setState({ pinnedClient: { client, conflictEvent } }),
    setViewAsServer: (viewAsServer) => setState({ viewAsServer }),
    openRule(selectedRule) {
      setState({ selectedRule });
      if (selectedRule !== '') openPanel('rules');
    },
    askWhy(explanationQuery) {
      setState({ explanationQuery });
      if (explanationQuery !== null) openPanel('why');
    },
    setSingleView: (singleView) => setState({ singleView }),
    setPictureShown: (isPictureShown) => setState({ isPictureShown }),
    setTheme: (theme) => setState({ theme }),
    setReducedMotion: (reducedMotion) => setState({ reducedMotion }),
    setCharacterShortcutsEnabled: (characterShortcutsEnabled) => setState({ characterShortcutsEnabled }),
    setAnnouncementLevel: (announcementLevel) => setState({ announcementLevel }),
    openDialog: (dialog) => setState({ dialog }),
    setLastVisibleLogIndex(index) {
      logEnd = Math.max(0, Math.floor(index));
      viewportChange.emit();
    },
  };

  return { actions, getViewport, onViewportChange: viewportChange.subscribe, onMessageSelect: messageSelect.subscribe };
}
