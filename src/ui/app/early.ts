/** What the page does before all else of it is run. The lecturer's own window needs no simulation. */
import './early.css';
import { prestartSimulationWorker } from '../store/prestarted-worker.ts';

if (!('popover' in HTMLElement.prototype && 'canParse' in URL)) {
  document.getElementById('too-old')!.removeAttribute('popover');
  throw new Error('This browser is too old to run Raftarium.');
}
if (!/[?&]speaker=/.test(window.location.search)) prestartSimulationWorker();
