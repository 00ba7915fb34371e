/** The text that screen readers announce. It loads on demand, to keep event narration out of the first download. */
import type { EventRow } from '../../../history/describe/types.ts';
import { seekAnnouncement, newBranchText, announcementOf, plainText, sentenceOf } from '../../../narration/index.ts';
import { speakState } from '../../../narration/state/spoken-state.ts';
import type { Frame } from '../../../workers/simulation/frame/types.ts';
import { toClusterView } from '../run/cluster-view.ts';
import type { RunState } from '../run/state.ts';

export { announcementOf };
export { attributeToLesson } from '../run/attribution.ts';

export const eventHeadline = (row: EventRow): string => plainText(sentenceOf(row).headline);

export const clusterStateAnnouncement = (state: RunState): string => speakState(toClusterView(state));

/** Returns the announcement for a jump in time (a seek), or for a command that started a new branch of the run. */
export function jumpAnnouncement(
  { historyVersion: previousVersion, eventCount: previousEventCount }: Pick<RunState, 'historyVersion' | 'eventCount'>,
  { historyVersion: newVersion, recentEvents: newEventRows, events: newEventCount, now: time }: Frame,
): string {
  const omittedCount = 0;
  // The version changes when another branch is shown, but not on a seek.
  if (newVersion !== previousVersion) return `${newBranchText(time)} ${announcementOf(newEventRows, omittedCount)}`;
  return seekAnnouncement(newEventCount < previousEventCount ? 'back' : 'forward', time, newEventRows[0] ?? null);
}
