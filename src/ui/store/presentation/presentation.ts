/** What presenting does: goes on by the clicker, hides, points, and joins the second window. */
import { findNextLesson } from '../../../content/lessons/next-lesson.ts';
import type { OpenLesson } from '../lessons/state.ts';
import type { Syllabus } from '../lessons/lessons.ts';
import type { Parts } from '../parts.ts';
import { browserPresentationEnvironment, type PresentationEnvironment } from './environment.ts';
import { pressClicker } from './clicker.ts';
import { parseTalkTimer, type NotesCommand } from './messages.ts';
import { createProjectorConnection, type ProjectorConnection } from './projector-connection.ts';
import { createPresentationReload } from './reload.ts';
import type { PresentationState } from './state.ts';
import { presentationText } from './text.ts';

export interface PresentationActions {
  /** Full screen where the browser allows it. A scenario with questions is presented as a lesson. */
  present(): void;
  /** Once, at load: a reload in front of a class leads back to where it was. */
  presentAgain(): void;
  leavePresenting(): void;
  /** The clicker: the next step of a lesson or, without one, the next key event; likewise back. */
  presentNext(): void;
  presentPrevious(): void;
  setBlank(blank: boolean): void;
  setPointer(pointer: PresentationState['pointer']): void;
  setSpotlight(on: boolean): void;
  /** A window of its own for whoever speaks; the answer is '' or why it cannot be opened. */
  openSpeaker(): string;
}

/** Milliseconds in which a press is still meant for the way to a question. */
const MEANT = 700;

const OFF = { presenting: false, blank: false, pointer: null, spotlight: false } as const;

export function createPresentation(
  parts: Pick<Parts, 'store' | 'environment' | 'actions' | 'runs' | 'runStorage'>,
  around: PresentationEnvironment = browserPresentationEnvironment,
): PresentationActions {
  const { store, environment } = parts;
  const { getState, setState } = store;
  let presentation: ProjectorConnection | null = null;
  /** Known as soon as a lesson is presented. */
  let syllabus: Syllabus | null = null;
  /** Nobody who follows this page takes a copy of it for it. */
  const self = around.token();

  const after = ({ lesson }: OpenLesson) =>
    syllabus && findNextLesson(syllabus, lesson.id, getState().progress.plan ?? '').next;
  async function learn(): Promise<void> {
    syllabus ??= await parts.actions.fetchSyllabus();
  }
  async function openFollowing(open: OpenLesson): Promise<void> {
    await learn();
    const next = after(open);
    if (next) await parts.actions.openLesson(next.id, next.steps[0]?.id);
  }
  function go(direction: 1 | -1): void {
    if (direction === 1 && getState().justAsked) return;
    pressClicker(getState(), { ...parts.actions, openFollowing: (open) => void openFollowing(open) }, direction);
  }
  store.subscribe(({ lesson, presenting }, before) => {
    const comes = lesson?.standing.phase === 'asking' && before.lesson?.standing.phase === 'going';
    if (!presenting || !comes) return;
    setState({ justAsked: true });
    environment.after(MEANT, () => setState({ justAsked: false }));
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
        return setState({ dialog: dialog === 'code' ? 'none' : 'code' });
      case 'reveal':
        return parts.actions.reveal();
    }
  }
  function join(): void {
    const line = presentation === null ? around.openLine(around.presentationName()) : null;
    if (line === null) return;
    presentation = createProjectorConnection({
      line,
      presentation: self,
      state: getState,
      onChange: store.subscribe,
      time: around.time,
      after: environment.after,
      act,
      setHands: (option, count) => parts.actions.setHands(option, count),
      talk: { load: () => parseTalkTimer(around.keptTalk()), save: (talk) => around.keepTalk(JSON.stringify(talk)) },
      following() {
        const { lesson } = getState();
        if (lesson !== null && syllabus === null) void learn();
        return (lesson && after(lesson)?.title) ?? '';
      },
      setSpeaker: (speaker) => getState().speaker !== speaker && setState({ speaker }),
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
      returning.keep();
      part();
    });
    around.onShow(() => getState().presenting && join());
  };

  const returning = createPresentationReload(parts, around, () => parts.actions.present());

  return {
    presentAgain: returning.comeBack,
    present() {
      const { lesson, scenario, presenting } = getState();
      if (presenting) return;
      setState({ ...OFF, presenting: true });
      followPage();
      join();
      if (lesson === null && scenario !== null && scenario.story.length > 0) void parts.actions.openScenarioAsLesson();
    },
    leavePresenting() {
      part();
      setState(OFF);
      const { lesson } = getState();
      if (lesson?.ofScenario && lesson.link === undefined) parts.actions.leaveLesson();
    },
    presentNext: () => go(1),
    presentPrevious: () => go(-1),
    setBlank: (blank) => setState({ blank }),
    setPointer: (pointer) => setState({ pointer }),
    setSpotlight: (spotlight) => setState({ spotlight }),
    openSpeaker() {
      const name = around.presentationName();
      if (presentation === null) return presentationText.noLine;
      return around.openWindow(`?speaker=${name}`, `speaker-${name}`) ? '' : presentationText.blocked;
    },
  };
}
