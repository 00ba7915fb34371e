/** The texts of the polite live region. They need the words of every event, which the first picture does without. */
import { seekAnnouncement, newBranchText, announcementOf } from '../../../narration/index.ts';
import { speakState } from '../../../narration/state/spoken-state.ts';
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import { toClusterView } from '../run/cluster-view.ts';
import type { RunState } from '../run/state.ts';

export { announcementOf };

export const stateText = (state: RunState): string => speakState(toClusterView(state));

/** What is said of a moment that was gone to, or of an act that opened a branch there. */
export function arrivalText(
  { epoch, events }: Pick<RunState, 'epoch' | 'events'>,
  { epoch: now, news, events: at, now: time }: Frame,
): string {
  if (now !== epoch) return `${newBranchText(time)} ${announcementOf(news, 0)}`;
  return seekAnnouncement(at < events ? 'back' : 'forward', time, news[0] ?? null);
}
