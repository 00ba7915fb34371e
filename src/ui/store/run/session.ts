/**
 * One run in one worker, and what happens when the worker dies: the run is kept here, so another worker can be given
 * it. The first death is made good at once; after a second one the reader decides, because it may come again.
 */
import { formatClock } from '../../../narration/index.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { Frame, SimulationResponse } from '../../../workers/simulation/frame/types.ts';
import type { Parts } from '../parts.ts';
import type { StoredRun } from '../lifecycle/run-capture.ts';
import { storeText } from '../text.ts';
import { restoreBookmarks } from '../commands/bookmarks.ts';
import { connect, type SimulationConnection, type SimulationRequestBody } from './connection.ts';

export interface WorkerSession {
  /** The answer is '' or a sentence that says why it cannot be opened, and then the old run goes on. */
  open(stored: StoredRun): Promise<string>;
  /** A frame that answers has been shown before this resolves. Null when the worker is gone. */
  ask(question: SimulationRequestBody): Promise<SimulationResponse | null>;
  restart(): void;
  /** For questions that need no run. */
  connect(): void;
}

export function createWorkerSession(parts: Parts): WorkerSession {
  const { environment, store, live } = parts;
  let connection: SimulationConnection | null = null;
  let first = true;
  /** The last run that was opened, for a worker that dies before it has said anything. */
  let opened: StoredRun | null = null;

  function died(): void {
    connection?.close();
    connection = null;
    if (first) {
      first = false;
      parts.notices.say('info', storeText.restarted(formatClock(live.playhead), parts.runStorage.isWhole()));
      restart();
    } else {
      parts.player.pause();
      store.setState({ phase: 'stopped' });
    }
  }

  function restart(): void {
    const stored = parts.runStorage.present();
    if (stored === null) {
      if (opened !== null) void open(opened);
      return;
    }
    void open({ ...stored, at: Math.floor(live.playhead) });
  }

  async function ask(question: SimulationRequestBody): Promise<SimulationResponse | null> {
    const line = connection;
    const response = (await line?.ask(question)) ?? null;
    if (response === null || line !== connection) return null;
    if (response.type === 'frame') parts.frames.receive(response.frame, question.type === 'frame');
    if (response.type === 'failed' && response.problem.kind === 'crashed') died();
    return response;
  }

  function begin(): void {
    connection ??= connect(environment, died);
  }
  async function open(stored: StoredRun): Promise<string> {
    opened = stored;
    begin();
    const { branches, bookmarks, branch, scenario, ...rest } = stored;
    const response = await ask(branches === null ? { type: 'open', ...rest } : { type: 'restore', branches, ...rest });
    if (response?.type === 'frame') {
      store.setState({ bookmarks: restoreBookmarks(store.getState(), { branch, bookmarks }), scenario });
      tellLosses(response.frame, stored.at);
    }
    return response?.type === 'failed' && response.problem.kind === 'badRun' ? response.problem.message : '';
  }
  function tellLosses({ now, lost }: Frame, at: Micros): void {
    if (now < at) parts.notices.say('info', storeText.openedEarlier(formatClock(now), formatClock(at)));
    if (lost.length > 0) parts.notices.say('problem', storeText.branchesLost(lost));
  }

  return { open, ask, restart, connect: () => void (store.getState().phase !== 'stopped' && begin()) };
}
