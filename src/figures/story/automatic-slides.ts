/** Writes the text of the slides that have no caption. A figure has room for the whole text of `uncaptioned-panels.ts`. */
import { STORY_LIMITS } from '#formats/scenario/file/limits.ts';
import type { StoryStep } from '#formats/scenario/types.ts';
import { type ServerNames, withServerNames } from '#formats/server-names.ts';
import { newsAt } from '#history/news/present.ts';
import { newsOfEvent, topNewsAmong } from '#history/news/ranking.ts';
import { type EventNews, outranks } from '#history/news/types.ts';
import { forkHistory } from '#history/record/fork.ts';
import type { History } from '#history/record/history.ts';
import { type Moment, RUN_START } from '#history/record/moment.ts';
import { eventsBetween } from '#history/steps/rows.ts';
import type { StoryRow } from '#history/steps/story-rows.ts';
import { headingOf } from '#narration/news/heading.ts';
import type { ClusterView } from '#narration/state/cluster-view.ts';
import { headlineOf } from '#narration/state/headline.ts';
import { briefSentences } from '#narration/steps/brief-text.ts';

const MAX_SENTENCES = 2;

export interface SlideSource {
  readonly history: History;
  readonly rows: readonly StoryRow[];
  readonly serverNames: ServerNames | undefined;
  /** Returns the cluster at the history's present, as the Playground has it. */
  readonly viewOf: (history: History) => ClusterView;
}

type Slide = Pick<StoryStep, 'index' | 'moment' | 'note' | 'headline'>;
type SlideText = Required<Pick<Slide, 'headline' | 'note'>>;

/** Gives a headline and a note to each step of the story that has no index, and so no caption. */
export const withAutomaticText = <Step extends Slide>(
  story: readonly Step[],
  source: SlideSource,
  start: Moment = RUN_START,
): readonly Step[] =>
  story.map((step, i) => {
    if (step.index >= 0) return step;
    const text = textOfSection(story[i - 1]?.moment ?? start, step.moment, i === story.length - 1, source);
    const [headline, note] = [text.headline, text.note].map((part) => withServerNames(part, source.serverNames));
    return { ...step, headline, note };
  });

function textOfSection(start: Moment, end: Moment, isLast: boolean, source: SlideSource): SlideText {
  const { history, viewOf } = source;
  const rows = source.rows.filter((row) => start.events < row.end.events && row.end.events <= end.events);
  const atEnd = forkHistory(history, end);
  const cluster = viewOf(atEnd);
  const view = { ...cluster, headline: headlineOf(cluster), news: newsAt(atEnd) };
  const events = eventsBetween(history, start, end);
  const top = topNewsAmong(history, events) ?? lastSubjectOf(rows, start, history);
  const isSplitVote = Boolean(view.splitVote) && (top === null || outranks('split', top.kind));
  // An operator's command can take more words than a headline has.
  const shown = isSplitVote || headingOf(view, top).text.length > STORY_LIMITS.headline ? null : top;
  const { text: headline, why, context } = headingOf(view, shown);

  // A heading about the cluster has already given the status, so its explanation follows instead.
  const status = shown === null ? why : `${context}.`;
  if (isLast && shown === null && view.splitVote) return { headline, note: status };
  const sentences = briefSentences(
    {
      summaries: rows.map(({ summary }) => summary),
      heading: shown,
      // A caption can be in the middle of a step.
      kindOf: (id) => (id < start.events ? 'detail' : newsOfEvent(history, events[id - start.events]!).kind),
    },
    MAX_SENTENCES - Number(isLast),
  );
  return { headline, note: [...sentences, ...(isLast || sentences.length === 0 ? [status] : [])].join(' ') };
}

/** Among details, the Playground's heading is the event that a step is about, such as a write's new entry. */
function lastSubjectOf(rows: readonly StoryRow[], start: Moment, history: History): EventNews | null {
  for (const { end } of rows.toReversed()) {
    const { top } = newsAt(forkHistory(history, end));
    // A read's result is always in the note.
    if (top?.kind === 'detail' && !top.read && top.row.id >= start.events) return top;
  }
  return null;
}
