/**
 * Compares the server state that a Raft implementation printed with the RPCs in the same log file. The function that
 * prints the state was guessed or written by hand, so it can be wrong.
 * A position, including an RPC's `sentAt`, is an index into the cluster's parsed log lines (observations).
 */
import type { LinePosition } from '../../observation.ts';
import { lastIndexOf, termIn } from '../../observed-log.ts';
import { matchIndexIfAccepted, entryCountOf, type ObservedRpc, termInRequest } from '../../observed-rpc.ts';
import { createServerLabeler } from '../../server-label.ts';
import { type ServerState, ServerStates } from '../../server-states.ts';
import type { Cluster } from './cluster-builder.ts';

export type ComparedField = 'term' | 'role' | 'votedFor' | 'log' | 'commitIndex';

export interface Disagreement extends LinePosition {
  readonly field: ComparedField;
  /** For example, "S1 sends prevLogIndex 12, but its log ends at index 3". */
  readonly text: string;
}

interface Tally {
  agreements: number;
  comparisonCount: number;
  firstDisagreement?: Disagreement;
}

/**
 * Bugs in Raft also make a term, a role or a vote disagree with an RPC now and then, and a leader may send less than
 * its commitIndex. So these are reported only if most comparisons disagree. For the rest, one disagreement is enough.
 */
const COMPARISONS = {
  term: { field: 'term', mustMostlyDisagree: true },
  role: { field: 'role', mustMostlyDisagree: true },
  vote: { field: 'votedFor', mustMostlyDisagree: true },
  log: { field: 'log', mustMostlyDisagree: false },
  compactedLog: { field: 'log', mustMostlyDisagree: true },
  lowCommitIndex: { field: 'commitIndex', mustMostlyDisagree: false },
  highCommitIndex: { field: 'commitIndex', mustMostlyDisagree: true },
} as const;

/** Tallies one comparison. `problem` returns the words after the server's name, such as "sends prevLogIndex 12". */
type Compare = (comparison: keyof typeof COMPARISONS, agrees: boolean, problem: () => string) => void;

export function findDisagreements(clusters: readonly Cluster[]): Disagreement[] {
  const tallies = new Map<keyof typeof COMPARISONS, Tally>();
  for (const { servers, observations, rpcs } of clusters) {
    const states = new ServerStates(observations);
    const label = createServerLabeler(servers.map((key) => ({ key, name: key })));
    const compareAt =
      (position: number): Compare =>
      (comparison, agrees, problem) => {
        if (!tallies.has(comparison)) tallies.set(comparison, { agreements: 0, comparisonCount: 0 });
        const tally = tallies.get(comparison)!;
        const { file, line, server } = observations[position]!;
        tally.comparisonCount++;
        if (agrees) tally.agreements++;
        else
          tally.firstDisagreement ??= {
            file,
            line,
            field: COMPARISONS[comparison].field,
            text: `${label(server)} ${problem()}`,
          };
      };
    for (const rpc of rpcs) {
      if (rpc.kind === 'other' || rpc.term === undefined) continue;
      // A request can leave before the mutex is unlocked, and so before its state is printed.
      const [before, after] = [states.before(rpc.from, rpc.sentAt), states.after(rpc.from, rpc.sentAt)];
      if (before !== undefined) compareRequest(rpc, before, after, compareAt(rpc.sentAt));
      if (rpc.isAccepted !== true) continue;
      if (rpc.kind === 'AppendEntries' && entryCountOf(rpc) > 0)
        compareAppend(rpc, states.during(rpc.to, rpc.receivedAt!, rpc.repliedAt!), compareAt(rpc.repliedAt!));
      if (rpc.kind !== 'RequestVote') continue;
      const votes = states.during(rpc.to, rpc.receivedAt!, rpc.repliedAt!).map(({ votedFor }) => votedFor);
      if (votes.every((vote) => vote === undefined)) continue;
      const problem = (): string => `grants its vote to ${label(rpc.from)}, but its votedFor doesn’t say so`;
      compareAt(rpc.repliedAt!)('vote', votes.includes(rpc.from), problem);
    }
  }
  const disagreements = [...tallies].flatMap(([comparison, { agreements, comparisonCount, firstDisagreement }]) =>
    firstDisagreement !== undefined && (!COMPARISONS[comparison].mustMostlyDisagree || agreements * 2 < comparisonCount)
      ? [firstDisagreement]
      : [],
  );
  // Keep only the first disagreement for each field.
  return disagreements.filter((found) => found === disagreements.find(({ field }) => field === found.field));
}

function compareRequest(rpc: ObservedRpc, before: ServerState, after: ServerState | undefined, compare: Compare): void {
  const { kind, term, leaderCommit } = rpc;
  const states = (after ? [before, after] : [before]).filter((state) => state.term === term);
  compare(
    'term',
    states.length > 0,
    () =>
      `sends ${kind} in term ${term}, but its state has ${before.term === undefined ? 'no term' : `term ${before.term}`}`,
  );
  if (states.length === 0) return;
  if (kind === 'RequestVote') return compareLastLogIndex(rpc, states, compare);
  const leaders = states.filter(({ role }) => role === 'leader');
  compare('role', leaders.length > 0, () => `sends ${kind} in term ${term}, but its state is not a leader’s`);
  // Without a later state, the test may have ended before the change that the request shows was printed.
  if (leaders.length === 0 || kind !== 'AppendEntries' || after?.term !== term) return;

  const [first, last] = [leaders[0]!, leaders.at(-1)!];
  const logProblem = findLogProblem(rpc, first);
  compare('log', logProblem === null || findLogProblem(rpc, last) === null, () => logProblem!);
  // A leaderCommit of 0 may just not be filled in.
  if (!leaderCommit || first.commitIndex === undefined || last.commitIndex === undefined) return;
  const problem = (): string => `sends leaderCommit ${leaderCommit}, but its commitIndex is ${first.commitIndex}`;
  compare('lowCommitIndex', leaderCommit <= Math.max(first.commitIndex, last.commitIndex), problem);
  compare('highCommitIndex', leaderCommit >= Math.min(first.commitIndex, last.commitIndex), problem);
}

/** Detects a printed snapshot index that is too high: the receiver's log then seems to grow past the request's end. */
function compareAppend(rpc: ObservedRpc, states: readonly ServerState[], compare: Compare): void {
  const changedStateIndex = states.findIndex((state) => state.rpc === rpc);
  const [before, after] = [states[changedStateIndex - 1]?.log, states[changedStateIndex]?.log];
  if (!before || !after || after.snapshotIndex === 0 || lastIndexOf(after) <= lastIndexOf(before)) return;
  const problem = (): string =>
    `appends entries up to index ${matchIndexIfAccepted(rpc)}, but its log then ends at index ${lastIndexOf(after)}`;
  compare('compactedLog', lastIndexOf(after) === matchIndexIfAccepted(rpc), problem);
}

function findLogProblem(rpc: ObservedRpc, { log }: ServerState): string | null {
  if (log === undefined || rpc.logIndex === undefined) return null;
  const lastSent = matchIndexIfAccepted(rpc);
  if (lastSent > lastIndexOf(log))
    return `sends AppendEntries up to index ${lastSent}, but its log ends at index ${lastIndexOf(log)}`;
  for (const index of [rpc.logIndex, lastSent].filter((candidate) => candidate > 0)) {
    const [sentTerm, ownTerm] = [termInRequest(rpc, index), termIn(log, index)];
    if (sentTerm !== undefined && ownTerm !== null && sentTerm !== ownTerm)
      return `sends term ${sentTerm} for index ${index}, but its log has term ${ownTerm} there`;
  }
  return null;
}

/**
 * Compares RequestVote's lastLogIndex with the candidate's log, but only if that log is compacted. An uncompacted log
 * is already compared with AppendEntries, so a mismatch here would be a bug in Raft and not in the printed state.
 * Some implementations send the length of the log, which is harmless if all servers do.
 */
function compareLastLogIndex({ logIndex }: ObservedRpc, [state]: readonly ServerState[], compare: Compare): void {
  const log = state?.role === 'candidate' ? state.log : undefined;
  if (logIndex === undefined || log === undefined || log.snapshotIndex === 0) return;
  const end = lastIndexOf(log);
  compare(
    'log',
    logIndex === end || logIndex === end + 1,
    () => `sends lastLogIndex ${logIndex}, but its log ends at index ${end}`,
  );
}
