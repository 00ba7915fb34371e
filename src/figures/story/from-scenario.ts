/** Finds the captions and the end of a scenario's story. The page and the command line both start here. */
import type { ScenarioWithHistory } from '#formats/scenario/runner/script.ts';
import type { Scenario } from '#formats/scenario/types.ts';
import { listStoryRows } from '#history/steps/story-rows.ts';
import { EventMark } from '#sim/state/types.ts';
import type { StorySource } from './tell.ts';
import { panelsOf, textOfRows } from './slides/uncaptioned-panels.ts';

export interface ScenarioSource extends StorySource {
  readonly scenario: Scenario;
  readonly figureCaptions?: StorySource['notes'];
}

/** A scenario with many slides can have fewer captions for its sequence figure and its panels. A film keeps the notes. */
export const withFigureCaptions = (source: ScenarioSource): ScenarioSource =>
  source.figureCaptions?.length ? { ...source, notes: source.figureCaptions } : source;

/** The part of a scenario to find the captions of: its shared steps, or an ending. */
interface Part {
  hasStep(index: number): boolean;
  /** Takes the number of events at the end of a row. */
  hasEvent(count: number): boolean;
}

const WHOLE: Part = { hasStep: () => true, hasEvent: () => true };

export function storySourceOf(
  scenario: Scenario,
  { result, history }: ScenarioWithHistory,
  part = WHOLE,
): ScenarioSource {
  const figureCaptions = result.story.flatMap(({ index, moment }) => {
    const note = scenario.steps[index]?.figureCaption;
    return note ? { moment, note } : [];
  });
  const { title, serverNames, startActionCount } = scenario;
  const { figureContent, setupEnd } = result;
  const source = { figureCaptions, scenario, history, title, serverNames, figureContent };
  const rows =
    listStoryRows(
      history,
      result.story.map(({ moment }) => moment.events),
    )
      ?.slice(startActionCount)
      .filter(({ end }) => part.hasEvent(end.events) && end.events > (setupEnd?.events ?? 0)) ?? [];
  // A panel without a caption has no index.
  const story = panelsOf(result, rows).filter(({ index }) => index < 0 || part.hasStep(index));
  const notes = story.map(({ index, moment, note, question }) => ({
    moment,
    isGenerated: index < 0,
    note: note || (question?.text ?? ''),
  }));
  const toldCount = notes.at(-1)?.moment.events ?? 0;
  const untold = rows.filter(({ end }) => end.events > toldCount);
  // A cluster that only runs on after the last caption is not part of the story, unless it violates a property.
  const last = untold.findLast(({ summary, marks }) => summary.action.kind === 'step' || marks & EventMark.violation);
  if (last === undefined) return { ...source, notes, eventCount: toldCount || history.end.events };
  const note = textOfRows(untold.slice(0, untold.indexOf(last) + 1), scenario.serverNames);
  // A fork is always between two sections.
  return {
    ...source,
    notes: note || part !== WHOLE ? [...notes, { moment: last.end, note, isGenerated: true }] : notes,
    eventCount: last.end.events,
  };
}
