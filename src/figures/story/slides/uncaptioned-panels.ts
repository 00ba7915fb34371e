/** Chooses the panels of a story that have no caption, and writes their text. */
import { STORY_LIMITS } from '#formats/scenario/file/limits.ts';
import { type Caption, isAutomaticStory } from '#formats/scenario/panel-choices.ts';
import type { PanelChoices, ScenarioResult, StoryStep } from '#formats/scenario/types.ts';
import { type ServerNames, withServerNames } from '#formats/server-names.ts';
import type { StoryRow } from '#history/steps/story-rows.ts';
import { captionTexts, groupRows } from '#narration/steps/key-steps.ts';
import { withOneSetupNote } from './setup-note.ts';

export type UncaptionedPanel = Pick<StoryStep, 'moment' | 'note'>;

/** `stepEnds` has the number of events after each step, by the step's id. */
export const marksByEvents = (
  marks: PanelChoices['marks'],
  stepEnds: Readonly<Record<number, number>>,
): ReadonlyMap<number, boolean> => new Map(marks.map(({ stepId, isPanel }) => [stepEnds[stepId] ?? -1, isPanel]));

/** `marks` says whether the row that ends after that many events is a panel. */
export function choosePanels(
  rows: readonly StoryRow[],
  captions: readonly Caption[],
  automaticStart: number,
  marks: ReadonlyMap<number, boolean>,
  serverNames?: ServerNames,
): readonly UncaptionedPanel[] {
  const groups = groupRows(rows.filter(({ end }) => end.events > automaticStart));
  const automaticEnds = new Set(groups.map((group) => group.at(-1)!.end.events));
  const sortedCaptions = captions.toSorted((a, b) => a.moment.events - b.moment.events);
  const panels: UncaptionedPanel[] = [];
  for (const { end } of rows) {
    const caption = sortedCaptions.findLast(({ moment }) => moment.events <= end.events);
    // The next slide reveals a question's answer, so the author chooses it.
    const awaitsAnswer = automaticStart === 0 && Boolean(caption?.question);
    const isPanel = marks.get(end.events) ?? (automaticEnds.has(end.events) && !awaitsAnswer);
    const toldEvents = Math.max(caption?.moment.events ?? 0, panels.at(-1)?.moment.events ?? 0);
    if (!isPanel || toldEvents === end.events) continue;
    const untoldRows = rows.filter((row) => toldEvents < row.end.events && row.end.events <= end.events);
    panels.push({ moment: end, note: textOfRows(untoldRows, serverNames) });
  }
  return panels;
}

/** If the text is too long for a note, its beginning is left out. */
export function textOfRows(rows: readonly StoryRow[], serverNames?: ServerNames): string {
  const texts = captionTexts(rows).map((text) => withServerNames(text, serverNames));
  while (texts.length > 1 && texts.join(' ').length > STORY_LIMITS.note) texts.shift();
  return texts.join(' ');
}

/** A file's captions, and its panels without one. Those have the index -1. */
export function panelsOf(result: ScenarioResult, rows: readonly StoryRow[]): readonly StoryStep[] {
  const { story, panels, setupEnd } = result;
  const marks = new Map(panels?.marks.map(({ moment, isPanel }) => [moment.events, isPanel]));
  const toldRows = rows.filter(({ end }) => end.events > (setupEnd?.events ?? 0));
  const added = choosePanels(
    toldRows,
    story,
    isAutomaticStory(story, panels) ? 0 : Infinity,
    marks,
    result.serverNames,
  );
  const steps = [
    ...withOneSetupNote(story, setupEnd),
    ...added.map((panel) => ({ ...panel, index: -1, question: null })),
  ];
  return steps.sort((a, b) => a.moment.events - b.moment.events);
}

const SETUP_NOTE = 'The starting state.';

/** Makes a file's story the list of its slides. Unlike in a figure, a set-up without a caption has one, which counts as the first step's. */
export function withUncaptionedPanels(result: ScenarioResult, rows: readonly StoryRow[]): ScenarioResult {
  const { setupEnd } = result;
  const story = panelsOf(result, rows);
  const needsSlide = setupEnd !== undefined && story.every(({ moment }) => moment.events > setupEnd.events);
  return {
    ...result,
    story: needsSlide ? [{ index: 0, moment: setupEnd, note: SETUP_NOTE, question: null }, ...story] : story,
  };
}
