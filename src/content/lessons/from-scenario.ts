/** Lessons made of what a scenario says and asks by itself: for a class, or for whoever opens the link of a question. */
import type { ScenarioMetadata } from '../../formats/scenario/metadata.ts';
import type { StoryStep, ScenarioResult } from '../../formats/scenario/index.ts';
import { defaultViewFor } from '../../formats/scenario/file/recorder.ts';
import { isBefore } from '../../history/record/moment.ts';
import type { Run } from '../../sim/index.ts';
import type { Lesson, LessonStep, RunMarker, LessonQuestion } from './types.ts';
import { correctExplanation, type MultipleChoiceQuestion } from '../../formats/multiple-choice.ts';

/** What a step's moment is called in such a lesson; `step` counts from 0. No label of a scenario has a space. */
export const stepMarker = (step: number): RunMarker => `step ${step + 1}`;

type PlayedStory = Pick<ScenarioResult, 'story' | 'markers'>;

/** What is asked by a link: nothing of the run lies beyond the question, which comes last. */
export interface LinkedQuestion {
  readonly title: string;
  readonly run: Run;
  readonly story: readonly Pick<StoryStep, 'moment' | 'note' | 'question'>[];
}

export function lessonFromQuestion({ title, run, story }: LinkedQuestion): Lesson {
  const markers = Object.fromEntries(story.map(({ moment }, i) => [stepMarker(i), moment]));
  return {
    id: 'question',
    part: 'first-steps',
    title,
    goal: '',
    misconception: '',
    minutes: 0,
    sections: [],
    teacher: '',
    runs: { asked: { title, run, markers } },
    steps: story.map((step, i) => withoutGrading(toLessonStep(step, i, stepMarker(i), defaultViewFor(run)))),
    quiz: [],
  };
}

const withoutGrading = (step: LessonStep): LessonStep =>
  step.question === undefined ? step : { ...step, question: { ...step.question, ungraded: true } };

/** Null where it neither says nor asks anything. */
export function lessonFromScenario(about: ScenarioMetadata, text: string, played: PlayedStory): Lesson | null {
  const { story } = played;
  if (story.length === 0) return null;
  const { title, goal, misconception, minutes, sections, teacher, shows } = about;
  return {
    id: 'scenario',
    part: 'first-steps',
    title,
    goal,
    misconception,
    minutes,
    sections,
    teacher,
    runs: { scenario: { text } },
    steps: story.flatMap((step, i) =>
      isSkipped(i, played) ? [] : toLessonStep(step, i, decidingMarker(i, played), shows),
    ),
    quiz: [],
  };
}

/** Where the question of a step is decided. */
function decidingMarker(i: number, { story, markers }: PlayedStory): RunMarker {
  const until = story[i]?.question?.until ?? '';
  if (until === 'end' || until in markers) return until;
  return i === story.length - 1 ? 'end' : stepMarker(i + 1);
}

/** The class watches past it, from a question to what decides it. */
function isSkipped(i: number, { story, markers }: PlayedStory): boolean {
  const { moment, question } = story[i]!;
  const asks = story.slice(0, i).findLast((step) => step.question !== null);
  const until = markers[asks?.question?.until ?? ''];
  return question === null && until !== undefined && isBefore(moment, until);
}

function toLessonStep(
  { note, question }: Pick<StoryStep, 'note' | 'question'>,
  i: number,
  until: RunMarker,
  shows: ScenarioMetadata['shows'],
): LessonStep {
  const step: LessonStep = { id: stepMarker(i), text: note, at: stepMarker(i), shows };
  return question === null ? step : { ...step, question: toLessonQuestion(question, until) };
}

/** A scenario question has no follow-up about what the reader saw. */
function toLessonQuestion(question: MultipleChoiceQuestion, until: RunMarker): LessonQuestion {
  const { text, answers } = question;
  return { text, prompt: { kind: 'choice', answers }, until, observation: null, because: correctExplanation(question) };
}
