/** Steps that somebody names, found among those that are possible. */
import type { AnswerFate, Choice, Flight } from './choice.ts';
import type { Space, State } from './space.ts';
import type { Goal, Taken } from './types.ts';

/** A choice, or a request by its ends alone. */
export type Cue =
  | Choice
  | { readonly do: 'request' | 'send'; readonly flight: Omit<Flight, 'message'>; readonly answer?: AnswerFate };

export interface Followed<Ghost> {
  /** Shorter than the cues where one of them is not possible. */
  readonly run: readonly Taken<Ghost>[];
  readonly state: State;
}

export interface Successor<Ghost> {
  readonly taken: Taken<Ghost>;
  readonly state: State;
}

export function successors<Ghost>(space: Space<Ghost>, state: State): readonly Successor<Ghost>[] {
  const found: Successor<Ghost>[] = [];
  space.each(state, () => found.push({ taken: space.taken(), state: space.next.slice() }));
  return found;
}

export function follow<Ghost>(space: Space<Ghost>, cues: readonly Cue[], from: State = space.first): Followed<Ghost> {
  const run: Taken<Ghost>[] = [];
  let state = from;
  for (const cue of cues) {
    const next = successors(space, state).find(({ taken }) => fits(cue, taken.choice));
    if (next === undefined) break;
    run.push(next.taken);
    state = next.state;
  }
  return { run, state };
}

/** For steps that a program names: one that is not possible is its mistake. */
export function followAll<Ghost>(space: Space<Ghost>, cues: readonly Cue[]): Followed<Ghost> {
  const followed = follow(space, cues);
  const { length } = followed.run;
  if (length < cues.length) throw new Error(`Step ${length + 1} cannot happen: ${JSON.stringify(cues[length])}`);
  return followed;
}

/** Whether a step shows what is looked for. */
export const shows = <Ghost>({ reached, happens, is }: Goal<Ghost>, taken: Taken<Ghost>): boolean =>
  Boolean(reached?.(taken.after) || is?.(taken) || (happens && taken.events.some(happens)));

/** Whether all that `said` says is so in `whole`. */
function fits(said: unknown, whole: unknown): boolean {
  if (typeof said !== 'object' || typeof whole !== 'object' || said === null || whole === null) return said === whole;
  if (Array.isArray(said) && said.length !== (whole as readonly unknown[]).length) return false;
  return Object.entries(said).every(([key, value]) => fits(value, (whole as Record<string, unknown>)[key]));
}
