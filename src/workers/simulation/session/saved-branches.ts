/** Opens a run with all its branches, as the page has kept them. Loaded when there are any. */
import { parseBranches } from '../../../history/branches/parse.ts';
import { type RestoredBranches, restoreBranches } from '../../../history/branches/restore.ts';
import { type Branches, createBranches, type HistoryOptions, shownHistory } from '../../../history/index.ts';
import type { Run } from '../../../sim/index.ts';
import type { StartDeadline } from './session.ts';
import { openHistoryAt, seekToOpenPosition, type OpenPosition } from './stop-conditions.ts';

/** What could not be had again, in sentences. */
interface OpenedBranches {
  readonly branches: Branches;
  readonly lost: readonly string[];
}

/** So many sentences are told. */
const MAX_MESSAGES = 3;

/** Where the branches are of no use, the one that was shown is opened from its run. `budget`: wall milliseconds. */
export function openSavedBranches(
  run: Run,
  wanted: OpenPosition & { readonly branches: unknown },
  startDeadline: StartDeadline,
  budget: number,
  options: HistoryOptions,
): OpenedBranches {
  const { kept, problems } = parseBranches(wanted.branches, run);
  const all = kept === null ? null : restoreBranches(run, kept, startDeadline(budget), options);
  if (all === null) {
    const alone = createBranches(openHistoryAt(run, wanted, startDeadline(budget), options));
    return {
      branches: alone,
      lost: limitMessages([...problems, 'Only the current run was restored, without its other branches.']),
    };
  }
  seekToOpenPosition(shownHistory(all.branches), wanted, startDeadline(budget));
  return { branches: all.branches, lost: limitMessages([...problems, ...losses(all)]) };
}

/** Of the branch that is shown everybody sees how far it is known. */
function losses({ branches, lost, shortened }: RestoredBranches): string[] {
  return [
    ...lost.map((id) => `Branch ${id} could not be restored, because the replay did not reach its fork point.`),
    ...shortened
      .filter((id) => id !== branches.shown)
      .map(
        (id) => `Branch ${id} took too long to replay and was only partly restored. Play the branch to continue it.`,
      ),
  ];
}

function limitMessages(problems: readonly string[]): readonly string[] {
  const others = problems.length - MAX_MESSAGES;
  if (others <= 0) return problems;
  return [
    ...problems.slice(0, MAX_MESSAGES),
    `${others} more ${others === 1 ? 'problem is' : 'problems are'} not listed.`,
  ];
}
