/** Selects the servers and entries that the heading is about, which the picture marks. */
import type { Scene } from '#scene/types.ts';
import { type NewsState, selectRecentNews } from '#ui/store/run/news.ts';

export function selectEventServers(state: NewsState): readonly number[] {
  const news = selectRecentNews(state);
  if (news === null)
    return state.news.yieldsToSplit ? (state.splitVote?.candidates.map(({ server }) => server) ?? []) : [];
  const { row, defeat, catchUps, announcement, others = [] } = news;
  return [
    ...(catchUps?.map(({ follower }) => follower) ?? announcement?.followers ?? [defeat?.candidate ?? row.server]),
    ...others.map((other) => other.row.server),
  ];
}

export const selectNewEntries = (state: NewsState): NonNullable<Scene['newEntries']> =>
  (selectRecentNews(state)?.catchUps ?? []).flatMap(({ follower, stored }) =>
    stored ? { server: follower, firstIndex: stored.firstIndex, lastIndex: stored.lastIndex } : [],
  );
