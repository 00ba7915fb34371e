/** Finds the open run's panels that have no caption. This module loads on demand. */
import { choosePanels, marksByEvents, type UncaptionedPanel } from '#figures/story/slides/uncaptioned-panels.ts';
import type { WorkerSession } from '../run/session.ts';
import type { RunState } from '../run/state.ts';
import { uncaptionedChoices } from './captions.ts';

export async function loadUncaptionedPanels(
  state: RunState,
  session: Pick<WorkerSession, 'request'>,
): Promise<readonly UncaptionedPanel[]> {
  const choices = uncaptionedChoices(state);
  if (choices === null) return [];
  const { captions, automaticStart, marks, serverNames } = choices;
  const reply = await session.request({ type: 'getStoryRows', breaks: captions.map(({ moment }) => moment.events) });
  const { rows, stepEnds = {} } = reply?.value ?? {};
  const setupEnd = Math.max(0, ...(choices.figureContent?.setupStepIds ?? []).map((id) => stepEnds[id] ?? 0));
  const toldRows = rows?.filter(({ end }) => end.events > setupEnd) ?? [];
  return choosePanels(toldRows, captions, automaticStart, marksByEvents(marks, stepEnds), serverNames);
}
