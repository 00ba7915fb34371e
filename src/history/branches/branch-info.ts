/** What is told of the branches. */
import { endMoment } from '../record/navigation.ts';
import { eventById } from '../record/replay.ts';
import { countWhile } from '../../sim/util/binary-search.ts';
import { messageOfCommand } from '../record/timeline-record.ts';
import type { Branch, Branches } from './branch.ts';
import type { BranchInfo } from './types.ts';

/** The same list while no branch came, went, or changed in more than the end of the one that is shown. */
export function branchInfos(branches: Branches): readonly BranchInfo[] {
  const { list, shown, infoCache } = branches;
  if (infoCache !== null && infoCache.list === list && infoCache.shown === shown) {
    const position = list.findIndex(({ id }) => id === shown);
    if ((infoCache.infos[position]!.leader === null) === (leaderOf(list[position]!) === null)) return infoCache.infos;
  }
  const infos = list.map(infoOf);
  branches.infoCache = { list, shown, infos };
  return infos;
}

function infoOf(branch: Branch): BranchInfo {
  const { id, name, parent, fork, firstCommand, history } = branch;
  const message = firstCommand === null ? {} : messageOfCommand(history.timeline, firstCommand, fork.events);
  return { id, name, parent, fork, firstCommand, ...message, end: endMoment(history), leader: leaderOf(branch) };
}

/** The first leader that was elected after the fork. */
function leaderOf({ history, fork }: Branch): BranchInfo['leader'] {
  const { timeline } = history;
  const { items } = timeline.marks.leader;
  const elected = items[countWhile(items, ({ event }) => event < fork.events)];
  if (elected === undefined) return null;
  const { server, at, event } = elected;
  const points = timeline.tracks[server - 1]!.items;
  // In a long run the track of a busy server has let its beginning go.
  const point = points[countWhile(points, (other) => other.event <= event) - 1];
  const term = point?.term ?? eventById(history, event)!.after!.persistent.currentTerm;
  return { server, term, at };
}
