/** What the lecturer's own window is told of the page. */
import type { AnswerOption } from '../../../formats/multiple-choice.ts';
import { pollChoicesFor } from '../../../content/lessons/poll-choices.ts';
import type { LessonStep, LessonQuestion } from '../../../content/lessons/types.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import type { LessonState, OpenLesson } from '../lessons/state.ts';
import type { RunState } from '../run/state.ts';
import { getCurrentStep } from '../run/story.ts';
import type { ViewState } from '../view/state.ts';
import type { SpeakerNotes, TalkTimer } from './messages.ts';
import type { PresentationState } from './state.ts';
import { presentationText } from './text.ts';

type State = ViewState & RunState & LessonState & PresentationState;

type Told = Pick<
  SpeakerNotes,
  'title' | 'step' | 'of' | 'text' | 'phase' | 'own' | 'teacher' | 'next' | 'nextAsks' | 'question' | 'seen'
>;

/** `following`: the title of the lesson after the open one; '' for none. */
export function buildSpeakerNotes(state: State, talk: TalkTimer, following: string): SpeakerNotes {
  const { lesson, headline, clock, blank, theme } = state;
  return {
    ...(lesson ? ofLesson(lesson, state.size, following) : ofScenario(state)),
    headline: headline.text,
    support: headline.support,
    clock: `${formatClock(clock)} s`,
    blank,
    theme,
    talk,
  };
}

function ofLesson(open: OpenLesson, size: number, following: string): Told {
  const { lesson, position } = open;
  const { step: at, phase } = position;
  const step = lesson.steps[at];
  const next = phase === 'ended' ? undefined : lesson.steps[at + 1];
  const { question } = step ?? {};
  return {
    title: lesson.title,
    step: at + 1,
    of: lesson.steps.length,
    text: textOf(step, phase === 'explaining'),
    phase,
    own: step?.speakerNotes ?? '',
    teacher: lesson.teacher,
    next: next
      ? next.text
      : phase === 'ended'
        ? presentationText.following(following)
        : presentationText.lastStep(following),
    nextAsks: next?.question?.text ?? '',
    question: question ? asked(question, open, size) : null,
    seen: question?.observation
      ? { ask: question.observation.text, options: notedOptions(question.observation.answers) }
      : null,
  };
}

const textOf = (step: LessonStep | undefined, explains: boolean): string =>
  [step?.text ?? '', explains ? (step?.question?.because ?? '') : ''].join(' ').trim();

function asked(
  { text, prompt }: LessonQuestion,
  { handCounts }: OpenLesson,
  size: number,
): NonNullable<SpeakerNotes['question']> {
  const options = notedOptions(pollChoicesFor(prompt, size));
  return { ask: text, options, hands: options.map((_, i) => handCounts[i] ?? 0) };
}

const notedOptions = (answers: readonly AnswerOption[]) => answers.map(({ text, right = false }) => ({ text, right }));

function ofScenario(state: State): Told {
  const { scenario } = state;
  const story = scenario?.story ?? [];
  const at = getCurrentStep(state);
  return {
    title: scenario?.title ?? '',
    step: at + 1,
    of: story.length,
    text: story[at]?.note ?? '',
    phase: 'free',
    own: '',
    teacher: '',
    next: story[at + 1]?.note ?? (story.length > 0 ? presentationText.lastStep('') : ''),
    nextAsks: '',
    question: null,
    seen: null,
  };
}
