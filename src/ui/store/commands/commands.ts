/** Does something to the run: every act is a command of the registry. */
import { commandRejectionText } from '../../../sim/index.ts';
import type { CommandArgs, SettingId } from '../../../sim/state/types.ts';
import { whyNoCommand } from '../lessons/restrictions.ts';
import type { Parts } from '../parts.ts';
import { storeText } from '../text.ts';
import { reportRedirect } from './redirects.ts';

export interface CommandActions {
  /** Carry out a command of the registry now; the answer is a sentence when it is refused, '' when done. */
  command(name: string, args: CommandArgs): Promise<string>;
  setDial(dial: SettingId, value: number): Promise<string>;
}

/** Whoever does one of these has more to do, or to wait for. */
const TAKES_STEPS: ReadonlySet<string> = new Set(['replaceServer', 'removeServer']);

export function createCommands(parts: Parts): CommandActions {
  const { getState, setState } = parts.store;

  async function command(name: string, args: CommandArgs): Promise<string> {
    const refused = whyNoCommand(getState());
    if (refused !== '') return refused;
    const { selection, events } = getState();
    const movesAlong = selection.kind === 'event' && selection.event === events - 1;
    const answer = await parts.session.ask({ type: 'command', name, args, view: parts.viewing.port() });
    if (answer?.type === 'failed') return answer.problem.message;
    if (answer?.type !== 'frame') return storeText.workerGone;
    if (answer.frame.refusal !== null) return commandRejectionText(answer.frame.refusal);
    if (name === 'write' || name === 'read') reportRedirect(parts, answer.frame.clients ?? []);
    parts.actions.cancelSearch();
    parts.actions.dismissHint();
    parts.events.refresh();
    // An event that moved along with the present makes way: what is told next is the act.
    if (movesAlong) setState({ selection: { kind: 'none' } });
    if (TAKES_STEPS.has(name) && typeof args.server === 'number') lookAt(args.server);
    return '';
  }

  /** Inspect tells how far it is and what comes next. */
  function lookAt(server: number): void {
    if (getState().panelTab === 'inspect') return;
    parts.actions.select({ kind: 'server', server });
    parts.actions.setPanelTab('inspect');
  }

  return {
    command,
    // A slider that is let go where it was has done nothing.
    setDial: async (dial, value) =>
      getState().network.dials[dial] === value ? '' : command('setDial', { dial, value }),
  };
}
