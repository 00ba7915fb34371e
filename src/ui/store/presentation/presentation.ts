/** Starts and ends a presentation, handles the clicker, and connects the projector view to the notes window. */
import { findNextLesson } from '../../../content/lessons/next-lesson.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { LessonActions } from '../lessons/lesson-player.ts';
import type { LessonState, OpenLesson } from '../lessons/state.ts';
import type { Syllabus, SyllabusActions } from '../lessons/syllabus.ts';
import type { RunCapture } from '../lifecycle/run-capture.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { Notices } from '../notices/notices.ts';
import type { TimeSearchActions } from '../playback/time-search.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import { storeText } from '../text.ts';
import type { ViewState } from '../view/state.ts';
import type { PresentationChannel } from './channel.ts';
import { type ClickerLessonAction, pressClicker } from './clicker.ts';
import { browserPresentationEnvironment, type PresentationEnvironment } from './environment.ts';
import type { ProjectorCommand, ProjectorConnection } from './projector-connection.ts';
import { createPresentationReload } from './reload.ts';
import type { PresentationState } from './state.ts';
import { presentationText } from './text.ts';

export interface PresentationActions {
  /** Full screen where the browser allows it. A scenario with questions is presented as a lesson. */
  startPresentation(): void;
  leavePresentation(): void;
  /** Handles the clicker: goes to the next lesson step, or to the next key event if no lesson is open. */
  presentNext(): void;
  presentPrevious(): void;
  setScreenBlank(blank: boolean): void;
  setPointerRing(pointer: PresentationState['pointerRing']): void;
  setSpotlight(on: boolean): void;
  setProjectorExplanationOpen(shown: boolean): void;
  setProjectorLogs(shown: boolean): void;
  /** Returns '' on success, and otherwise the reason why the window can't be opened. */
  openNotesWindow(): string;
}

export interface Presentation {
  readonly actions: PresentationActions;
  /** Call once, at startup: returns to the presentation if the page was reloaded during one. */
  restore(): void;
}

/** A press this soon after a question opens was meant to skip ahead to it, and must not reveal the answer. */
const QUESTION_GRACE_MS = 700;

const NOT_PRESENTING = { presenting: false, isScreenBlank: false, pointerRing: null, isSpotlightOn: false } as const;

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & LessonState & PresentationState>;
  readonly environment: Pick<StoreEnvironment, 'setTimer'>;
  readonly notices: Pick<Notices, 'show'>;
  readonly search: Pick<TimeSearchActions, 'nextKeyEvent' | 'previousKeyEvent'>;
  readonly capture: Pick<RunCapture, 'getCurrent'>;
  readonly runs: Pick<Runs, 'load'>;
  readonly lessonActions: Pick<
    LessonActions,
    ClickerLessonAction | 'openLesson' | 'openScenarioAsLesson' | 'leaveLesson' | 'setHandCount'
  >;
  readonly syllabusActions: Pick<SyllabusActions, 'fetchSyllabus'>;
}

export function createPresentation(
  { store, environment, notices, search, capture, runs, lessonActions, syllabusActions }: Dependencies,
  browser: PresentationEnvironment = browserPresentationEnvironment,
): Presentation {
  const { getState, setState } = store;
  const reload = createPresentationReload({ store, capture, runs }, browser, startPresentation);
  const id = browser.randomToken();
  let channel: PresentationChannel | null = null;
  /** Null until its code has loaded, even if the channel is open. */
  let connection: ProjectorConnection | null = null;
  /** True if the connection's code could not be loaded. */
  let connectionFailed = false;
  let syllabus: Syllabus | null = null;
  let isWatchingPage = false;

  const getNextLesson = ({ lesson }: OpenLesson) =>
    syllabus && findNextLesson(syllabus, lesson.id, getState().progress.plan ?? '').next;

  async function loadSyllabus(): Promise<void> {
    syllabus ??= await syllabusActions.fetchSyllabus();
  }

  async function openNextLesson(currentLesson: OpenLesson): Promise<void> {
    await loadSyllabus();
    const nextLesson = getNextLesson(currentLesson);
    if (nextLesson) await lessonActions.openLesson(nextLesson.id, nextLesson.steps[0]?.id);
  }

  function getNextLessonTitle(): string {
    const { lesson } = getState();
    if (lesson !== null && syllabus === null) void loadSyllabus();
    return (lesson && getNextLesson(lesson)?.title) ?? '';
  }

  function press(direction: 1 | -1): void {
    if (direction === 1 && getState().questionJustOpened) return;
    pressClicker(getState(), { ...search, ...lessonActions, openNextLesson }, direction);
  }

  store.subscribe(({ lesson, presenting }, previousState) => {
    const hasOpened = lesson?.position.phase === 'asking' && previousState.lesson?.position.phase === 'movingToStep';
    if (!presenting || !hasOpened) return;
    setState({ questionJustOpened: true });
    environment.setTimer(QUESTION_GRACE_MS, () => setState({ questionJustOpened: false }));
  });

  function runCommand(command: ProjectorCommand): void {
    const { isScreenBlank, dialog } = getState();
    // While the screen is blank, a command only shows the presentation again, as any key on the projector does. The
    // exception is `code`, which toggles the QR code.
    if (isScreenBlank && command !== 'code') return setState({ isScreenBlank: false });
    switch (command) {
      case 'next':
        return press(1);
      case 'previous':
        return press(-1);
      case 'blank':
        return setState({ isScreenBlank: true });
      case 'code':
        return setState({ dialog: dialog === 'qrCode' ? 'none' : 'qrCode' });
      case 'reveal':
        return lessonActions.revealAnswer();
    }
  }

  /** The notes window polls, so it doesn't matter that its messages are lost while the connection's code loads. */
  async function connect(): Promise<void> {
    if (channel !== null) return;
    const openedChannel = (channel = browser.openChannel(browser.presentationName()));
    if (openedChannel === null) return;
    const connectionModule = await import('./projector-connection.ts').catch(() => null);
    if (channel !== openedChannel) return;
    connectionFailed = connectionModule === null;
    if (connectionModule === null) return notices.show('problem', storeText.loadFailed);
    connection = connectionModule.createProjectorConnection({
      channel,
      id,
      store,
      environment: { ...browser, setTimer: environment.setTimer },
      runCommand,
      setHandCount: lessonActions.setHandCount,
      setNotesWindowOpen: (open) => getState().notesWindowOpen !== open && setState({ notesWindowOpen: open }),
      getNextLessonTitle,
    });
  }

  function disconnect(): void {
    (connection ?? channel)?.close();
    connection = channel = null;
  }

  /** Disconnects when the user leaves the page, and reconnects when the browser restores it. */
  function watchPage(): void {
    if (isWatchingPage) return;
    isWatchingPage = true;
    browser.onHide(() => {
      reload.save();
      disconnect();
    });
    browser.onShow(() => getState().presenting && connect());
  }

  function startPresentation(): void {
    const { lesson, scenario, presenting } = getState();
    if (presenting) return;
    setState({ ...NOT_PRESENTING, presenting: true });
    watchPage();
    void connect();
    if (lesson === null && scenario !== null && scenario.story.length > 0) void lessonActions.openScenarioAsLesson();
  }

  const actions: PresentationActions = {
    startPresentation,
    leavePresentation() {
      disconnect();
      setState(NOT_PRESENTING);
      const { lesson } = getState();
      // Close a lesson that was built from the scenario, but keep a question that came from a shared link.
      if (lesson?.isFromScenario && lesson.sharedLinkHash === undefined) lessonActions.leaveLesson();
    },
    presentNext: () => press(1),
    presentPrevious: () => press(-1),
    setScreenBlank: (isScreenBlank) => setState({ isScreenBlank }),
    setPointerRing: (pointerRing) => setState({ pointerRing }),
    setSpotlight: (isSpotlightOn) => setState({ isSpotlightOn }),
    setProjectorExplanationOpen: (isProjectorExplanationOpen) => setState({ isProjectorExplanationOpen }),
    setProjectorLogs: (projectorLogsOverride) => setState({ projectorLogsOverride }),
    openNotesWindow() {
      const name = browser.presentationName();
      if (channel === null) return presentationText.unsupported;
      if (connectionFailed) return storeText.loadFailed;
      return browser.openWindow(`?speaker=${name}`, `speaker-${name}`) ? '' : presentationText.blocked;
    },
  };

  // A presentation would hide a page that opens, for example after Back.
  store.subscribe(({ presenting, page }, previousState) => {
    if (presenting && page !== 'run' && page !== previousState.page) actions.leavePresentation();
  });

  return { actions, restore: reload.restore };
}
