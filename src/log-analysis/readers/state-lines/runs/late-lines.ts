/**
 * Recognizes lines that the servers of a finished test print after the next test has started. A run is the lines of one
 * test's cluster, and a restart sign suggests that a line is from a new cluster.
 */
import { endOf } from '../../../observed-log.ts';
import type { ServerKey } from '../../../observation.ts';
import type { StateLine } from '../state-line.ts';
import { findRestartSign, isEarlyState, keepsLog, lastLogIndexOf, MAX_LOOKAHEAD } from './restart-signs.ts';

/** How far a run has come, according to its lines so far. */
export interface RunProgress {
  /** Each server's last state that was on disk, with the time of its last line. */
  readonly lastLines: Map<ServerKey, StateLine>;
  highestTerm: number;
  highestIndex: number;
}

export interface LateLineFilter {
  addFinishedRun(run: RunProgress): void;
  /** `end` is the position of the next test's first line. */
  isLate(run: RunProgress, position: number, end: number): boolean;
}

interface OldServer {
  lastLine: StateLine;
  isStillPrinting: boolean;
}

/** A server that was never stopped can print during all later tests. This many are remembered for each name. */
const MAX_OLD_SERVERS = 20;

/** Whether a server that has lost its cluster could print `later` directly after `earlier`. */
export const followsDirectly = (earlier: StateLine, later: StateLine): boolean =>
  (later.term === earlier.term || later.term === earlier.term + 1) &&
  (later.role !== 'leader' || (earlier.role !== 'follower' && later.term === earlier.term)) &&
  keepsLog(earlier, later) &&
  findRestartSign(earlier, later) === null;

export function createLateLineFilter(lines: readonly StateLine[]): LateLineFilter {
  const oldServers = new Map<ServerKey, OldServer[]>();

  /** Whether the server's name soon appears with a state that fits the current run again. */
  function returnsToRun(
    lastLineInRun: StateLine | undefined,
    skipsTerm: boolean,
    position: number,
    end: number,
  ): boolean {
    let lateLine = lines[position]!;
    for (let i = position + 1; i < Math.min(end, position + MAX_LOOKAHEAD); i++) {
      const next = lines[i]!;
      if (next.server !== lateLine.server) continue;
      if (followsDirectly(lateLine, next)) lateLine = next;
      else if (findRestartSign(lateLine, next) === null) return false;
      else if (lastLineInRun === undefined) return next.term === 0 || (skipsTerm && isEarlyState(next));
      else return next.term > 0 && findRestartSign(lastLineInRun, next) === null;
    }
    return false;
  }

  return {
    addFinishedRun({ lastLines }) {
      for (const [server, lastLine] of lastLines) {
        const earlier = (oldServers.get(server) ?? []).filter(({ isStillPrinting }) => isStillPrinting);
        oldServers.set(server, [{ lastLine, isStillPrinting: false }, ...earlier.slice(0, MAX_OLD_SERVERS)]);
      }
    },

    isLate({ lastLines, highestTerm, highestIndex }, position, end) {
      const line = lines[position]!;
      if (line.term <= highestTerm && lastLogIndexOf(line) <= highestIndex) return false;
      const oldServer = oldServers.get(line.server)?.find(({ lastLine }) => followsDirectly(lastLine, line));
      if (oldServer === undefined) return false;
      const lastLineInRun = lastLines.get(line.server);
      const skipsTerm = line.term > highestTerm + 1;
      if (
        lastLineInRun !== undefined &&
        !skipsTerm &&
        (followsDirectly(lastLineInRun, line) || line.role === 'candidate')
      ) {
        // A new entry or a new term is normal progress, but not both at the same time.
        if (line.term === lastLineInRun.term || lastLogIndexOf(line) <= highestIndex) return false;
      }
      const hasForeignLog = skipsTerm && line.log !== undefined && (endOf(line.log)?.term ?? 0) > highestTerm;
      const isLate =
        (oldServer.isStillPrinting && skipsTerm) ||
        (hasForeignLog && lastLineInRun !== undefined && lastLogIndexOf(line) === lastLogIndexOf(oldServer.lastLine)) ||
        returnsToRun(lastLineInRun, skipsTerm, position, end);
      if (isLate) Object.assign(oldServer, { lastLine: line, isStillPrinting: true });
      return isLate;
    },
  };
}
