/** Changes how the page looks at the run, never the run itself. */
import type { RuleId } from '../../../raft/catalog/index.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import type { ExplanationQuery } from '../../../history/index.ts';
import type { FrameViewport } from '../../../workers/simulation/frame/types.ts';
import type { Parts } from '../parts.ts';
import type { ModelCheckPreset, Notice, PanelTab, Selection, StageTool, ViewState } from './state.ts';

export interface ViewActions {
  setPage(page: ViewState['page']): void;
  /** Opens "Can this happen?". */
  askAllRuns(ask?: ModelCheckPreset): void;
  setLogsToSet(servers: number): void;
  select(selection: Selection): void;
  setTool(tool: StageTool): void;
  setPanelTab(tab: PanelTab): void;
  /** The same from anywhere: phones show the side panel as a view of its own. */
  openPanel(tab: PanelTab): void;
  setPanelOpen(open: boolean): void;
  setDock(dock: ViewState['dock']): void;
  setViewAs(server: ServerId): void;
  /** Opens the Rules panel at this rule; '' closes the rule. */
  openRule(rule: RuleId | ''): void;
  /** Opens Why? with this question; null returns to the selection. */
  askWhy(question: ExplanationQuery | null): void;
  setPhoneView(view: ViewState['phoneView']): void;
  setTheme(theme: ViewState['theme']): void;
  setReducedMotion(on: boolean): void;
  setSingleKeys(on: boolean): void;
  setVerbosity(verbosity: ViewState['verbosity']): void;
  openDialog(dialog: ViewState['dialog']): void;
  /** The last index of the logs that are shown; 0 follows the longest log. */
  setLogEnd(index: number): void;
  /** A sentence of the page itself; with an act it stays until it is answered. */
  say(text: string, act?: Notice['act']): void;
  dismissNotice(id: number): void;
  dismissHint(): void;
  /** Says aloud how the run stands. */
  sayState(): void;
}

export interface ViewSlice extends ViewActions {
  /** What the page looks at, as the worker needs to know it to keep its frames small. */
  port(): FrameViewport;
}

const LOG_COLUMNS = 40;
const MOST_MESSAGES = 100;
/** From so many servers on, lines are drawn for the selection only (design §2). */
const BIG = 26;

export function createView(parts: Parts): ViewSlice {
  const { getState, setState } = parts.store;
  let logEnd = 0;
  /** Where the run was that played when a page came to lie over it. */
  let waiting: { readonly epoch: number; readonly jumps: number } | null = null;

  return {
    port() {
      const { selection, size } = getState();
      const inspected = selection.kind === 'server' ? selection.server : 0;
      const selected = size >= BIG ? inspected : 0;
      return { logEnd, logColumns: LOG_COLUMNS, selected, inspected, maxMessages: MOST_MESSAGES };
    },
    setPage(page) {
      const { playing, epoch, jumps, page: before } = getState();
      // Nobody sees what happens below a page: the run waits, and goes on when the reader comes back to it.
      if (page !== 'run' && (playing || before === 'run')) waiting = playing ? { epoch, jumps } : null;
      if (page !== 'run' && playing) parts.player.pause();
      if (page === 'run' && waiting?.epoch === epoch && waiting.jumps === jumps) parts.player.play();
      if (page === 'run') waiting = null;
      setState({ page, asked: null });
    },
    askAllRuns(ask = {}) {
      // A new object, so that the same question is answered anew while the page is open.
      setState({ ask: { ...ask } });
      parts.actions.setPage('asking');
    },
    setLogsToSet: (logsToSet) => setState({ logsToSet }),
    // A new selection answers for itself: Why? turns to it.
    select(selection) {
      setState({ selection, question: null });
      // Of the others less is told.
      if (selection.kind === 'server') parts.player.look();
    },
    setTool: (tool) => setState({ tool }),
    setPanelTab: (panelTab) => setState({ panelTab, panelOpen: true }),
    openPanel: (panelTab) =>
      setState({ panelTab, panelOpen: true, phoneView: panelTab === 'events' ? 'events' : 'more' }),
    setPanelOpen: (panelOpen) => setState({ panelOpen }),
    setDock: (dock) => setState({ dock }),
    setViewAs: (viewAs) => setState({ viewAs }),
    openRule: (rule) =>
      setState(rule === '' ? { rule } : { rule, panelTab: 'rules', panelOpen: true, phoneView: 'more' }),
    askWhy: (question) =>
      setState(question === null ? { question } : { question, panelTab: 'why', panelOpen: true, phoneView: 'more' }),
    setPhoneView: (phoneView) => setState({ phoneView }),
    setTheme: (theme) => setState({ theme }),
    setReducedMotion: (reducedMotion) => setState({ reducedMotion }),
    setSingleKeys: (singleKeys) => setState({ singleKeys }),
    setVerbosity: (verbosity) => setState({ verbosity }),
    openDialog: (dialog) => setState({ dialog }),
    setLogEnd(index) {
      logEnd = Math.max(0, Math.floor(index));
      parts.player.look();
    },
    say: (text, act) => parts.notices.say('info', text, '', act),
    dismissNotice: (id) => parts.notices.dismiss(id),
    dismissHint: () => parts.hint.dismiss(),
    sayState: () => parts.narration.sayState(),
  };
}
