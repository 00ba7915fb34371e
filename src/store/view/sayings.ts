/** The texts of the polite live region. They need the words of every event, which the first picture does without. */
import { speakState } from '../../narration/aloud.ts';
import { movedText, newBranchText, politeOf } from '../../narration/index.ts';
import type { Frame } from '../../worker/protocol.ts';
import type { State } from '../state.ts';
import { clusterOf } from './cluster.ts';

export { politeOf };

export const stateText = (state: State): string => speakState(clusterOf(state));

/** What is said of a moment that was gone to, or of an act that opened a branch there. */
export function arrivalText(
  { epoch, events }: Pick<State, 'epoch' | 'events'>,
  { epoch: now, news, events: at, now: time }: Frame,
): string {
  if (now !== epoch) return `${newBranchText(time)} ${politeOf(news, 0)}`;
  return movedText(at < events ? 'back' : 'forward', time, news[0] ?? null);
}
