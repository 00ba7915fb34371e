/** The short notes next to the rows of the logs, which point out what matters about a log right now. */
import { useMemo } from 'react';
import { hasUnsafeCommitIndex } from '../../geometry/logs/cells.ts';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';
import { actions, type LogWindow, type ServerState, type State, useStore } from '../../store/index.ts';
import { isUnknownInViewAsMode } from '../../geometry/server-ids.ts';
import { logsText } from './text.ts';

export interface RowNote {
  readonly lines: readonly string[];
  /** 'selection' explains the selected message, and 'danger' is part of a safety violation. */
  readonly tone?: 'selection' | 'danger';
}

/** The pixels that a note needs after the last entry. */
export const ROW_NOTE_WIDTH = 92;

/** Whether to show if each log is on disk. That is useful only when disk writes wait for the user to complete them. */
export const selectShowsDiskStatus = (state: State): boolean =>
  state.isManualClock && state.network.settings.diskLatency > 0;

export const diskStatusLines = ({ durable, lastIndex }: ServerState): readonly string[] =>
  durable.lastIndexMatchingMemory < lastIndex ? logsText.notes.inMemory : logsText.notes.onDisk;

type LogEnd = Pick<ServerState, 'lastIndex' | 'lastTerm'>;

const hasSameEnd = (server: ServerState | undefined, { lastIndex, lastTerm }: LogEnd): boolean =>
  server?.lastIndex === lastIndex && server.lastTerm === lastTerm;

/**
 * Returns the two servers whose logs the selected vote message compares (§5.4.1). Returns none once either log has
 * changed, because the current logs then no longer explain the vote.
 */
function useComparedServers(): readonly number[] {
  const messageId = useStore(({ selection }) => (selection.kind === 'message' ? selection.message : null));
  const request = useWorkerQuery(actions.fetchMessage, messageId)?.request;
  const isVoteRequest = request?.type === 'RequestVoteRequest' || request?.type === 'PreVoteRequest';
  const isDelivered = isVoteRequest && request.status === 'delivered';
  const voterBeforeVote = useWorkerQuery(actions.fetchEventDetail, isDelivered ? request.endEventId : null)?.before;
  const areLogsUnchanged = useStore(({ servers }) => {
    if (!isVoteRequest) return false;
    const { lastLogIndex, lastLogTerm } = Object.fromEntries(request.fields);
    return (
      hasSameEnd(servers[request.from], { lastIndex: Number(lastLogIndex), lastTerm: Number(lastLogTerm) }) &&
      (!isDelivered || (!!voterBeforeVote && hasSameEnd(servers[request.to], voterBeforeVote)))
    );
  });
  return isVoteRequest && areLogsUnchanged ? [request.from, request.to] : [];
}

function noteOf(state: State, server: ServerState, logWindow: LogWindow, isCompared: boolean): RowNote | null {
  const { id, status, lastIndex, lastTerm, commitIndex, lastApplied } = server;
  // While the user views the run as one server sees it, the other servers get no notes.
  if (isUnknownInViewAsMode(id, state.viewpointServer)) return null;
  if (isCompared) return { lines: logsText.notes.lastEntry(lastIndex, lastTerm), tone: 'selection' };
  if (status === 'down') return lastIndex > 0 ? { lines: logsText.notes.down } : null;
  if (state.violations.length > 0) {
    const lines = logsText.notes.progress(commitIndex, lastApplied);
    return hasUnsafeCommitIndex(logWindow, id, commitIndex) ? { lines, tone: 'danger' } : { lines };
  }
  return selectShowsDiskStatus(state) ? { lines: diskStatusLines(server) } : null;
}

/** Returns the notes by server id. The map keeps its identity while the notes are unchanged. */
export function useRowNotes(logWindow: LogWindow): ReadonlyMap<number, RowNote> {
  const comparedServers = useComparedServers();
  // The selector returns a string, so that equal notes compare as equal.
  const json = useStore((state) =>
    JSON.stringify(
      // `servers` is indexed by server id, and ids start at 1.
      state.servers.slice(1).flatMap((server) => {
        const note = noteOf(state, server, logWindow, comparedServers.includes(server.id));
        return note ? [[server.id, note]] : [];
      }),
    ),
  );
  return useMemo(() => new Map(JSON.parse(json) as [number, RowNote][]), [json]);
}
