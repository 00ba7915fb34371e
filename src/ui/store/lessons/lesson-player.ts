/** The lesson that is open: what happens in it, what is kept of it, and the run that follows. */
import {
  type LinkedQuestion,
  lessonFromQuestion,
  lessonFromScenario,
  stepMarker,
} from '../../../content/lessons/from-scenario.ts';
import { gradeAnswer } from '../../../content/lessons/grading.ts';
import {
  startLesson,
  reduceLesson,
  type LessonEvent,
  type PlaybackTarget,
  type LessonPosition,
  playbackTargetFor,
} from '../../../content/lessons/player.ts';
import type { Lesson, LessonTask } from '../../../content/lessons/types.ts';
import type { BranchActions } from '../commands/branches.ts';
import { deepEqual } from '../deep-equal.ts';
import type { RunCapture } from '../lifecycle/run-capture.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { Notices } from '../notices/notices.ts';
import type { Player } from '../playback/player.ts';
import type { SeekActions } from '../playback/seek.ts';
import { isManualClockIdle } from '../run/position.ts';
import type { OpenScenario, RunState } from '../run/state.ts';
import type { StoredRun } from '../run/stored-run.ts';
import { getCurrentStep } from '../run/story.ts';
import type { Scenarios } from '../scenarios/scenarios.ts';
import { whyQuestionIncomplete } from '../scenarios/story-editor.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import { type AnswerActions, createAnswerActions, createEmptyHandCounts } from './answers.ts';
import { createLessonDriver } from './driver.ts';
import { type LoadedLessonRun, createLessonRunLoader } from './lesson-runs.ts';
import { findLesson, findStep, findResumeStep } from './lookup.ts';
import type { ProgressTracker } from './progress.ts';
import { createRunControl } from './run-control.ts';
import type { LessonState, OpenLesson } from './state.ts';
import { lessonText } from './text.ts';

/** How another run takes its place: the page begins with it; with an entry in the history; or there is one already. */
export type LessonOpenMode = 'first' | 'entry' | 'there';

export interface LessonActions extends AnswerActions {
  /**
   * At a step by its id; '' where the reader stopped, or at the start. `plan`: the id of the one that is followed from
   * now on; without it the one that is followed, if the lesson belongs to it.
   */
  openLesson(id: string, step?: string, plan?: string): Promise<void>;
  /** The scenario that is open, as a lesson of its own notes and questions. */
  openScenarioAsLesson(): Promise<void>;
  /** The run stays as it is, and is the reader's. */
  leaveLesson(): void;
  continueLesson(): void;
  /** To the step before. */
  backInLesson(): void;
  goToLessonStep(step: number): void;
  submitObservation(option: number): void;
  /** The task is passed over. */
  skipTask(): void;
  /** Selects the event that proves the answer, or disproves the one that was given, and goes there. */
  showProof(which: 'right' | 'wrong'): void;
}

export interface LessonPlayer {
  readonly actions: LessonActions;
  /** `step` '': where the reader stopped. The answer is '' or a sentence that says why not. */
  openAt(id: string, step: string, how: LessonOpenMode): Promise<string>;
  /** A question that somebody has sent; `link`: the address that asks it. Answers as `openAt`. */
  openLinkedQuestion(asked: LinkedQuestion, link: string, how: LessonOpenMode): Promise<string>;
}

type Origin = Pick<OpenLesson, 'fromScenario' | 'sourceScenario' | 'link'>;
const SYLLABUS: Origin = { fromScenario: false };

/** What keeps a question from being asked; '' for nothing. */
const missingIn = (scenario: OpenScenario | null): string =>
  scenario?.story.map(({ question }) => (question === null ? '' : whyQuestionIncomplete(question))).find(Boolean) ?? '';

const nameOf = ({ lesson, position }: Pick<OpenLesson, 'lesson' | 'position'>) => `${lesson.id}/${position.step}`;

type State = ViewState & RunState & LessonState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly notices: Notices;
  readonly player: Pick<Player, 'move' | 'play' | 'endGuidance'>;
  readonly seek: Pick<SeekActions, 'seekEvent'>;
  readonly capture: Pick<RunCapture, 'getCurrent'>;
  readonly runs: Pick<Runs, 'load' | 'switchTo'>;
  readonly branchActions: Pick<BranchActions, 'compareWith' | 'replayWith'>;
  readonly scenarios: Pick<Scenarios, 'load' | 'actions'>;
  readonly progress: ProgressTracker;
}

export function createLessonPlayer({
  store,
  notices,
  player,
  seek,
  capture,
  runs,
  branchActions,
  scenarios,
  progress,
}: Dependencies): LessonPlayer {
  const { getState, setState, subscribe } = store;
  const control = createRunControl({ store, player });
  let lineNamed: ((run: string) => Promise<LoadedLessonRun | null>) | null = null;
  /** By step, as "lesson/position": a step back by mistake costs no count. */
  const counted = new Map<string, readonly number[]>();
  /** As the reader had it before. */
  let dockBefore: State['dock'] | null = null;
  /** The run with its other futures, of which a lesson has none. */
  let runBefore: StoredRun | null = null;

  const driver = createLessonDriver({ store, player, runs, control }, () => tell({ kind: 'arrived' }), free);

  // Whoever has acted wants to see what comes of it.
  subscribe((state, before) => {
    if (state.lesson?.position.phase !== 'doing' || state.run === before.run || state.playing) return;
    const acted = state.run?.commands.at(-1);
    if (acted?.at === state.clock && !isManualClockIdle(state) && !state.reducedMotion) player.play();
  });

  function tell(happening: LessonEvent): void {
    const { lesson: open } = getState();
    if (open === null) return;
    const { step, phase } = open.position;
    const position = reduceLesson(open.lesson, open.position, happening);
    if (position.step === step && position.phase === phase && happening.kind !== 'goTo') return;
    become(open, position);
    // What is passed over is not waited for.
    if (phase === 'doing' && !getState().conditionMet) void control.watch(null);
    void follow(happening.kind === 'arrived');
  }

  function become(
    { lesson, fromScenario, sourceScenario, link, handCounts }: OpenLesson,
    position: LessonPosition,
  ): void {
    const step = lesson.steps[position.step]!;
    const { phase } = position;
    const { prompt } = step.question ?? {};
    const { lesson: before, size } = getState();
    if (before && before.handCounts.length > 0) counted.set(nameOf(before), before.handCounts);
    const asked = () => counted.get(nameOf({ lesson, position })) ?? createEmptyHandCounts(prompt, size);
    const last = sourceScenario?.story.find((_, i) => stepMarker(i) === lesson.steps[position.step - 1]?.id);
    setState({
      lesson: {
        lesson,
        fromScenario,
        ...(link !== undefined && { link }),
        ...(sourceScenario && { sourceScenario }),
        ...(last && { previousStepTime: last.moment.now }),
        position,
        draft: null,
        grade: gradeAnswer(step, position.answer),
        handCounts: phase === 'going' ? [] : phase === 'asking' ? asked() : handCounts,
      },
    });
    if (phase === 'going') look(lesson, position.step);
    if (fromScenario) return;
    const ends = phase === 'ended';
    progress.recordStep(lesson.id, (ends ? lesson.steps[0]! : step).id, ends);
  }

  /** How the step is best seen. */
  function look({ steps }: Lesson, step: number): void {
    const { dock, comparedBranch } = getState();
    dockBefore ??= dock;
    const shows = steps.slice(0, step + 1).findLast((one) => one.shows !== undefined)?.shows;
    setState({ dock: shows === 'spaceTime' ? 'spaceTime' : 'timeline' });
    if (comparedBranch !== 0) branchActions.compareWith(0);
  }

  function afterArriving({ steps }: Lesson, position: LessonPosition): void {
    const { step, phase } = position;
    const { task, compare } = steps[step]!;
    if (phase === 'doing' && task !== undefined) void awaitTask(task, position);
    const on = compare === 'rule' ? getState().unsafe[0] : compare;
    if (phase === 'reading' && on !== undefined) branchActions.replayWith(on, true);
  }

  async function awaitTask({ until: { condition: name, args } }: LessonTask, position: LessonPosition): Promise<void> {
    if ((await control.watch({ name, args })) && getState().lesson?.position === position) tell({ kind: 'done' });
  }

  /** `arrived`: the run stands where the step wants it, and what the step does there is begun. */
  async function follow(arrived: boolean): Promise<void> {
    const { lesson } = getState();
    const problem = await lead((stand) => stand);
    if (problem !== '') {
      close();
      notices.show('problem', lessonText.refused(problem));
    } else if (arrived && lesson !== null && getState().lesson?.position === lesson.position) {
      afterArriving(lesson.lesson, lesson.position);
    }
  }

  /** Leads the run where the lesson wants it. The answer is '' or why the run of the step cannot be opened. */
  async function lead(
    how: (stand: PlaybackTarget) => PlaybackTarget,
    open?: (line: LoadedLessonRun) => Promise<string>,
  ): Promise<string> {
    const { lesson } = getState();
    if (lesson === null || lineNamed === null) return '';
    const stand = playbackTargetFor(lesson.lesson, lesson.position);
    const line = await lineNamed(stand.run);
    // Meanwhile something else may have happened in it, which has led the run itself.
    if (getState().lesson?.position !== lesson.position) return '';
    return line === null ? lessonText.notThere : driver.driveTo(how(stand), line, open);
  }

  function close(): void {
    driver.stop();
    lineNamed = null;
    runBefore = null;
    counted.clear();
    setState({ lesson: null, ...(dockBefore && { dock: dockBefore }) });
    dockBefore = null;
  }

  function free(): void {
    close();
    void control.watch(null);
    void control.hold(null);
  }

  async function start(lesson: Lesson, step: number, origin: Origin, how: LessonOpenMode): Promise<string> {
    const named = createLessonRunLoader(lesson, scenarios);
    const position = startLesson(lesson, step);
    const stand = playbackTargetFor(lesson, position);
    const line = await named(stand.run);
    // Nothing changes where its run cannot be had.
    if (line === null) return lessonText.notThere;
    driver.stop();
    runBefore = null;
    lineNamed = named;
    const problem = await driver.driveTo(stand, line, ({ stored }) => {
      const opening =
        how === 'first'
          ? runs.load(stored, false)
          : runs.switchTo(stored, { playing: false, addHistoryEntry: how === 'entry' });
      // What was left is remembered as it was; what comes has the address of the lesson.
      become({ lesson, ...origin, position, draft: null, grade: null, handCounts: [] }, position);
      setState({ page: 'run' });
      return opening;
    });
    if (problem !== '') close();
    return problem === '' ? '' : lessonText.refused(problem);
  }

  async function openAt(id: string, stepId: string, how: LessonOpenMode): Promise<string> {
    const found = await findLesson(id);
    if ('problem' in found) return found.problem;
    const { lesson } = found;
    if (stepId === '')
      return start(lesson, findResumeStep(lesson, findStep(lesson, progress.getResumeStep(id)).at), SYLLABUS, how);
    const { at, problem } = findStep(lesson, stepId);
    if (problem !== '') notices.show('info', problem);
    return start(lesson, at, SYLLABUS, how);
  }

  /** What came by a link, or was told by the reader himself, has no text yet. */
  const textOf = async ({ text, title }: OpenScenario): Promise<string> =>
    text || scenarios.actions.fetchScenarioText(title);

  async function openScenarioAsLesson(): Promise<void> {
    const { scenario, branches } = getState();
    const before = branches.length > 1 ? capture.getCurrent() : null;
    const played = scenario && (await scenarios.load({ text: await textOf(scenario) }));
    const lesson = played && lessonFromScenario(played, played.text, played.result);
    if (lesson === null) return notices.show('info', lessonText.noNotes(missingIn(scenario)));
    const told = Array.from({ length: getCurrentStep(getState()) + 1 }, (_, step) => stepMarker(step));
    // A step that the class watches past is no step.
    const here = lesson.steps.findLastIndex(({ id }) => told.includes(id));
    const problem = await start(
      lesson,
      Math.max(here, 0),
      { fromScenario: true, ...(scenario && { sourceScenario: scenario }) },
      'there',
    );
    if (problem !== '') notices.show('problem', problem);
    else runBefore = before;
  }

  /** To the moment that the class has come to, where it has seen this very future. */
  function goBackTo(before: StoredRun): void {
    const { run, clock, events } = getState();
    const { known } = before;
    const seen = events <= known.events ? { at: clock, events } : { at: known.now, events: known.events };
    const stored = deepEqual(before.run.commands, run?.commands) ? { ...before, ...seen } : before;
    void runs.switchTo(stored, { playing: false, addHistoryEntry: false });
  }

  function openLinkedQuestion(asked: LinkedQuestion, link: string, how: LessonOpenMode): Promise<string> {
    const lesson = lessonFromQuestion(asked);
    return start(lesson, lesson.steps.length - 1, { fromScenario: true, link }, how);
  }

  function continueLesson(): void {
    const { lesson } = getState();
    const phase = lesson?.position.phase;
    // Who does not want to wait is put there at once; who has stopped it to look goes on.
    if (phase === 'going') void lead((stand) => ({ ...stand, mode: 'jump' }));
    else if (phase === 'watching' || phase === 'replaying') void lead((stand) => ({ ...stand, from: null }));
    else tell({ kind: 'continue' });
  }

  function showProof(which: 'right' | 'wrong'): void {
    const { lesson } = getState();
    const step = lesson?.lesson.steps[lesson.position.step];
    if (!lesson || !step?.question || lesson.position.phase !== 'explaining') return;
    const { proof, until } = step.question;
    const place = (which === 'wrong' ? lesson.grade?.wrong?.proof : proof) ?? until;
    void driver.locateMarker(place).then((moment) => {
      if (moment !== null && moment.events > 0) seek.seekEvent(moment.events - 1);
    });
  }

  /** The plan that goes on with this lesson; '' for none. */
  async function planWith(id: string): Promise<string> {
    const { PLAYLISTS } = await import('../../../content/index.ts');
    const { lesson, progress: before } = getState();
    const plan = PLAYLISTS.find((one) => one.id === before.plan);
    const isOver = lesson?.position.phase === 'ended' && lesson.lesson.id === plan?.lessons.at(-1);
    return plan?.lessons.includes(id) && !isOver ? plan.id : '';
  }

  const actions: LessonActions = {
    async openLesson(id, step = '', given) {
      const plan = given ?? (await planWith(id));
      const problem = await openAt(id, step, 'entry');
      if (problem !== '') notices.show('problem', problem);
      else progress.setPlan(plan);
    },
    openScenarioAsLesson,
    leaveLesson() {
      const { lesson } = getState();
      if (lesson === null) return;
      const before = runBefore;
      free();
      // Nothing waits any more.
      notices.dismissAll(({ place }) => place === 'transport');
      // Its run is what it was, and tells its notes again.
      if (lesson.sourceScenario) setState({ scenario: lesson.sourceScenario });
      if (before) goBackTo(before);
    },
    continueLesson,
    backInLesson() {
      const { lesson } = getState();
      if (lesson === null) return;
      const { step, phase } = lesson.position;
      // From the end it leads to the last step again.
      tell({ kind: 'goTo', step: phase === 'ended' ? step : step - 1 });
    },
    goToLessonStep: (step) => tell({ kind: 'goTo', step }),
    ...createAnswerActions(store, progress, tell),
    submitObservation: (option) => tell({ kind: 'observe', option }),
    skipTask() {
      tell({ kind: 'done' });
      tell({ kind: 'continue' });
    },
    showProof,
  };

  return { actions, openAt, openLinkedQuestion };
}
