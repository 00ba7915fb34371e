/**
 * Which step of a scenario the present stands at, and how far the shown line is what the scenario tells: as far as the
 * acts are the same, whichever rules are switched.
 */
import type { StoryStep } from '../../../formats/scenario/index.ts';
import type { BranchId, BranchInfo } from '../../../history/index.ts';
import type { RunCommand } from '../../../sim/state/types.ts';
import type { RunState } from './state.ts';

/** The first acts that are not the same in the scenario and in the shown line; undefined for one that has no more. */
interface Divergence {
  readonly told: RunCommand | undefined;
  readonly done: RunCommand | undefined;
}
const SAME: Divergence = { told: undefined, done: undefined };

const isNotRuleSwitch = ({ name }: RunCommand): boolean => name !== 'setRule';
const isSame = (a: RunCommand | undefined, b: RunCommand | undefined): boolean =>
  a !== undefined && b !== undefined && keyOf(a) === keyOf(b);

/** Where the acts part. Another rule changes what comes of an act, but not who does what when. */
export function findDivergence(told: readonly RunCommand[], done: readonly RunCommand[]): Divergence {
  if (told === done) return SAME;
  const [ours, theirs] = [told.filter(isNotRuleSwitch), done.filter(isNotRuleSwitch)];
  const at = Array.from({ length: Math.max(ours.length, theirs.length) }).findIndex(
    (_, i) => !isSame(ours[i], theirs[i]),
  );
  return at === -1 ? SAME : { told: ours[at], done: theirs[at] };
}

/** Of what was done in a line, that which its scenario did not do. */
export function countUserCommands(told: readonly RunCommand[], done: readonly RunCommand[]): number {
  const all = new Set(told.map(keyOf));
  return done.filter((command) => !all.has(keyOf(command))).length;
}
const keyOf = ({ at, name, args }: RunCommand): string => JSON.stringify([at, name, args]);

let asked: readonly unknown[] = [];
let known = SAME;
/** The same question is asked with every picture. */
function getDivergence({ scenario, run }: Pick<RunState, 'scenario' | 'run'>): Divergence {
  if (scenario === null || run === null) return SAME;
  if (asked[0] !== scenario.acts || asked[1] !== run.commands) {
    asked = [scenario.acts, run.commands];
    known = findDivergence(scenario.acts, run.commands);
  }
  return known;
}

const isBefore = ({ moment: { now } }: StoryStep, { told, done }: Divergence): boolean =>
  now < (told?.at ?? Infinity) && now <= (done?.at ?? Infinity);

/** Whether the shown line comes to this step. */
export const isStepOnBranch = (state: Pick<RunState, 'scenario' | 'run'>, step: StoryStep): boolean =>
  isBefore(step, getDivergence(state));

/** Whether the shown line is the scenario as it was written, with no act and no rule of the reader's own. */
export const isScenarioUnchanged = (state: Pick<RunState, 'scenario' | 'run'>): boolean =>
  state.scenario?.acts.length === state.run?.commands.length && getDivergence(state) === SAME;

/** The steps that belong to the shown line too, as far as it is known: numbers of events and all. */
export function getBranchStory(state: BranchState & Pick<RunState, 'run' | 'end'>): readonly StoryStep[] {
  const most = Math.min(state.end.events, countEventsSharedWithScenario(state));
  return (state.scenario?.story ?? []).filter((step) => step.moment.events <= most && isStepOnBranch(state, step));
}

/** The shown branch, what it forks from, and so on, up to the one that forks from nobody. */
function ancestry(branches: readonly BranchInfo[], shown: BranchId): readonly BranchInfo[] {
  const branch = branches.find(({ id }) => id === shown);
  return branch === undefined ? [] : [branch, ...ancestry(branches, branch.parent)];
}

/** The branch that all others come from: it forks from nobody. 0 where there are no branches. */
export const getRootBranch = (branches: readonly BranchInfo[], shown: BranchId): BranchId =>
  ancestry(branches, shown).at(-1)?.id ?? 0;

/** Up to how many events the shown branch has those of another one, number by number. */
export function countSharedEvents(
  branches: readonly BranchInfo[],
  shown: BranchId,
  other: BranchId = getRootBranch(branches, shown),
): number {
  const [ours, theirs] = [ancestry(branches, shown), ancestry(branches, other)];
  const apart = [...ours.filter((one) => !theirs.includes(one)), ...theirs.filter((one) => !ours.includes(one))];
  return Math.min(Infinity, ...apart.map(({ fork }) => fork.events));
}

type BranchState = Pick<RunState, 'scenario' | 'branches' | 'branch'>;

/** The branch that the scenario tells; where that is gone, the first. */
export function getScenarioBranch({ scenario, branches, branch }: BranchState): BranchId {
  return branches.find(({ id }) => id === scenario?.branch)?.id ?? getRootBranch(branches, branch);
}

export const countEventsSharedWithScenario = (state: BranchState): number =>
  countSharedEvents(state.branches, state.branch, getScenarioBranch(state));

type PositionState = BranchState & Pick<RunState, 'run' | 'events' | 'clock'>;

/** The step that is told now; -1 for none. */
export function getCurrentStep(state: PositionState): number {
  const { scenario, events, clock } = state;
  if (scenario === null) return -1;
  const where = getDivergence(state);
  // Elsewhere the same acts have other numbers: the switch of a rule is an event, too.
  const most = events <= countEventsSharedWithScenario(state) ? events : Infinity;
  return scenario.story.findLastIndex(
    (step) => step.moment.events <= most && step.moment.now <= clock && isBefore(step, where),
  );
}

/** The reader has left the story: acted before its end, or gone on without an act of it. */
export function hasLeftScenario(state: PositionState & Pick<RunState, 'takenNow'>): boolean {
  const { scenario, clock, takenNow } = state;
  if (scenario === null) return false;
  const { told, done } = getDivergence(state);
  const acted = done !== undefined && (done.at < clock || (done.at === clock && done.after < takenNow));
  const missed = told !== undefined && told.at <= clock;
  return (acted || missed) && scenario.story.some((step) => !isBefore(step, { told, done }));
}
