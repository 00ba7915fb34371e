/** Lists the slides of a lesson. A step has one slide, and a question adds one for its answer and one for each part. */
import type { Focus, FocusView } from '#formats/focus.ts';
import { type LessonPosition, markerOfStep, partsBeforeAnswer, runNameOfStep, startLesson } from './player.ts';
import { isStoryStepId } from './step-marker.ts';
import type {
  InlineLessonRun,
  LessonStep,
  Lesson,
  LessonQuestion,
  RunMarker,
  SlideComparison,
  SlideFigureKind,
} from './types.ts';

/** A lesson counts its steps. In a story, a step is one action, and a slide can have several, so it counts slides. */
export const stepNoun = ({ id, planPosition }: Lesson): 'Slide' | 'Step' =>
  id === 'scenario' && !planPosition ? 'Slide' : 'Step';

export interface Slide {
  /** The index in the lesson's `steps`. */
  readonly step: number;
  /** The index in the `parts` of the step's question. A part is a statement. */
  readonly part?: number;
  readonly kind: 'statement' | 'question' | 'answer';
  readonly headline: string;
  readonly hasOwnHeadline?: boolean;
  readonly headlineHasAnswer?: boolean;
  readonly caption: string;
  /** Null on a statement slide. */
  readonly question: LessonQuestion | null;
  /** The views, servers, messages and entries that the picture shows. */
  readonly focus: Focus;
  readonly relevantView?: FocusView | undefined;
  readonly figure?: SlideFigureKind | undefined;
  /** The simulated run that the picture shows, as a key of the lesson's `runs`. */
  readonly runName: string;
  /** Says that the previous slide showed another run or the student's own moves, or is '' if it showed this run. */
  readonly runChangeNotice: string;
  /** The name of the moment in that run that the picture shows. */
  readonly marker: RunMarker;
  /** Set if `marker` is beyond the recording, so that the run itself stops here. */
  readonly recordingEndMarker?: RunMarker;
  /** The picture shows the messages and the timeline from this moment on. */
  readonly showEventsSinceMarker: RunMarker;
  /** A second run to draw next to the first. */
  readonly comparison?: SlideComparison;
}

const DEFAULT_FOCUS: Focus = { views: ['cluster', 'logs'] };

const slidesByLesson = new WeakMap<Lesson, readonly Slide[]>();

/** Returns the same objects for the same lesson, so components can compare slides by identity. */
export function slidesOf(lesson: Lesson): readonly Slide[] {
  const slides = slidesByLesson.get(lesson) ?? lesson.steps.flatMap((_, step) => slidesOfStep(lesson, step));
  slidesByLesson.set(lesson, slides);
  return slides;
}

/** Adds a last step with a run of its own. The earlier slides keep their identity, so one that is shown stays as it is. */
export function withLastStep(lesson: Lesson, step: LessonStep, run: InlineLessonRun): Lesson {
  const longer = { ...lesson, runs: { ...lesson.runs, [step.run!]: run }, steps: [...lesson.steps, step] };
  slidesByLesson.set(longer, [...slidesOf(lesson), ...slidesOfStep(longer, lesson.steps.length)]);
  return longer;
}

/** Changes the title, also where it stands in for a headline. The other slides keep their identity. */
export function withTitle(lesson: Lesson, title: string): Lesson {
  const retitle = <Content extends Pick<Slide, 'headline'>>(slide: Content): Content =>
    slide.headline === lesson.title ? { ...slide, headline: title } : slide;
  const steps = lesson.steps.map((step) => (step.slide ? { ...step, slide: retitle(step.slide) } : step));
  const titled = { ...lesson, title, steps };
  slidesByLesson.set(titled, slidesOf(lesson).map(retitle));
  return titled;
}

/** Returns the slide that belongs to a position. The answer slide appears once the run has shown the outcome. */
export function slideAt(lesson: Lesson, { step, part, phase }: Pick<LessonPosition, 'step' | 'part' | 'phase'>): Slide {
  const slides = slidesOf(lesson).filter((slide) => slide.step === step);
  if (part !== undefined) return slides.find((slide) => slide.part === part)!;
  if (phase === 'playingOutcome') return slides[partsBeforeAnswer(lesson.steps[step]!).length]!;
  if (phase === 'explaining') return slides.find(({ kind }) => kind === 'answer') ?? slides[0]!;
  return phase === 'ended' ? slides.at(-1)! : slides[0]!;
}

/** Returns a position that shows the slide immediately. Within the step of `from`, it keeps the student's answer. */
export function positionOfSlide(lesson: Lesson, { step, part, kind }: Slide, from?: LessonPosition): LessonPosition {
  const position = startLesson(lesson, step);
  const answer = (from?.step === step && from.answer) || ({ kind: 'classPoll' } as const);
  if (part !== undefined) return { ...position, part, answer };
  return kind === 'answer' ? { ...position, phase: 'explaining', answer } : position;
}

/** Returns the whole text of a step or of its part, which the slide may have shortened. */
export const fullTextOf = ({ steps }: Lesson, { step, part }: Pick<LessonPosition, 'step' | 'part'>): string =>
  part === undefined ? steps[step]!.text : steps[step]!.question!.parts![part]!.text;

/** Returns the text for a place that lacks the headline. A lesson's text relies on it, whereas a story's note is whole. */
export function standaloneTextOf(lesson: Lesson, position: Pick<LessonPosition, 'step' | 'part'>): string {
  const { id, slide, task } = lesson.steps[position.step]!;
  const text = fullTextOf(lesson, position);
  if (!slide || task || isStoryStepId(id) || slide.headline === lesson.title) return text;
  return `${slide.headline.replace(/[^?]$/, '$&.')} ${text}`.trim();
}

function slidesOfStep(lesson: Lesson, step: number): readonly Slide[] {
  const { text, slide: content, question = null } = lesson.steps[step]!;
  const runName = runNameOfStep(lesson, step);
  const marker = markerOfStep(lesson, step);
  const continuesRun = step > 0 && runNameOfStep(lesson, step - 1) === runName;
  const withoutUntaught = (focus: Focus): Focus => (lesson.hides ? { ...focus, ...lesson.hides } : focus);
  const slide: Slide = {
    step,
    kind: question === null ? 'statement' : 'question',
    headline: lesson.title,
    caption: text,
    question,
    runName,
    runChangeNotice: step === 0 ? '' : describeRunSwitch(lesson, step),
    marker,
    showEventsSinceMarker: continuesRun ? markerOfStep(lesson, step - 1) : 'start',
    ...content,
    ...(content?.markerBeyondRecording && { marker: content.markerBeyondRecording, recordingEndMarker: marker }),
    focus: withoutUntaught(content?.focus ?? DEFAULT_FOCUS),
  };
  if (question === null || question.isSolutionWithheld) return [slide];
  const { playUntilMarker, because, answerSlide, parts = [] } = question;
  const showEventsSinceMarker = content?.showEventsSinceMarker ?? marker;
  const answer: Slide = {
    ...slide,
    kind: 'answer',
    runChangeNotice: '',
    caption: because,
    marker: playUntilMarker,
    showEventsSinceMarker,
    ...answerSlide,
    focus: withoutUntaught(answerSlide?.focus ?? slide.focus),
  };
  const partSlides = parts.map((part, i): Slide => ({
    step,
    part: i,
    kind: 'statement',
    question: null,
    runName,
    runChangeNotice: '',
    marker: part.marker,
    showEventsSinceMarker,
    ...part.slide,
    focus: withoutUntaught(part.slide.focus),
  }));
  return [slide, ...partSlides.toSpliced(partsBeforeAnswer(lesson.steps[step]!).length, 0, answer)];
}

function describeRunSwitch(lesson: Lesson, step: number): string {
  const runName = runNameOfStep(lesson, step);
  const earlierStep = lesson.steps.findLastIndex((_, i) => i < step && runNameOfStep(lesson, i) === runName);
  // A board leaves the lesson's run as it was, so the run has none of the student's moves.
  const followsBoard = [step - 1, earlierStep].some((i) => lesson.steps[i]?.task);
  if (earlierStep === step - 1 && !followsBoard) return '';
  if (lesson.steps[step]!.slide?.comparison) return 'Two runs side by side';
  if (followsBoard && lesson.followsOneFigure) return 'Back to the paper’s figure';
  if (earlierStep < 0) return followsBoard ? 'A new example' : 'A different run';
  return lesson.steps[earlierStep]!.task ? 'A new example' : `Back to the run of step ${earlierStep + 1}`;
}
