/** Selects what the heading is about, for the heading itself and for the views that mark its event. */
import { type Deletion, type EventNews, outranks } from '#history/news/types.ts';
import type { RunState } from './state.ts';

export type NewsState = Pick<RunState, 'news' | 'splitVote' | 'currentTime'>;

/** Returns the news that is recent enough to be the heading, or null if the heading is a split vote or the state. */
export function selectRecentNews({ news, splitVote, currentTime }: NewsState): EventNews | null {
  const { top, until, yieldsToSplit } = news;
  if (top === null || currentTime >= until) return null;
  return splitVote === null || !yieldsToSplit ? top : null;
}

/** Like `selectRecentNews`, but a run that is paused at the very moment of an event tells that. */
export function selectLiveNews(state: NewsState & Pick<RunState, 'playing' | 'pausedNews'>): EventNews | null {
  const { news, splitVote, playing, currentTime, pausedNews } = state;
  const { latest, isLatestNotable } = news;
  const isAtEvent = !playing && isLatestNotable && latest?.row.at === currentTime;
  if (isAtEvent && (splitVote === null || outranks(latest.kind, 'split'))) return latest;
  const recent = selectRecentNews(state);
  return recent && pausedNews && pausedNews.row.id > recent.row.id ? pausedNews : recent;
}

/** Returns the entries that servers have just deleted, while they stay visible. */
export const selectDeletions = ({ news, currentTime }: Pick<RunState, 'news' | 'currentTime'>): readonly Deletion[] =>
  news.deletions.filter(({ until }) => currentTime < until);
