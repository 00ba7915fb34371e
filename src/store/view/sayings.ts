/** The texts of the polite live region. They need the words of every event, which the first picture does without. */
import { speakState } from '../../narration/aloud.ts';
import { seekAnnouncement, newBranchText, announcementOf } from '../../narration/index.ts';
import type { Frame } from '../../worker/protocol.ts';
import type { State } from '../state.ts';
import { toClusterView } from './cluster.ts';

export { announcementOf };

export const stateText = (state: State): string => speakState(toClusterView(state));

/** What is said of a moment that was gone to, or of an act that opened a branch there. */
export function arrivalText(
  { epoch, events }: Pick<State, 'epoch' | 'events'>,
  { epoch: now, news, events: at, now: time }: Frame,
): string {
  if (now !== epoch) return `${newBranchText(time)} ${announcementOf(news, 0)}`;
  return seekAnnouncement(at < events ? 'back' : 'forward', time, news[0] ?? null);
}
