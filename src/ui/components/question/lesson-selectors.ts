/** What of the open lesson the views look at; each answer is the same object as long as nothing of it changed. */
import type { LessonStep, LessonHighlight } from '../../../content/lessons/types.ts';
import type { OpenLesson, State } from '../../store/index.ts';

export const selectLesson = (state: State): OpenLesson | null => state.lesson;
export const selectLessonPhase = (state: State) => state.lesson?.position.phase ?? null;

export const currentLessonStep = ({ lesson, position }: OpenLesson): LessonStep => lesson.steps[position.step]!;

/** How the step is best seen: as the step before where it says nothing of it. */
export function preferredViewOf({ lesson, position }: OpenLesson): NonNullable<LessonStep['shows']> {
  return lesson.steps.slice(0, position.step + 1).findLast(({ shows }) => shows !== undefined)?.shows ?? 'timeline';
}

/** On the way to a question, while it is open and while the run decides it, nothing is told that would judge. */
const UNDECIDED: ReadonlySet<string> = new Set(['asking', 'watching', 'observing', 'replaying']);
export const selectShowsVerdicts = ({ lesson }: State): boolean =>
  lesson?.position.phase === 'going'
    ? currentLessonStep(lesson).question === undefined
    : !UNDECIDED.has(lesson?.position.phase ?? '');

/** While the run is on its way to the step there is nothing yet to point at. */
const POINTS: ReadonlySet<string> = new Set(['reading', 'doing', 'asking', 'observing', 'explaining']);
const NOTHING: readonly LessonHighlight[] = [];

export function selectHighlights({ lesson }: State): readonly LessonHighlight[] {
  return lesson && POINTS.has(lesson.position.phase) ? (currentLessonStep(lesson).highlight ?? NOTHING) : NOTHING;
}

/** The answer that is being given, or the one that was: it is marked on the picture until the step is over. */
export const selectPickedAnswer = ({ lesson }: State) => (lesson ? (lesson.draft ?? lesson.position.answer) : null);

/** Of one server's log: what is pointed at and what is picked, as text, so that rows are drawn anew only for their own. */
export const markedEntries = (server: number) => (state: State) => {
  if (state.lesson === null) return '';
  const pick = selectPickedAnswer(state);
  const picked = pick?.kind === 'entry' && pick.server === server ? `pick ${pick.index}` : '';
  const lit = selectHighlights(state).flatMap((one) =>
    one.kind === 'log' && one.server === server
      ? ['log']
      : one.kind === 'entry' && one.server === server
        ? [`hi ${one.index}`]
        : [],
  );
  return [picked, ...lit].filter(Boolean).join(',');
};
