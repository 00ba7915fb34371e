/** Checks that all servers apply the same commands, in order and once each. */
import type { Index } from '../../../raft/core/types.ts';
import type { ObservedLog, ObservedRun, ServerKey } from '../../observation.ts';
import { commandIn } from '../../observed-log.ts';
import type { RpcContext } from './rpc-context.ts';

interface ApplyProgress {
  /** The last applied entry, or the start. */
  readonly position: number;
  readonly index: Index | null;
  /** The snapshots since then. A service may reject them, so the next entry can follow any of these or the last entry. */
  readonly snapshots: { readonly index: Index; readonly position: number }[];
}

/**
 * Returns the position of the applied entry that the lab's test reports as out of order, or -1. Such a report proves
 * that the service accepted the snapshot before it.
 */
function findEntryReportedOutOfOrder({ test, observations }: ObservedRun): number {
  const [, server, index] = /server (\d+) apply out of order.* (\d+)$/m.exec(test?.message.join('\n') ?? '') ?? [];
  return observations.findLastIndex(
    (line) => line.server === server && line.event?.type === 'apply' && line.event.index === Number(index),
  );
}

/** Whether the entries from `start` to before `end` have no command, so that a service doesn't have to get them. */
function areNoOps(log: ObservedLog | undefined, start: Index, end: Index): boolean {
  for (let index = start; index < end; index++) if (log === undefined || commandIn(log, index) !== '') return false;
  return true;
}

export function checkAppliedEntries({ run, states, forEachLine, nameOf, cite, report }: RpcContext): void {
  const progressByServer = new Map<ServerKey, ApplyProgress>();
  const firstApplications = new Map<Index, { position: number; command: string }>();
  const outOfOrderPosition = findEntryReportedOutOfOrder(run);
  forEachLine(({ server, event }, position) => {
    if (event?.type === 'start' || !progressByServer.has(server))
      progressByServer.set(server, { position, index: null, snapshots: [] });
    if (event?.type !== 'apply') return;
    const { index, command, isSnapshot } = event;
    const last = progressByServer.get(server)!;
    if (isSnapshot) return void last.snapshots.push({ index, position });
    progressByServer.set(server, { position, index, snapshots: [] });
    const term = states.before(server, position)?.term ?? 0;

    const first = firstApplications.get(index);
    if (first === undefined && command !== null) firstApplications.set(index, { position, command });
    if (first !== undefined && command !== null && command !== first.command)
      report({
        check: 'applySameCommands',
        isProven: true,
        headline: `Two different commands were applied at index ${index}`,
        servers: [...new Set([run.observations[first.position]!.server, server])],
        term,
        evidence: [
          cite(first.position, `applies ${first.command} at index ${index}`, []),
          cite(position, `applies ${command} at index ${index}`, []),
        ],
      });

    // After a start, the service restores its own snapshot. Only a state without any snapshot says where it begins.
    const startIndex = states.after(server, last.position)?.log?.snapshotIndex === 0 ? 0 : null;
    const previous = last.index ?? startIndex;
    const snapshots = last.snapshots.map((snapshot) => snapshot.index);
    const snapshot = last.snapshots.at(-1);
    if (snapshot !== undefined && snapshot.index !== index - 1 && position === outOfOrderPosition)
      return report({
        check: 'applyInOrder',
        isProven: true,
        headline: `${nameOf(server)} applied entry ${index} after a snapshot through index ${snapshot.index}`,
        servers: [server],
        term,
        evidence: [
          cite(snapshot.position, `applies a snapshot through index ${snapshot.index}`, []),
          cite(position, `applies entry ${index} next`, []),
        ],
      });
    if (previous === null || [previous, ...snapshots].includes(index - 1)) return;
    const isRepeat = index <= previous;
    if (!isRepeat && areNoOps(states.before(server, position)?.log, previous + 1, index)) return;
    report({
      check: 'applyInOrder',
      isProven: true,
      headline: isRepeat
        ? `${nameOf(server)} applied entry ${index} ${index === previous ? 'twice' : `after entry ${previous}`}`
        : `${nameOf(server)} applied entry ${index} before entry ${Math.max(previous, ...snapshots.filter((other) => other < index)) + 1}`,
      servers: [server],
      term,
      evidence: [
        cite(last.position, last.index === null ? 'starts' : `applies entry ${previous}`, []),
        cite(position, `applies entry ${index} next`, []),
      ],
    });
  });
}
