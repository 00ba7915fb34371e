/** What the page has asked of its simulation worker. The functions run in the page, so they can use nothing else in this file. */
import type { Frame } from '#frame/types.ts';
import type { RpcReplyMessage, RpcRequestMessage } from '#workers/rpc/types.ts';
import type { SimulationRequest } from '#workers/simulation/protocol.ts';

/** Stands for a version of a run by its seed and by the time of each command. */
export interface RunOutline {
  readonly seed: number;
  readonly times: readonly number[];
}

export interface RunActivity {
  readonly openRun: RunOutline | null;
  readonly storedRun: RunOutline | null;
  /** Since the last `resetRunActivity`: the open run just after the user's last command or step. */
  readonly runAfterAction: RunOutline | null;
  /** Since then: whether a run was changed in another way, as by Undo or a caption. */
  readonly hasEdit: boolean;
  /** Since then: whether the user has discarded a run with unsaved changes. */
  readonly hasDiscarded: boolean;
  /** Whether the user has declined the offer since the page loaded or the last action. */
  readonly isOfferDeclined: boolean;
  readonly isOfferShown: boolean;
  readonly isInPlayground: boolean;
  /** Whether the run is that of a slide's what-if, of an assignment, of a student's code or of an embed. */
  readonly isRunLent: boolean;
}

type RecordedActivity = Pick<
  RunActivity,
  'openRun' | 'runAfterAction' | 'hasEdit' | 'hasDiscarded' | 'isOfferDeclined'
>;

declare global {
  interface Window {
    runActivity: RecordedActivity;
  }
}

export function trackRunActivity(): void {
  const ACTION = /^(runCommand|take\w*Step)$/;
  const EDIT = /^(undo|redo|delete\w+|add\w+|changeBranch|replay\w+|playStoryText)$/;
  window.runActivity = {
    openRun: null,
    runAfterAction: null,
    hasEdit: false,
    hasDiscarded: false,
    isOfferDeclined: false,
  };
  const record = (changes: Partial<RecordedActivity>): void => void Object.assign(window.runActivity, changes);

  function recordReply(request: SimulationRequest, { run, commands, historyVersion }: Partial<Frame>): void {
    const { openRun } = window.runActivity;
    const timesOf = (list: readonly { readonly at: number }[]): number[] => list.map(({ at }) => at);
    // Other replies than frames can have a run too, such as a task's.
    if (run && historyVersion !== undefined) record({ openRun: { seed: run.seed, times: timesOf(run.commands) } });
    if (EDIT.test(request.type)) record({ hasEdit: true });
    if (!commands || !openRun) return;
    const changedRun = {
      ...openRun,
      times: [...openRun.times.slice(0, commands.keptCount), ...timesOf(commands.added)],
    };
    record({ openRun: changedRun });
    if (ACTION.test(request.type) && commands.added.some(({ name }) => name !== 'setClock'))
      record({ runAfterAction: changedRun, isOfferDeclined: false });
  }

  /** Write Raft starts a second one later. */
  let simulation: Worker | undefined;
  const setSimulation = (worker: Worker): void => void (simulation ??= worker);
  window.Worker = class extends Worker {
    private readonly requests = new Map<number, SimulationRequest>();
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      this.addEventListener('message', ({ data }: MessageEvent<RpcReplyMessage<{ value?: Partial<Frame> }>>) => {
        const request = this.requests.get(data.id);
        if (this === simulation && request && data.reply.value) recordReply(request, data.reply.value);
      });
    }
    override postMessage(message: RpcRequestMessage<SimulationRequest>): void {
      if (/^(open|restore)Run$/.test(message.request.type)) setSimulation(this);
      this.requests.set(message.id, message.request);
      super.postMessage(message);
    }
  };
  function recordClick({ target }: MouseEvent): void {
    const label = (target as Element).closest('button')?.textContent;
    if (label === 'Not now') record({ isOfferDeclined: true });
    if (label === 'Discard') record({ hasDiscarded: true });
  }
  window.addEventListener('click', recordClick, true);
}

export function resetRunActivity(): void {
  Object.assign(window.runActivity, { runAfterAction: null, hasEdit: false, hasDiscarded: false });
}

export function readRunActivity(): RunActivity {
  const stored = JSON.parse(localStorage.getItem('raftarium.run') ?? 'null') as {
    run: { seed: number; commands: { at: number }[]; initial?: unknown };
    bookmarks: unknown[];
    scenario: { isEdited: boolean } | null;
  } | null;
  const isShown = (selector: string): boolean =>
    [...document.querySelectorAll(selector)].some((element) => element.checkVisibility());
  const buttons = [...document.querySelectorAll('button')].map(
    ({ ariaLabel, textContent }) => ariaLabel ?? textContent,
  );
  const hasOwnLogs = stored?.run.initial !== undefined && stored.scenario === null;
  return {
    ...window.runActivity,
    storedRun: stored && { seed: stored.run.seed, times: stored.run.commands.map(({ at }) => at) },
    hasEdit:
      window.runActivity.hasEdit || hasOwnLogs || Boolean(stored?.bookmarks.length || stored?.scenario?.isEdited),
    isOfferShown: isShown('[aria-label="Your last run"]'),
    // A phone has the mode switch in place of the links to the pages.
    isInPlayground:
      document.querySelector('[data-control-id=run][aria-current=page]') !== null || isShown('[aria-label=Mode]'),
    isRunLent:
      buttons.some((name) => /^Back to the (slide|presentation|run)/.test(name.trim())) ||
      /[?&]embed|#(assignment|write-raft)/.test(location.href),
  };
}
