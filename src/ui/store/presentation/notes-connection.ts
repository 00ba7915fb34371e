/** The speaker's end of the line: follows one presentation, the first that answers, for as long as it does. */
import type { PresentationChannel } from './channel.ts';
import { parseProjectorMessage, type NotesWindowMessage, type SpeakerNotes, type NotesCommand } from './messages.ts';

/** Milliseconds between two questions, and without an answer after which the presentation is closed. */
export const POLL_INTERVAL_MS = 1000;
const SILENT = 3500;

export interface NotesConnectionState {
  /** waiting: nobody has answered yet. */
  readonly presentation: 'waiting' | 'open' | 'closed';
  /** The last that was told. */
  readonly note: SpeakerNotes | null;
}

export interface NotesConnection {
  getState(): NotesConnectionState;
  /** Calls back when it has changed; the answer ends it. */
  onChange(changed: () => void): () => void;
  /** Every second, by a timer. */
  tick(): void;
  sendCommand(act: NotesCommand): void;
  setHandCount(option: number, count: number): void;
  /** The window is closed; one that comes back goes on asking. */
  leave(): void;
}

/** `time`: milliseconds of any clock. */
export function createNotesConnection(line: PresentationChannel, time: () => number): NotesConnection {
  let followed = '';
  let heardAt = time();
  let now: NotesConnectionState = { presentation: 'waiting', note: null };
  const listeners = new Set<() => void>();

  const say = (message: NotesWindowMessage) => line.send(message);
  function set(next: NotesConnectionState): void {
    now = next;
    for (const listener of listeners) listener();
  }
  function lose(): void {
    followed = '';
    if (now.presentation === 'open') set({ ...now, presentation: 'closed' });
  }
  line.listen((data) => {
    const heard = parseProjectorMessage(data);
    if (heard === null || (followed !== '' && heard.presentation !== followed)) return;
    if (heard.kind === 'closed') return lose();
    followed = heard.presentation;
    heardAt = time();
    set({ presentation: 'open', note: heard.note });
  });
  function tick(): void {
    if (time() - heardAt > SILENT) lose();
    say({ kind: 'ask', presentation: followed });
  }
  tick();

  return {
    getState: () => now,
    onChange(changed) {
      listeners.add(changed);
      return () => void listeners.delete(changed);
    },
    tick,
    sendCommand: (act) => followed !== '' && say({ kind: 'act', presentation: followed, act }),
    setHandCount: (option, count) => followed !== '' && say({ kind: 'hands', presentation: followed, option, count }),
    leave: () => followed !== '' && say({ kind: 'gone', presentation: followed }),
  };
}
