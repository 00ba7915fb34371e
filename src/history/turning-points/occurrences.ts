/** Decides what one event adds to a run's story. */
import { entryAt, type Log, lastIndex } from '#raft/core/log.ts';
import type { Index, ServerId, Term } from '#raft/core/types.ts';
import { isConnectedToMajority, workingLeaders } from '#sim/analysis/connectivity.ts';
import { currentSplitVote } from '#sim/analysis/split-vote.ts';
import { MESSAGE_FAULTS } from '#sim/commands/step.ts';
import { type CommandName, mostSevereViolation, toArray } from '#sim/index.ts';
import { recordsAt } from '#sim/state/commits.ts';
import { EventMark, type SimEvent } from '#sim/state/types.ts';
import { stepContaining, type World } from '#sim/state/world.ts';
import { decodeStep } from '#sim/steps/definitions.ts';
import { operationNews } from '../news/action-news.ts';
import { defeatAsOf, deniesForLog } from '../news/defeats.ts';
import { basisFor } from '../news/present.ts';
import { committedSpanOf, newsOfEvent, spanOf } from '../news/ranking.ts';
import { appendsUserWrite } from '../news/stuck-writes.ts';
import type { EventNews, NamedEntry } from '../news/types.ts';
import type { History } from '../record/history.ts';
import { momentBefore } from '../record/navigation.ts';
import { eventById, worldAt } from '../record/replay.ts';
import { isStepDown } from '../steps/news.ts';
import { entryKey, hasEntry, type Occurrence } from './types.ts';

/** What the earlier events have left open. */
export interface Memory {
  /** The running candidates with their terms, and the pre-candidates with null. */
  readonly campaigners: Map<ServerId, Term | null>;
  /** Each server's latest round of requests that got a denial for its log, and whether that round is lost. */
  readonly deniedRounds: Map<ServerId, { readonly round: string; readonly isLost: boolean }>;
  /** The start of each server's latest election. */
  readonly candidacies: Map<ServerId, EventNews>;
  readonly splitTerms: Set<Term>;
  /** The user's writes and the configurations that no leader's commitIndex has reached. */
  readonly openEntries: Map<string, NamedEntry>;
}

export const createMemory = (): Memory => ({
  campaigners: new Map(),
  deniedRounds: new Map(),
  candidacies: new Map(),
  splitTerms: new Set(),
  openEntries: new Map(),
});

interface ScannedEvent {
  readonly history: History;
  readonly event: SimEvent;
  readonly memory: Memory;
  /** Returns the world after the event, which may take a replay. */
  readonly world: () => World;
}

type Finding = Pick<Occurrence, 'kind'> & Partial<Occurrence>;

const OPERATOR_COMMANDS: readonly CommandName[] = [
  'addServer',
  'removeServer',
  'replaceServer',
  'changeMembership',
  'promote',
  'demote',
  'transfer',
  'compact',
  'drift',
  'flakyLink',
  'slowLink',
  'changeSetting',
  'setOption',
  'setPreset',
  'setReadMode',
  'setRule',
];

/** Call this for the events in their order, because it updates `memory`. */
export function occurrencesIn(scanned: ScannedEvent): readonly Occurrence[] {
  const { history, event } = scanned;
  const finders = [
    findFault,
    findRoleChanges,
    findDefeat,
    findLogLoss,
    findWrites,
    findCommit,
    findRead,
    findSplit,
    findViolation,
  ];
  return finders
    .flatMap((find) => find(scanned))
    .map((finding) => {
      const [news, world] = [newsOfEvent(history, event), scanned.world()];
      const isInStep = world.isClockManual && stepContaining(world, world.nextCommandIndex - 1) !== undefined;
      return {
        moment: { events: event.id + 1, now: event.at },
        news,
        basis: basisFor(world, [news]),
        server: event.server,
        term: event.after?.persistent.currentTerm ?? 0,
        step: isInStep ? world.lastStepIndex : null,
        entries: [],
        ...finding,
      };
    });
}

function findFault({ history, event, world }: ScannedEvent): readonly Finding[] {
  const { command, rejection, id } = event;
  if (command === null || rejection !== null) return [];
  if (OPERATOR_COMMANDS.includes(command.name)) return [{ kind: 'fault' }];
  if (MESSAGE_FAULTS.includes(command.name)) {
    const step = stepContaining(world(), world().nextCommandIndex - 1);
    // A step's first command is the user's own, and the simulator adds the others.
    const isOwn = step
      ? decodeStep(step.args.action).name === command.name && world().nextCommandIndex === world().lastStepIndex + 2
      : !world().isClockManual;
    return isOwn ? [{ kind: 'fault' }] : [];
  }
  if (newsOfEvent(history, event).kind !== 'fault') return [];
  const remaining = workingLeaders(world());
  const disabledLeader = workingLeaders(worldAt(history, momentBefore(history, id))).find(
    (leader) => !remaining.includes(leader),
  );
  return [{ kind: 'fault', ...(disabledLeader && { disabledLeader }) }];
}

function findRoleChanges({ history, event, memory, world }: ScannedEvent): readonly Finding[] {
  const { server, after, marks, timer } = event;
  if (after === null) return [];
  const { name } = after.volatile.role;
  const isCampaigning = (name === 'candidate' || name === 'preCandidate') && event.command?.name !== 'crash';
  if (isCampaigning) memory.campaigners.set(server, name === 'candidate' ? after.persistent.currentTerm : null);
  else memory.campaigners.delete(server);
  if ((marks & (EventMark.roleChange | EventMark.termChange)) === 0 && timer !== 'election') return [];

  const news = newsOfEvent(history, event);
  const findings: Finding[] = [];
  for (const outcome of news.row.outcomes) {
    if (outcome.what === 'startsElection') memory.candidacies.set(server, news);
    if (outcome.what === 'startsElection' || outcome.what === 'startsPreVote') {
      if (timer === 'election' && !isConnectedToMajority(world(), server)) findings.push({ kind: 'futileTimeout' });
      else if (outcome.what === 'startsElection') findings.push({ kind: 'candidacy' });
    } else if (outcome.what === 'becomesLeader') {
      const candidacy = memory.candidacies.get(server);
      findings.push({ kind: 'win', ...(candidacy && { candidacy }) });
    } else if (isStepDown(outcome)) findings.push({ kind: 'stepDown' });
  }
  return findings;
}

/** After a denial for the candidate's log, a denial for any other reason can be the one that decides. */
function findDefeat({ history, event, memory: { deniedRounds }, world }: ScannedEvent): readonly Finding[] {
  const { envelope, marks } = event;
  if (envelope === null || !('lastLogTerm' in envelope.body) || (marks & EventMark.ruleRejection) === 0) return [];
  const { from: server, body, sendEventId } = envelope;
  // Every round of a server's pre-votes can be for the same term.
  const round = body.type === 'PreVoteRequest' ? `event ${sendEventId}` : `term ${body.term}`;
  const known = deniedRounds.get(server);
  if (known?.round === round ? known.isLost : !deniesForLog(event)) return [];
  const news = newsOfEvent(history, event);
  const defeat =
    deniesForLog(event) || !isConnectedToMajority(world(), server) ? news.defeat : defeatAsOf(history, event);
  const isLost = defeat?.missingVotes[0]?.reason === 'logNotUpToDate';
  deniedRounds.set(server, { round, isLost });
  return isLost ? [{ kind: 'defeat', server, term: body.term, news: { ...news, kind: 'defeat', defeat } }] : [];
}

/** Leaves out no-ops, and the entries that only read or register a client. */
const entriesIn = (log: Log, first: Index, last: Index): readonly NamedEntry[] =>
  Array.from({ length: last - first + 1 }, (_, i) => spanOf(log, first + i, first + i).entries)
    .flat()
    .filter(({ index }) => {
      const { payload } = entryAt(log, index)!;
      return payload.kind === 'command'
        ? !['get', 'register'].includes(String(payload.command['op']))
        : payload.kind !== 'noop';
    });

/** Finds a deletion, or an installed snapshot. What a restart loses is a part of that fault. */
function findLogLoss({ history, event, world }: ScannedEvent): readonly Finding[] {
  if ((event.marks & EventMark.truncate) === 0 && event.envelope?.body.type !== 'InstallSnapshotRequest') return [];
  const { kind, deleted, row } = newsOfEvent(history, event);
  if (kind === 'deletion') {
    const { log } = event.before!.persistent;
    const { ghostState } = world();
    const isInSnapshot = ({ index, term }: NamedEntry): boolean =>
      ghostState !== null && recordsAt(ghostState, index).some(({ entry }) => entry.term === term);
    const entries = deleted
      ? entriesIn(log, deleted.firstIndex, deleted.lastIndex)
      : entriesIn(log, log.base.index + 1, lastIndex(log)).filter((entry) => !isInSnapshot(entry));
    if (entries.length > 0) return [{ kind: 'deletion', entries }];
  }
  return row.outcomes.some(({ what }) => what === 'installsSnapshot') ? [{ kind: 'snapshot' }] : [];
}

function findWrites({ history, event, memory: { openEntries } }: ScannedEvent): readonly Finding[] {
  const { marks, before, envelope } = event;
  if ((marks & (EventMark.append | EventMark.truncate)) === 0 || before === null) return [];
  const [oldLog, log] = [before.persistent.log, (event.beforeCompaction ?? event.after!).persistent.log];
  if (envelope?.body.type === 'AppendEntriesRequest') {
    const entries = [...openEntries.values()].filter(
      (entry) => entry.kind === 'command' && hasEntry(log, entry) && !hasEntry(oldLog, entry),
    );
    return entries.length > 0 ? [{ kind: 'write', server: envelope.from, entries }] : [];
  }
  const isWrite = appendsUserWrite(history, event);
  if (!isWrite && (marks & EventMark.configurationChange) === 0) return [];
  const appended = entriesIn(log, lastIndex(oldLog) + 1, lastIndex(log));
  for (const entry of appended) openEntries.set(entryKey(entry), entry);
  const entries = appended.filter(({ kind }) => kind === 'command');
  if (!isWrite || entries.length === 0) return [];
  return [{ kind: newsOfEvent(history, event).stuckWrite ? 'stuckWrite' : 'write', entries }];
}

function findCommit({ history, event, memory: { openEntries } }: ScannedEvent): readonly Finding[] {
  const { marks, before, after, beforeCompaction } = event;
  if ((marks & EventMark.commit) === 0 || openEntries.size === 0 || before?.volatile.role.name !== 'leader') return [];
  const reached = [...openEntries.values()].filter(({ index }) => index <= after!.volatile.commitIndex);
  for (const entry of reached) openEntries.delete(entryKey(entry));
  const outcome = newsOfEvent(history, event).row.outcomes.find((each) => each.what === 'commits');
  const committed = outcome && committedSpanOf(history, event, outcome);
  const { log } = (beforeCompaction ?? after!).persistent;
  // The span leaves out what an earlier leader had committed.
  const entries = reached.filter((entry) => committed && entry.index >= committed.firstIndex && hasEntry(log, entry));
  return committed && entries.length > 0
    ? [{ kind: 'commit', entries, news: { ...newsOfEvent(history, event), committed } }]
    : [];
}

/** The reads of automatic clients are too many to tell. */
function findRead({ history, event }: ScannedEvent): readonly Finding[] {
  const { operation, id } = event;
  if (!operation?.readMode || operation.returnEventId !== id) return [];
  const news = eventById(history, operation.invokeEventId)!.command && operationNews(history, event, [event]);
  return news ? [{ kind: 'read', news, server: news.row.server }] : [];
}

function findSplit({ memory: { campaigners, splitTerms }, world }: ScannedEvent): readonly Finding[] {
  const openTerms = [...campaigners.values()].filter((term) => term !== null && !splitTerms.has(term));
  const split = new Set(openTerms).size < openTerms.length ? currentSplitVote(world()) : null;
  if (split === null || splitTerms.has(split.term)) return [];
  splitTerms.add(split.term);
  return [{ kind: 'split', term: split.term, candidates: split.candidates.map(({ server }) => server) }];
}

/** Finds each violation that becomes the Playground's heading: the first one, and the first that is more severe. */
function findViolation({ history, event: { id, marks }, world }: ScannedEvent): readonly Finding[] {
  const conflictEvent = history.linearizabilityConflict?.event;
  if ((marks & EventMark.violation) === 0 && id !== conflictEvent) return [];
  return (mostSevereViolation(toArray(world().violations))?.event ?? conflictEvent) === id
    ? [{ kind: 'violation' }]
    : [];
}
