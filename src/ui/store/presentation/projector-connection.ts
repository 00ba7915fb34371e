/** The presentation's end of the line: tells whoever speaks what is shown, and does what it is asked. */
import type { LessonState } from '../lessons/state.ts';
import type { RunState } from '../run/state.ts';
import type { ViewState } from '../view/state.ts';
import type { PresentationChannel } from './channel.ts';
import { parseNotesWindowMessage, type ProjectorMessage, type NotesCommand, type TalkTimer } from './messages.ts';
import { buildSpeakerNotes } from './speaker-notes.ts';
import type { PresentationState } from './state.ts';

type State = ViewState & RunState & LessonState & PresentationState;

/** Milliseconds without a word after which nobody speaks any more. */
const SILENT = 4000;

interface ProjectorDependencies {
  readonly line: PresentationChannel;
  /** Of this page alone: a copy of it has the same name, and another of these. */
  readonly presentation: string;
  readonly state: () => State;
  /** Calls back on every change; the answer ends it. */
  readonly onChange: (changed: () => void) => () => void;
  /** Milliseconds of this device's time. */
  readonly time: () => number;
  readonly after: (milliseconds: number, callback: () => void) => () => void;
  readonly act: (act: Exclude<NotesCommand, 'start' | 'stop' | 'reset'>) => void;
  readonly setHands: (option: number, count: number) => void;
  /** Whether a second window listens. */
  readonly setSpeaker: (listens: boolean) => void;
  /** The clock of the talk outlives the presentation. */
  readonly talk: { load(): TalkTimer; save(talk: TalkTimer): void };
  /** The title of the lesson that comes after the open one; '' for none. */
  readonly following: () => string;
}

export interface ProjectorConnection {
  close(): void;
}

export function createProjectorConnection(dependencies: ProjectorDependencies): ProjectorConnection {
  const { line, presentation, state, onChange, time, after, act, setHands, setSpeaker } = dependencies;
  let talk = dependencies.talk.load();
  let told = '';
  let forget = () => {};

  const say = (message: ProjectorMessage) => line.send(message);
  function tell(always: boolean): void {
    const note = buildSpeakerNotes(state(), talk, dependencies.following());
    const text = JSON.stringify(note);
    if (!always && text === told) return;
    told = text;
    say({ kind: 'note', presentation, note });
  }
  function keepTime(act: 'start' | 'stop' | 'reset'): void {
    const gone = talk.before + (talk.since === null ? 0 : time() - talk.since);
    if (act === 'start') talk = { since: talk.since ?? time(), before: talk.before };
    if (act === 'stop') talk = { since: null, before: gone };
    if (act === 'reset') talk = { since: talk.since === null ? null : time(), before: 0 };
    dependencies.talk.save(talk);
    tell(false);
  }
  function silence(): void {
    forget();
    setSpeaker(false);
  }
  line.listen((data) => {
    const heard = parseNotesWindowMessage(data);
    // Who follows another presentation means another presentation.
    if (heard === null || (heard.presentation !== presentation && heard.presentation !== '')) return;
    if (heard.kind === 'gone') return silence();
    forget();
    forget = after(SILENT, () => setSpeaker(false));
    setSpeaker(true);
    if (heard.kind === 'ask') return tell(true);
    if (heard.kind === 'hands') return setHands(heard.option, heard.count);
    if (heard.act === 'start' || heard.act === 'stop' || heard.act === 'reset') return keepTime(heard.act);
    act(heard.act);
  });
  const leave = onChange(() => state().notesWindowOpen && tell(false));

  return {
    close() {
      leave();
      silence();
      say({ kind: 'closed', presentation });
      line.close();
    },
  };
}
