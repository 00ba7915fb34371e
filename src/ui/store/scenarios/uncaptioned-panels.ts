/** Finds the open run's panels that have no caption. This module loads on demand. */
import { choosePanels, type UncaptionedPanel } from '../../../figures/story/uncaptioned-panels.ts';
import type { WorkerSession } from '../run/session.ts';
import type { RunState } from '../run/state.ts';
import { automaticPanelsStart, captionsOnBranch } from './captions.ts';

export { withUncaptionedPanels } from '../../../figures/story/uncaptioned-panels.ts';

export async function loadUncaptionedPanels(
  state: RunState,
  session: Pick<WorkerSession, 'request'>,
): Promise<readonly UncaptionedPanel[]> {
  const captions = captionsOnBranch(state);
  const automaticStart = automaticPanelsStart(state);
  const marks = state.scenario?.panels?.marks ?? [];
  if (automaticStart === Infinity && marks.length === 0) return [];
  const reply = await session.request({ type: 'getStoryRows', breaks: captions.map(({ moment }) => moment.events) });
  const { rows, stepEnds } = reply?.value ?? {};
  const marksByEvents = new Map(marks.map(({ stepId, isPanel }) => [stepEnds?.[stepId] ?? -1, isPanel]));
  return choosePanels(rows ?? [], captions, automaticStart, marksByEvents, state.scenario?.serverNames);
}
