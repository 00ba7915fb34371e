/** Builds a lesson from the notes and questions of a scenario, for a presentation or for a link to a question. */
import type { Focus } from '../../formats/focus.ts';
import type { ScenarioMetadata } from '../../formats/scenario/metadata.ts';
import type { ScenarioResult } from '../../formats/scenario/index.ts';
import { OWN_STEP } from '../../formats/scenario/deciding-step.ts';
import { defaultViewFor } from '../../formats/scenario/file/recorder.ts';
import type { ServerNames } from '../../formats/server-names.ts';
import { isBefore } from '../../history/record/moment.ts';
import type { Run } from '../../sim/index.ts';
import { isAboutTiming } from './about-timing.ts';
import { addLogsViewIfMentioned } from './default-focus.ts';
import { fitsHeadline, type NarratedStep, slidesOfStory, type StoryMetadata } from './scenario-slides.ts';
import { stepMarker } from './step-marker.ts';
import type { Lesson, LessonStep, RunMarker, LessonQuestion, SlideContent } from './types.ts';
import { correctExplanation, type MultipleChoiceQuestion } from '../../formats/multiple-choice.ts';

/** A scenario after it has been simulated. A question is decided by the event that shows which answer is correct. */
type PlayedStory = Pick<ScenarioResult, 'run' | 'story' | 'markers' | 'end'>;

/** A question that is shared as a link. The question is the last step of `story`, and the run ends there. */
export interface LinkedQuestion {
  readonly title: string;
  readonly serverNames?: ServerNames | undefined;
  readonly run: Run;
  readonly story: readonly NarratedStep[];
}

export function lessonFromQuestion({ title, serverNames, run, story }: LinkedQuestion): Lesson {
  const markers = Object.fromEntries(story.map(({ moment }, i) => [stepMarker(i), moment]));
  const slides = slidesOfStory(story, run, { title, shows: defaultViewFor(run) });
  return {
    id: 'question',
    topic: 'first-steps',
    title,
    goal: '',
    misconception: '',
    minutes: 0,
    paperSections: [],
    instructorNotes: '',
    runs: { asked: { title, serverNames, run, markers } },
    steps: story.map((step, i) => ({
      ...toLessonStep(step, i, slides[i]!, run),
      ...(step.question && {
        question: { ...toLessonQuestion(step.question, stepMarker(i)), isSolutionWithheld: true },
      }),
    })),
    quizItemIds: [],
  };
}

/**
 * Returns null if the scenario has no notes and no questions. If an instructor leaves out a question, its id is in
 * `skippedSteps`, and the outcome that the answer would have shown gets its own step.
 */
export function lessonFromScenario(
  metadata: ScenarioMetadata & StoryMetadata,
  text: string,
  playedStory: PlayedStory,
  skippedSteps: readonly string[] = [],
): Lesson | null {
  const { story, run } = playedStory;
  if (story.length === 0) return null;
  const { title, goal, misconception, minutes, sections, instructorNotes } = metadata;
  const slides = slidesOfStory(story, run, metadata);
  const shownSteps = [...story.keys()].filter((i) => !isPassedWithoutStopping(i, playedStory));

  /** Whether the answer's slide stands for step `i` too. */
  function isMergedWithAnswer(i: number, questionStep: number | undefined): boolean {
    if (questionStep === undefined || story[questionStep]!.question === null) return false;
    return mayMerge(story[i]!) && findDecidingStep(questionStep, playedStory) === i;
  }

  const steps = shownSteps.flatMap((i, position): LessonStep[] => {
    const [step, slide, previousShownStep] = [story[i]!, slides[i]!, shownSteps[position - 1]];
    if (isMergedWithAnswer(i, previousShownStep) && !skippedSteps.includes(stepMarker(previousShownStep!))) return [];
    const lessonStep = toLessonStep(
      step,
      i,
      {
        ...slide,
        showEventsSinceMarker: findFirstMarkerToShow(slide.focus, shownSteps.slice(0, position)),
      },
      run,
    );
    if (step.question === null) return [lessonStep];
    const question = toLessonQuestion(step.question, findDecidingMarker(i, playedStory));
    // The answer slide shows the moment that decides the question, so it has the picture of that moment.
    const decidingStep = findDecidingStep(i, playedStory);
    const decidingSlide = slides[decidingStep] ?? slide;
    const focus = addLogsViewIfMentioned(question.because, decidingSlide.focus);
    const replacesDecidingSlide = decidingStep === shownSteps[position + 1] && isMergedWithAnswer(decidingStep, i);
    const answerSlide = {
      headline: replacesDecidingSlide ? decidingSlide.headline : headlineOfAnswer(step.question),
      caption: question.because,
      focus,
      ...((slide.figure ?? decidingSlide.figure) && { figure: decidingSlide.figure }),
      showEventsSinceMarker: findFirstMarkerToShow(focus, shownSteps.slice(0, position + 1)),
    };
    // The notes that the answer's slide stands for
    const mergedEnd = (shownSteps[position + 1] ?? story.length) + Number(replacesDecidingSlide);
    const speakerNotes = story
      .slice(i + 1, mergedEnd)
      .map(({ note }) => note)
      .join(' ');
    return [{ ...lessonStep, speakerNotes, question: { ...question, answerSlide } }];
  });
  return {
    id: 'scenario',
    topic: 'first-steps',
    title,
    goal,
    misconception,
    minutes,
    paperSections: sections,
    instructorNotes,
    runs: { scenario: { text } },
    steps,
    quizItemIds: [],
  };
}

const mayMerge = ({ shorten, question }: NarratedStep): boolean => shorten === 'merge' && question === null;

const correctAnswerOf = ({ answers }: MultipleChoiceQuestion): string => answers.find(({ right }) => right)?.text ?? '';

function headlineOfAnswer(question: MultipleChoiceQuestion): string {
  const headline = `Answer: ${correctAnswerOf(question).replace(/\.$/, '')}`;
  return fitsHeadline(headline) ? headline : 'The answer';
}

/**
 * Returns the marker from which a slide shows events, normally the previous step's. A timeline of client operations
 * begins one step earlier, because a read is fresh or stale only in comparison with the write before it.
 */
function findFirstMarkerToShow({ views, clients, messages }: Focus, earlierSteps: readonly number[]): RunMarker {
  const comparesOperations = views.join() === 'timeline' && clients !== undefined && messages === undefined;
  const step = earlierSteps.at(comparesOperations ? -2 : -1);
  return step === undefined ? 'start' : stepMarker(step);
}

/** Returns the marker of the event that decides the question of step `i`. */
function findDecidingMarker(i: number, { story, markers }: PlayedStory): RunMarker {
  // `until` is the label of the deciding step, or `end`. If it is '', the next step decides the question.
  const decidingPoint = story[i]?.question?.until ?? '';
  if (decidingPoint === OWN_STEP) return stepMarker(i);
  if (decidingPoint === 'end' || decidingPoint in markers) return decidingPoint;
  return i === story.length - 1 ? 'end' : stepMarker(i + 1);
}

/** Returns the index of the step at the moment that decides the question of step `i`, or -1 if no step is there. */
function findDecidingStep(i: number, { story, markers, end }: PlayedStory): number {
  const until = story[i]!.question!.until;
  if (until === OWN_STEP) return i;
  const moment = markers[until] ?? (until === '' ? story[i + 1]?.moment : undefined) ?? end;
  return story.findLastIndex((step) => step.moment.events === moment.events && step.moment.now === moment.now);
}

/** Whether step `i` is a merged note between a question and its deciding event. */
function isPassedWithoutStopping(i: number, { story, markers }: PlayedStory): boolean {
  const lastQuestionStep = story.slice(0, i).findLast((step) => step.question !== null);
  const decidingPoint = markers[lastQuestionStep?.question?.until ?? ''];
  return mayMerge(story[i]!) && decidingPoint !== undefined && isBefore(story[i]!.moment, decidingPoint);
}

function toLessonStep({ note }: NarratedStep, i: number, slide: SlideContent, run: Run): LessonStep {
  const step = { id: stepMarker(i), text: note, slide, startMarker: stepMarker(i) };
  // Neither a figure nor a waiting message moves while the run plays.
  const isStill = slide.figure || slide.focus.showsWaitingMessages;
  return isStill && !isAboutTiming(run) ? { ...step, jumpsToStartMarker: true } : step;
}

export function toLessonQuestion(question: MultipleChoiceQuestion, decidingPoint: RunMarker): LessonQuestion {
  const { text, answers } = question;
  return {
    text,
    prompt: { kind: 'choice', answers },
    playUntilMarker: decidingPoint,
    because: correctExplanation(question),
  };
}
