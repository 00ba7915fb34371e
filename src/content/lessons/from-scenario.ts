/**
 * Builds a lesson from the notes and questions of a scenario, for a presentation or for a link to a question.
 *
 * A story is the list of a scenario's steps that have a note or a question. A marker names a point in a run.
 */
import type { ScenarioMetadata } from '../../formats/scenario/metadata.ts';
import type { StoryStep, ScenarioResult } from '../../formats/scenario/index.ts';
import { defaultViewFor } from '../../formats/scenario/file/recorder.ts';
import { isBefore } from '../../history/record/moment.ts';
import type { Run } from '../../sim/index.ts';
import type { Lesson, LessonStep, RunMarker, LessonQuestion } from './types.ts';
import { correctExplanation, type MultipleChoiceQuestion } from '../../formats/multiple-choice.ts';

/** Returns the marker of a step, counting from 0. It can't clash with a scenario's labels, which contain no spaces. */
export const stepMarker = (step: number): RunMarker => `step ${step + 1}`;

type PlayedStory = Pick<ScenarioResult, 'story' | 'markers'>;

/** A question that is shared as a link. The question is the last step of `story`, and the run ends there. */
export interface LinkedQuestion {
  readonly title: string;
  readonly run: Run;
  readonly story: readonly Pick<StoryStep, 'moment' | 'note' | 'question'>[];
}

export function lessonFromQuestion({ title, run, story }: LinkedQuestion): Lesson {
  const markers = Object.fromEntries(story.map(({ moment }, i) => [stepMarker(i), moment]));
  return {
    id: 'question',
    topic: 'first-steps',
    title,
    goal: '',
    misconception: '',
    minutes: 0,
    sections: [],
    instructorNotes: '',
    runs: { asked: { title, run, markers } },
    steps: story.map((step, i) => withoutGrading(toLessonStep(step, i, stepMarker(i), defaultViewFor(run)))),
    quizItemIds: [],
  };
}

const withoutGrading = (step: LessonStep): LessonStep =>
  step.question === undefined ? step : { ...step, question: { ...step.question, isUngraded: true } };

/** Returns null if the scenario has no notes and no questions. */
export function lessonFromScenario(metadata: ScenarioMetadata, text: string, playedStory: PlayedStory): Lesson | null {
  const { story } = playedStory;
  if (story.length === 0) return null;
  const { title, goal, misconception, minutes, sections, instructorNotes, shows: view } = metadata;
  return {
    id: 'scenario',
    topic: 'first-steps',
    title,
    goal,
    misconception,
    minutes,
    sections,
    instructorNotes,
    runs: { scenario: { text } },
    steps: story.flatMap((step, i) =>
      isSkipped(i, playedStory) ? [] : toLessonStep(step, i, findDecidingMarker(i, playedStory), view),
    ),
    quizItemIds: [],
  };
}

/** Returns the marker of the event that decides the question of step `i`. */
function findDecidingMarker(i: number, { story, markers }: PlayedStory): RunMarker {
  // `until` is the label of the deciding step, or `end`. If it is '', the next step decides the question.
  const decidingPoint = story[i]?.question?.until ?? '';
  if (decidingPoint === 'end' || decidingPoint in markers) return decidingPoint;
  return i === story.length - 1 ? 'end' : stepMarker(i + 1);
}

/**
 * Whether step `i` is a note between a question and its deciding event. Playback passes such a note without stopping.
 */
function isSkipped(i: number, { story, markers }: PlayedStory): boolean {
  const { moment, question } = story[i]!;
  const lastQuestionStep = story.slice(0, i).findLast((step) => step.question !== null);
  const decidingPoint = markers[lastQuestionStep?.question?.until ?? ''];
  return question === null && decidingPoint !== undefined && isBefore(moment, decidingPoint);
}

function toLessonStep(
  { note, question }: Pick<StoryStep, 'note' | 'question'>,
  i: number,
  decidingPoint: RunMarker,
  view: ScenarioMetadata['shows'],
): LessonStep {
  const step: LessonStep = { id: stepMarker(i), text: note, startMarker: stepMarker(i), view };
  return question === null ? step : { ...step, question: toLessonQuestion(question, decidingPoint) };
}

function toLessonQuestion(question: MultipleChoiceQuestion, decidingPoint: RunMarker): LessonQuestion {
  const { text, answers } = question;
  return {
    text,
    prompt: { kind: 'choice', answers },
    decidingMarker: decidingPoint,
    observationQuestion: null,
    because: correctExplanation(question),
  };
}
