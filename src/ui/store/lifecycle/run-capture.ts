/**
 * What has to be kept of a run so that another worker can show it as it is: after a reload, after a death, after the look
 * at another run. Of the branches that are not shown the worker tells, whenever they have changed.
 */
import type { BranchId, StoredBranches, Moment } from '../../../history/index.ts';
import type { Micros, Run } from '../../../sim/state/types.ts';
import type { Parts } from '../parts.ts';
import type { Bookmark } from '../run/state.ts';
import type { OpenScenario } from '../scenarios/state.ts';
import type { State } from '../state.ts';

export interface StoredRun {
  /** The branch that is shown, as a run of its own. */
  readonly run: Run;
  readonly at: Micros;
  /** Events taken, where that is known: while playing it is not. */
  readonly events?: number;
  /** Events taken at exactly `at`, where that is known instead. */
  readonly taken?: number;
  readonly known: Moment;
  readonly branch: BranchId;
  /** All branches, where there are several; from storage they are read by the worker. */
  readonly branches: unknown;
  readonly bookmarks: readonly Bookmark[];
  /** What it began as. */
  readonly scenario: OpenScenario | null;
}

export interface RunCapture {
  /** Null when there is no run yet. */
  present(): StoredRun | null;
  /** Whether `present` has all branches. */
  isWhole(): boolean;
  /** All of them, asked for where `present` does not have them; null where there is one alone. */
  branches(): Promise<StoredBranches | null>;
}

export function createRunCapture(parts: Parts): RunCapture {
  const { getState, subscribe } = parts.store;
  let told: StoredBranches | null = null;

  async function refresh(): Promise<void> {
    const { branches } = getState();
    if (branches.length < 2) return void (told = null);
    const answer = await parts.session.ask({ type: 'keep' });
    if (answer?.type === 'kept' && getState().branches === branches) told = answer.branches;
  }
  subscribe((state, before) => {
    if (state.branches !== before.branches) void refresh();
  });

  const isWhole = () => {
    const { branches, branch } = getState();
    return branches.length < 2 || withShown(getState(), told)?.shown === branch;
  };

  return {
    present: () => storedRun(getState(), told),
    isWhole,
    async branches() {
      if (!isWhole()) await refresh();
      return withShown(getState(), told);
    },
  };
}

function storedRun(state: State, told: StoredBranches | null): StoredRun | null {
  const { run, clock, events, playing, end, branch, bookmarks, lesson } = state;
  const scenario = lesson?.told ?? state.scenario;
  if (run === null) return null;
  const place = playing ? { at: clock } : { at: clock, events };
  return { run, ...place, known: end, branch, branches: withShown(state, told), bookmarks, scenario };
}

/** The branch that is shown has changed since: of it the page knows more than it was told. */
function withShown({ run, end, branch, branches }: State, told: StoredBranches | null): StoredBranches | null {
  if (run === null || branches.length < 2 || !told?.list.some(({ id }) => id === branch)) return null;
  const list = told.list.map((one) =>
    one.id === branch ? { ...one, end, commands: run.commands.slice(one.shared) } : one,
  );
  return { ...told, list, shown: branch };
}
