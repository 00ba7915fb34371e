/** Does something to the run: every act is a command of the registry. */
import type { CommandArgs } from '../../../sim/commands/params.ts';
import { type CommandFunction, type CommandName, commandRejectionText } from '../../../sim/index.ts';
import type { SettingId } from '../../../sim/settings/settings.ts';
import type { EventList } from '../commentary/event-list.ts';
import type { HintActions } from '../commentary/hint.ts';
import type { LifecycleState } from '../lifecycle/state.ts';
import type { Notices } from '../notices/notices.ts';
import type { SearchActions } from '../playback/time-search.ts';
import type { LessonPolicy } from '../run/lesson-policy.ts';
import type { WorkerSession } from '../run/session.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';
import type { ViewSlice } from '../view/view.ts';
import { reportRedirect } from './redirects.ts';

export interface CommandActions {
  /** Carry out a command of the registry now; the answer is a sentence when it is refused, '' when done. */
  readonly command: CommandFunction<Promise<string>>;
  changeSetting(dial: SettingId, value: number): Promise<string>;
}

/** Whoever does one of these has more to do, or to wait for. */
const TAKES_STEPS: ReadonlySet<CommandName> = new Set(['replaceServer', 'removeServer']);

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & LifecycleState>;
  readonly notices: Notices;
  readonly view: ViewSlice;
  readonly session: Pick<WorkerSession, 'request'>;
  readonly search: Pick<SearchActions, 'cancelSearch'>;
  readonly eventList: Pick<EventList, 'refresh'>;
  readonly hint: HintActions;
  readonly policy: Pick<LessonPolicy, 'whyNoCommand'>;
}

export function createCommands({
  store,
  notices,
  view,
  session,
  search,
  eventList,
  hint,
  policy,
}: Dependencies): CommandActions {
  const { getState, setState } = store;

  async function command(name: CommandName, args: CommandArgs): Promise<string> {
    const refused = policy.whyNoCommand();
    if (refused !== '') return refused;
    const { selection, events, size } = getState();
    const movesAlong = selection.kind === 'event' && selection.event === events - 1;
    const reply = await session.request({ type: 'runCommand', name, args, view: view.getViewport(size) });
    if (!reply?.ok) return reply?.error.message ?? storeText.workerGone;
    if (reply.value.rejection !== null) return commandRejectionText(reply.value.rejection);
    if (name === 'write' || name === 'read') reportRedirect(store, notices, reply.value.clients ?? []);
    search.cancelSearch();
    hint.dismissHint();
    eventList.refresh();
    // An event that moved along with the present makes way: what is told next is the act.
    if (movesAlong) setState({ selection: { kind: 'none' } });
    if (TAKES_STEPS.has(name) && typeof args.server === 'number') lookAt(args.server);
    return '';
  }

  /** Inspect tells how far it is and what comes next. */
  function lookAt(server: number): void {
    if (getState().panelTab === 'inspect') return;
    view.actions.select({ kind: 'server', server });
    view.actions.setPanelTab('inspect');
  }

  return {
    command,
    // A slider that is let go where it was has done nothing.
    changeSetting: async (dial, value) =>
      getState().network.dials[dial] === value ? '' : command('setDial', { dial, value }),
  };
}
