/** Checks the rules about commitIndex that need only one server's lines. */
import type { Index } from '#raft/core/types.ts';
import type { Observation, ObservedLog, ServerKey } from '../observation.ts';
import { lastIndexOf, termIn } from '../observed-log.ts';
import type { CheckContext } from './context.ts';
import { committedIndexIn, differencePhrase, entryPhrase, firstLostIndex } from './log-comparison.ts';
import { mayFollowMissingRestart } from './unsaved-lines.ts';

export function checkCommittedEntriesRemain({ run, forEachLine, nameOf, cite, report }: CheckContext): void {
  // A restart resets commitIndex, so `index` is its highest value, last shown at `position`. `log` is the latest log.
  const committedByServer = new Map<ServerKey, { index: Index; position: number; log: ObservedLog }>();
  forEachLine((observation, position) => {
    const { server, term = 0, log, mayNotBePersisted } = observation;
    if (log === undefined) return;
    const committed = committedByServer.get(server);
    const lostIndex = committed === undefined ? Infinity : firstLostIndex(committed.log, log);
    if (committed !== undefined && lostIndex <= committed.index) {
      const earlierLog = run.observations[committed.position]!.log!;
      // A follower can learn that an entry is committed while it is still writing its own copy.
      const mayHaveLostUnsavedCopy =
        mayNotBePersisted === false &&
        lostIndex > lastIndexOf(log) &&
        (observation.commitIndex ?? 0) <= log.snapshotIndex &&
        mayFollowMissingRestart(run, position, (line) => line.log !== undefined && lastIndexOf(line.log) >= lostIndex, {
          mayLoseCommitted: true,
        });
      report({
        check: 'committedEntriesRemain',
        isProven: !mayHaveLostUnsavedCopy,
        headline: `${nameOf(server)} lost committed entry ${lostIndex}`,
        servers: [server],
        term,
        indexes: [lostIndex],
        evidence: [
          cite(committed.position, `treats ${entryPhrase(earlierLog, lostIndex)} as committed`, ['commitIndex', 'log']),
          cite(position, differencePhrase(log, earlierLog, lostIndex), ['log']),
        ],
      });
      committedByServer.delete(server);
    } else if (mayNotBePersisted !== true) {
      const index = committedIndexIn(observation, log);
      if (committed === undefined || index >= committed.index) committedByServer.set(server, { index, position, log });
      else committed.log = log;
    }
  });
}

export function checkCommitIndexNeverDecreases(context: CheckContext): void {
  const { showsRestarts, nameOf, cite, report } = context;
  forEachCommitIndexChange(context, (before, after, beforePosition, position) => {
    if (after.commitIndex! > before.commitIndex!) return;
    // Without a record of restarts, only a server that is still leader in the same term is known not to have restarted.
    if (!showsRestarts && !(isSameLeadership(before, after) && before.mayNotBePersisted !== true)) return;
    report({
      check: 'commitIndexNeverDecreases',
      // Taken literally, Figure 2 lets a short AppendEntries lower a follower's commitIndex, which is harmless.
      isProven: after.role === 'leader',
      headline: `${nameOf(after.server)}’s commitIndex fell from ${before.commitIndex} to ${after.commitIndex}`,
      servers: [after.server],
      term: after.term ?? 0,
      evidence: [
        cite(beforePosition, `has commitIndex ${before.commitIndex}`, ['commitIndex']),
        cite(position, `has commitIndex ${after.commitIndex}, and has not restarted`, ['commitIndex']),
      ],
    });
  });
}

export function checkCommitOnlyCurrentTerm(context: CheckContext): void {
  const { run, leaders, nameOf, cite, report } = context;
  forEachCommitIndexChange(context, (before, after, beforePosition, position) => {
    const { server, term = 0, commitIndex = 0, log } = after;
    // A follower learns commitIndex from its leader, but a candidate or a leader can advance it only by counting replicas.
    if (log === undefined || commitIndex < before.commitIndex! || !isSameLeadership(before, after)) return;
    if ((termIn(log, commitIndex) ?? term) >= term) return;
    // A cluster of one server may safely skip the rule. The log may also just lack the other servers' lines, so
    // assume a single server only if it also led the previous term.
    if (run.servers.length === 1 && leaders.find(term - 1, server) !== undefined) return;
    const entry = entryPhrase(log, commitIndex);
    report({
      check: 'commitOnlyCurrentTerm',
      isProven: true,
      headline: `${nameOf(server)} committed ${entry} by counting replicas in term ${term}`,
      servers: [server],
      term,
      evidence: [
        cite(beforePosition, `has commitIndex ${before.commitIndex} in term ${term}`, ['term', 'role', 'commitIndex']),
        cite(position, `is leader and advances commitIndex to ${entry}`, ['term', 'role', 'commitIndex', 'log']),
      ],
    });
  });
}

/** Whether `after` is a leader, and `before` is the same leader or the candidate that it was. */
const isSameLeadership = (before: Observation, after: Observation): boolean =>
  after.role === 'leader' && before.term === after.term && (before.role === 'leader' || before.role === 'candidate');

/** Visits each pair of a server's lines between which commitIndex changes, unless the log shows a restart. */
function forEachCommitIndexChange(
  { run, forEachLine }: CheckContext,
  visit: (before: Observation, after: Observation, beforePosition: number, position: number) => void,
): void {
  const lastPositions = new Map<ServerKey, number>();
  forEachLine((after, position) => {
    if (after.event?.type === 'start') lastPositions.delete(after.server);
    if (after.commitIndex === undefined) return;
    const beforePosition = lastPositions.get(after.server);
    lastPositions.set(after.server, position);
    if (beforePosition === undefined) return;
    const before = run.observations[beforePosition]!;
    if (before.commitIndex !== after.commitIndex) visit(before, after, beforePosition, position);
  });
}
