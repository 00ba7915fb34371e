/** What the open scenario says and asks, for others: with its answers, or as a question that they answer themselves. */
import type { SharedRun, SharedStep } from '../../../formats/link/types.ts';
import type { StoryStep } from '../../../formats/scenario/index.ts';
import type { LessonState, OpenLesson } from '../lessons/state.ts';
import type { RunState } from '../run/state.ts';
import { hasLeftScenario, getCurrentStep, getBranchStory } from '../run/story.ts';
import { toCompleteQuestion } from '../scenarios/story-editor.ts';

type State = RunState & LessonState;

/** A scenario of the library goes by its name; of all others what belongs to the shown line travels. */
export function getSharedStory(state: State): Pick<SharedRun, 'story'> {
  const { scenario } = state;
  if (scenario !== null && scenario.name !== '') return { story: scenario.name };
  const steps = getBranchStory(state)
    .map(shared)
    .filter(({ note, question }) => note !== '' || question !== null);
  return steps.length === 0 ? {} : { story: steps };
}

/** Labels of steps do not travel: what one of them decides, the end does. */
function shared({ moment, note, question }: StoryStep): SharedStep {
  const asked = toCompleteQuestion(question);
  return { moment, note, question: asked && { ...asked, until: asked.until === '' ? '' : 'end' } };
}

/** Whether a question of the scenario stands now that others can be asked. */
export const hasShareableQuestion = (state: State): boolean => getStoryUpToQuestion(state) !== null;

/** What is told up to the question that stands now, and of that only what there is to choose from; null for none. */
export function getStoryUpToQuestion(state: State): readonly SharedStep[] | null {
  if (state.lesson !== null) return askedInLesson(state, state.lesson);
  const at = getCurrentStep(state);
  const steps = state.scenario?.story.slice(0, at + 1) ?? [];
  const question = toCompleteQuestion(steps.at(-1)?.question ?? null);
  if (question === null || hasLeftScenario(state)) return null;
  const { moment, note } = steps.at(-1)!;
  const before = steps.slice(0, -1).filter((step) => step.note !== '');
  return [
    ...before.map((step) => ({ moment: step.moment, note: step.note, question: null })),
    { moment, note, question: untold(question.text, question.answers) },
  ];
}

/** In front of a class its questions are those of a lesson. */
function askedInLesson(
  { events, clock }: State,
  { fromScenario, lesson, position }: OpenLesson,
): readonly SharedStep[] | null {
  const { text: note, question } = lesson.steps[position.step]!;
  if (!fromScenario || position.phase !== 'asking' || question?.prompt.kind !== 'choice') return null;
  return [{ moment: { events, now: clock }, note, question: untold(question.text, question.prompt.answers) }];
}

const untold = (text: string, answers: readonly { readonly text: string }[]): SharedStep['question'] => ({
  text,
  answers: answers.map((answer) => ({ text: answer.text, right: false, because: '' })),
  until: '',
});
