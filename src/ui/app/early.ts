/**
 * Runs before the rest of the app: checks that the browser is supported, and starts the simulation worker early. The
 * speaker notes window and a student's poll page need no worker.
 */
import './early.css';
import { prestartSimulationWorker } from '../store/prestarted-worker.ts';

if (!('popover' in HTMLElement.prototype && 'canParse' in URL)) {
  document.getElementById('too-old')!.removeAttribute('popover');
  throw new Error('This browser is too old to run Raftarium.');
}

export const isJoinLink = (): boolean => /^#join([/?]|$)/i.test(window.location.hash);

if (!/[?&]speaker=/.test(window.location.search) && !isJoinLink()) prestartSimulationWorker();
