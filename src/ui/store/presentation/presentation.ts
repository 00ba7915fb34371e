/** What presenting does: goes on by the clicker, hides, points, and joins the second window. */
import { findNextLesson } from '../../../content/lessons/next-lesson.ts';
import type { StoreEnvironment } from '../environment.ts';
import type { LessonActions } from '../lessons/lesson-player.ts';
import type { LessonState, OpenLesson } from '../lessons/state.ts';
import type { Syllabus, SyllabusActions } from '../lessons/syllabus.ts';
import type { RunCapture } from '../lifecycle/run-capture.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { SearchActions } from '../playback/search.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import { type ClickerLessonAction, pressClicker } from './clicker.ts';
import { browserPresentationEnvironment, type PresentationEnvironment } from './environment.ts';
import { parseTalkTimer, type NotesCommand } from './messages.ts';
import { createProjectorConnection, type ProjectorConnection } from './projector-connection.ts';
import { createPresentationReload } from './reload.ts';
import type { PresentationState } from './state.ts';
import { presentationText } from './text.ts';

export interface PresentationActions {
  /** Full screen where the browser allows it. A scenario with questions is presented as a lesson. */
  present(): void;
  leavePresentation(): void;
  /** The clicker: the next step of a lesson or, without one, the next key event; likewise back. */
  presentNext(): void;
  presentPrevious(): void;
  setBlank(blank: boolean): void;
  setPointer(pointer: PresentationState['pointer']): void;
  setSpotlight(on: boolean): void;
  setProjectorWhy(shown: boolean): void;
  setProjectorLogs(shown: boolean): void;
  /** A window of its own for whoever speaks; the answer is '' or why it cannot be opened. */
  openNotesWindow(): string;
}

export interface Presentation {
  readonly actions: PresentationActions;
  /** Call once, at startup: returns to the presentation if the page was reloaded during one. */
  restore(): void;
}

/** Milliseconds in which a press is still meant for the way to a question. */
const MEANT = 700;

const OFF = { presenting: false, blank: false, pointer: null, spotlight: false } as const;

interface Dependencies {
  readonly store: SliceStore<ViewState & RunState & LessonState & PresentationState>;
  readonly environment: Pick<StoreEnvironment, 'after'>;
  readonly search: Pick<SearchActions, 'nextKeyEvent' | 'previousKeyEvent'>;
  readonly capture: Pick<RunCapture, 'getCurrent'>;
  readonly runs: Pick<Runs, 'load'>;
  readonly lessonActions: Pick<
    LessonActions,
    ClickerLessonAction | 'openLesson' | 'openScenarioAsLesson' | 'leaveLesson' | 'setHandCount'
  >;
  readonly syllabusActions: Pick<SyllabusActions, 'fetchSyllabus'>;
}

export function createPresentation(
  { store, environment, search, capture, runs, lessonActions, syllabusActions }: Dependencies,
  around: PresentationEnvironment = browserPresentationEnvironment,
): Presentation {
  const { getState, setState } = store;
  let presentation: ProjectorConnection | null = null;
  /** Known as soon as a lesson is presented. */
  let syllabus: Syllabus | null = null;
  /** Nobody who follows this page takes a copy of it for it. */
  const self = around.token();

  const after = ({ lesson }: OpenLesson) =>
    syllabus && findNextLesson(syllabus, lesson.id, getState().progress.plan ?? '').next;
  async function learn(): Promise<void> {
    syllabus ??= await syllabusActions.fetchSyllabus();
  }
  async function openFollowing(open: OpenLesson): Promise<void> {
    await learn();
    const next = after(open);
    if (next) await lessonActions.openLesson(next.id, next.steps[0]?.id);
  }
  function go(direction: 1 | -1): void {
    if (direction === 1 && getState().questionJustOpened) return;
    pressClicker(
      getState(),
      { ...search, ...lessonActions, openFollowing: (open) => void openFollowing(open) },
      direction,
    );
  }
  store.subscribe(({ lesson, presenting }, before) => {
    const comes = lesson?.position.phase === 'asking' && before.lesson?.position.phase === 'going';
    if (!presenting || !comes) return;
    setState({ questionJustOpened: true });
    environment.after(MEANT, () => setState({ questionJustOpened: false }));
  });

  function act(asked: Exclude<NotesCommand, 'start' | 'stop' | 'reset'>): void {
    const { blank, dialog } = getState();
    // Nothing goes on unseen: what is asked for first shows the presentation again, as any key on it does.
    if (blank && asked !== 'code') return setState({ blank: false });
    switch (asked) {
      case 'next':
        return go(1);
      case 'previous':
        return go(-1);
      case 'blank':
        return setState({ blank: true });
      case 'code':
        return setState({ dialog: dialog === 'qrCode' ? 'none' : 'qrCode' });
      case 'reveal':
        return lessonActions.revealAnswer();
    }
  }
  function join(): void {
    const line = presentation === null ? around.openChannel(around.presentationName()) : null;
    if (line === null) return;
    presentation = createProjectorConnection({
      line,
      presentation: self,
      state: getState,
      onChange: store.subscribe,
      time: around.time,
      after: environment.after,
      act,
      setHands: lessonActions.setHandCount,
      talk: {
        load: () => parseTalkTimer(around.loadTalkTimer()),
        save: (talk) => around.saveTalkTimer(JSON.stringify(talk)),
      },
      following() {
        const { lesson } = getState();
        if (lesson !== null && syllabus === null) void learn();
        return (lesson && after(lesson)?.title) ?? '';
      },
      setSpeaker: (notesWindowOpen) => getState().notesWindowOpen !== notesWindowOpen && setState({ notesWindowOpen }),
    });
  }
  function part(): void {
    presentation?.close();
    presentation = null;
  }
  /** A page that is left parts the windows, one that comes back joins them again. */
  let followPage = () => {
    followPage = () => {};
    around.onHide(() => {
      reload.save();
      part();
    });
    around.onShow(() => getState().presenting && join());
  };

  const reload = createPresentationReload({ store, capture, runs }, around, present);

  function present(): void {
    const { lesson, scenario, presenting } = getState();
    if (presenting) return;
    setState({ ...OFF, presenting: true });
    followPage();
    join();
    if (lesson === null && scenario !== null && scenario.story.length > 0) void lessonActions.openScenarioAsLesson();
  }

  const actions: PresentationActions = {
    present,
    leavePresentation() {
      part();
      setState(OFF);
      const { lesson } = getState();
      if (lesson?.fromScenario && lesson.link === undefined) lessonActions.leaveLesson();
    },
    presentNext: () => go(1),
    presentPrevious: () => go(-1),
    setBlank: (blank) => setState({ blank }),
    setPointer: (pointer) => setState({ pointer }),
    setSpotlight: (spotlight) => setState({ spotlight }),
    setProjectorWhy: (projectorWhy) => setState({ projectorWhy }),
    setProjectorLogs: (projectorLogs) => setState({ projectorLogs }),
    openNotesWindow() {
      const name = around.presentationName();
      if (presentation === null) return presentationText.noLine;
      return around.openWindow(`?speaker=${name}`, `speaker-${name}`) ? '' : presentationText.blocked;
    },
  };

  return { actions, restore: reload.restore };
}
