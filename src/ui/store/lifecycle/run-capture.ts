/**
 * What has to be kept of a run so that another worker can show it as it is: after a reload, after a death, after the look
 * at another run. Of the branches that are not shown the worker tells, whenever they have changed.
 */
import type { StoredBranches } from '../../../history/index.ts';
import type { LessonPolicy } from '../run/lesson-policy.ts';
import type { WorkerSession } from '../run/session.ts';
import type { RunState } from '../run/state.ts';
import type { StoredRun } from '../run/stored-run.ts';
import type { SliceStore } from '../slice.ts';

export interface RunCapture {
  /** Null when there is no run yet. */
  getCurrent(): StoredRun | null;
  /** Whether `getCurrent` has all branches. */
  hasAllBranches(): boolean;
  /** All of them, asked for where `getCurrent` does not have them; null where there is one alone. */
  fetchBranches(): Promise<StoredBranches | null>;
}

interface Dependencies {
  readonly store: SliceStore<RunState>;
  readonly session: Pick<WorkerSession, 'request'>;
  readonly policy: Pick<LessonPolicy, 'getPresentedScenario'>;
}

export function createRunCapture({ store, session, policy }: Dependencies): RunCapture {
  const { getState, subscribe } = store;
  let told: StoredBranches | null = null;

  async function refresh(): Promise<void> {
    const { branches } = getState();
    if (branches.length < 2) return void (told = null);
    const reply = await session.request({ type: 'exportBranches' });
    if (reply?.ok && getState().branches === branches) told = reply.value;
  }
  subscribe((state, before) => {
    if (state.branches !== before.branches) void refresh();
  });

  const hasAllBranches = () => {
    const { branches, branch } = getState();
    return branches.length < 2 || withShown(getState(), told)?.shown === branch;
  };

  return {
    getCurrent: () => storedRun(getState(), told, policy.getPresentedScenario()),
    hasAllBranches,
    async fetchBranches() {
      if (!hasAllBranches()) await refresh();
      return withShown(getState(), told);
    },
  };
}

function storedRun(state: RunState, told: StoredBranches | null, scenario = state.scenario): StoredRun | null {
  const { run, clock, events, playing, end, branch, bookmarks } = state;
  if (run === null) return null;
  const place = playing ? { at: clock } : { at: clock, events };
  return { run, ...place, known: end, branch, branches: withShown(state, told), bookmarks, scenario };
}

/** The branch that is shown has changed since: of it the page knows more than it was told. */
function withShown({ run, end, branch, branches }: RunState, told: StoredBranches | null): StoredBranches | null {
  if (run === null || branches.length < 2 || !told?.list.some(({ id }) => id === branch)) return null;
  const list = told.list.map((one) =>
    one.id === branch ? { ...one, end, commands: run.commands.slice(one.shared) } : one,
  );
  return { ...told, list, shown: branch };
}
