/** Steps that somebody names, found among those that are possible. */
import type { ResponseFate, ModelChoice, ModelMessage } from './choice.ts';
import type { StateSpace, StateRow } from './state-space.ts';
import type { SearchGoal, ModelStep } from './types.ts';

/** A choice, or a request by its ends alone. */
export type ScriptedStep =
  | ModelChoice
  | { readonly do: 'request' | 'send'; readonly flight: Omit<ModelMessage, 'message'>; readonly answer?: ResponseFate };

export interface ScriptResult<Ghost> {
  /** Shorter than the cues where one of them is not possible. */
  readonly run: readonly ModelStep<Ghost>[];
  readonly state: StateRow;
}

export interface SuccessorState<Ghost> {
  readonly step: ModelStep<Ghost>;
  readonly state: StateRow;
}

export function successors<Ghost>(space: StateSpace<Ghost>, state: StateRow): readonly SuccessorState<Ghost>[] {
  const found: SuccessorState<Ghost>[] = [];
  space.each(state, () => found.push({ step: space.taken(), state: space.next.slice() }));
  return found;
}

export function followScript<Ghost>(
  space: StateSpace<Ghost>,
  cues: readonly ScriptedStep[],
  from: StateRow = space.first,
): ScriptResult<Ghost> {
  const run: ModelStep<Ghost>[] = [];
  let state = from;
  for (const cue of cues) {
    const next = successors(space, state).find(({ step }) => matchesPartially(cue, step.choice));
    if (next === undefined) break;
    run.push(next.step);
    state = next.state;
  }
  return { run, state };
}

/** For steps that a program names: one that is not possible is its mistake. */
export function followWholeScript<Ghost>(space: StateSpace<Ghost>, cues: readonly ScriptedStep[]): ScriptResult<Ghost> {
  const followed = followScript(space, cues);
  const { length } = followed.run;
  if (length < cues.length) throw new Error(`Step ${length + 1} cannot happen: ${JSON.stringify(cues[length])}`);
  return followed;
}

/** Whether a step shows what is looked for. */
export const reachesGoal = <Ghost>(
  { matchesState, matchesEvent, matchesStep }: SearchGoal<Ghost>,
  taken: ModelStep<Ghost>,
): boolean =>
  Boolean(matchesState?.(taken.after) || matchesStep?.(taken) || (matchesEvent && taken.events.some(matchesEvent)));

/** Whether all that `said` says is so in `whole`. */
function matchesPartially(said: unknown, whole: unknown): boolean {
  if (typeof said !== 'object' || typeof whole !== 'object' || said === null || whole === null) return said === whole;
  if (Array.isArray(said) && said.length !== (whole as readonly unknown[]).length) return false;
  return Object.entries(said).every(([key, value]) => matchesPartially(value, (whole as Record<string, unknown>)[key]));
}
