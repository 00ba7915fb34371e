import { useEffect, useMemo, useState } from 'react';
import { commandsForServer } from '../../../components/commands/available-commands.ts';
import { pendingElection, nextPendingCommit } from '../../../components/quorum/pending-decisions.ts';
import { useWorkerQuery } from '../../../hooks/use-worker-query.ts';
import { useStoreFields } from '../../../hooks/use-store-fields.ts';
import { RoleGlyph } from '../../../kit/glyphs/index.ts';
import {
  formatClock,
  formatDuration,
  configurationKnownTo,
  plural,
  quorumOf,
  quorumRows,
} from '../../../../narration/index.ts';
import {
  actions,
  type EventDetail,
  live,
  preventsDisruptiveServers,
  type ServerState,
  type State,
  useStore,
} from '../../../store/index.ts';
import { ReadStateFields, SessionTable } from '../clients/server-fields.tsx';
import { CommandButtons, useCommand } from '../shared/CommandButtons.tsx';
import { ServerConfiguration } from '../membership/ServerConfiguration.tsx';
import { ReplacementGuide } from '../membership/ReplacementGuide.tsx';
import { RemovedServerNotice } from '../membership/RemovedServerNotice.tsx';
import { QuorumSection } from '../membership/QuorumSection.tsx';
import { FieldRow, FieldList, RejectionMessage, PanelNote, PanelSection, SelectionTitle } from '../shared/parts.tsx';
import { sidePanelText } from '../shared/text.ts';
import { ViewAsButton } from './server-knowledge.tsx';
import { IncomingSnapshotSection, StoredSnapshotSection, OutgoingSnapshotsSection } from './snapshot-sections.tsx';
import { LeaderStateTable, StateMachineTable, type ServerWithPrevious } from './server-tables.tsx';
import styles from './DetailsTab.module.css';

const labels = {
  status: { up: '', down: 'Down', paused: 'Paused', stalled: 'Stalled' },
  since: (status: string, clock: string) => `${status} since ${clock} s`,
  persistent: 'Persistent state',
  persistentNote: 'The server writes this state to disk before replying to RPCs, so the state survives a crash.',
  volatile: 'Volatile state',
  volatileNote: 'This state is lost in a crash.',
  volatileLost: 'This state was lost in the crash.',
  leader: 'Leader state',
  leaderNote:
    'nextIndex is the next entry to send to a server. matchIndex is the highest entry known to be replicated on it.',
  disk: 'Disk',
  store: 'State machine (key-value store)',
  isolate: 'Isolate',
  isolateHelp: 'Cut the links between this server and all other servers, in both directions.',
  writeHere: 'Write here',
  writeHereHelp: 'Send a client write to this server.',
  readHere: 'Read here',
  readHereHelp: 'Send a client read to this server.',
  canWin: 'Can it be elected?',
  canWinHelp: 'Use the model checker to search for a run in which this server is elected.',
  roleLabel: 'role',
  votesLabel: 'votes',
  preVotesLabel: 'pre-votes',
  recentlyHeardFrom: 'recently heard from',
  groups: { all: '', old: ' in C_old', new: ' in C_new' },
  recentlyHeardServers: (ids: readonly number[], groups: readonly VoteCount[]) =>
    `${sidePanelText.servers(ids)}, needs ${groups.map(({ needed, name }) => `${needed}${name}`).join(' and ')}`,
  transferTarget: 'transfer target',
  stickiness: 'heard from leader',
  hearsLeader: {
    yes: 'recently, so it won’t support another server',
    no: 'not recently, so it may support another server',
  },
  votes: (groups: readonly VoteCount[]) =>
    groups.map(({ voteCount, needed, name }) => `has ${voteCount}${name}, needs ${needed}`).join('; '),
  leaderLabel: 'leaderId',
  log: ({ snapshotIndex: lastIncludedIndex, lastIndex, lastTerm }: ServerState) => {
    const length = lastIndex - lastIncludedIndex;
    if (length === 0) return lastIncludedIndex === 0 ? 'empty' : `nothing after entry ${lastIncludedIndex}`;
    const suffix = lastIncludedIndex === 0 ? '' : ` after entry ${lastIncludedIndex}`;
    return `${length} ${plural(length, 'entry', 'entries')}${suffix}, last term ${lastTerm}`;
  },
  logTo: (last: number) => (last === 0 ? 'empty' : `up to entry ${last}`),
  timer: 'election timer',
  leaderHasNone: 'not used by a leader',
  timerLeft: (timeLeft: string, duration: string) => `${timeLeft} left of ${duration}`,
  /** What a leader does when its timer expires. */
  thenChecksQuorum: 'then it checks its quorum',
  thenAbortsTransfer: 'then it aborts the leadership transfer',
  noTimer: 'not running',
  inbox: 'queued',
  inboxCount: (count: number) => `${count} ${plural(count, 'message', 'messages')}`,
  allStateOnDisk: 'All persistent state is on disk, so a crash now would lose none of it.',
  crashWouldLoseState: 'If the server crashed now, it would restart with the older state below.',
  writing: (count: number) => `${count} ${plural(count, 'disk write is', 'disk writes are')} in progress`,
} as const;

/** The votes within one configuration. Joint consensus has two groups, and each needs its own majority (JC-1). */
interface VoteCount {
  readonly name: string;
  readonly voteCount: number;
  readonly needed: number;
}

export function ServerDetails({ id }: { id: number }) {
  const select = useMemo(() => (state: State) => state.servers[id], [id]);
  const server = useStore(select);
  return server === undefined ? null : <Server server={server} />;
}

function Server({ server }: { server: ServerState }) {
  const before = usePreviousState(server);
  // A stalled server is paused, but its clock keeps running.
  const { id, status, role, currentTerm, statusChangedAt } = server;
  const name =
    status === 'up'
      ? sidePanelText.role[role]
      : labels.since(labels.status[server.isPausedWithClockRunning ? 'stalled' : status], formatClock(statusChangedAt));
  return (
    <>
      <SelectionTitle
        glyph={<RoleGlyph role={role} status={status} term={currentTerm} size={34} />}
        title={`${sidePanelText.server(id)}, ${name}`}
      />
      <RemovedServerNotice server={id} />
      <ReplacementGuide server={id} />
      <Actions server={server} />
      <ViewAsButton id={id} />
      <PendingQuorum server={server} />
      <ServerConfiguration server={server} />
      <PersistentState server={server} previousServer={before} />
      <StoredSnapshotSection server={server} />
      <VolatileState server={server} previousServer={before} />
      {server.nextIndex.length > 0 && (
        <PanelSection title={labels.leader} note={labels.leaderNote}>
          <LeaderStateTable server={server} previousServer={before} />
          <OutgoingSnapshotsSection server={server} />
        </PanelSection>
      )}
      <Disk server={server} />
      <PanelSection title={labels.store}>
        <StateMachineTable server={server} previousServer={before} />
      </PanelSection>
      <SessionTable server={server} />
    </>
  );
}

/** Shows the quorum that a leader needs for its next commit, or that a candidate needs to win. */
function PendingQuorum({ server }: { server: ServerState }) {
  const state = useStoreFields('serverCount', 'servers', 'membership', 'network', 'logs', 'disabledRules');
  if (server.status !== 'up' || (server.role !== 'leader' && server.role !== 'candidate')) return null;
  const decision = server.role === 'leader' ? nextPendingCommit(state, server) : pendingElection(state, server);
  return <QuorumSection decision={decision} isSubsection />;
}

function Actions({ server }: { server: ServerState }) {
  const { id } = server;
  const { runCommand, rejection } = useCommand();
  const extraActions = [
    { label: labels.isolate, help: labels.isolateHelp, onClick: () => void runCommand('partition', { sides: [[id]] }) },
    { label: labels.writeHere, help: labels.writeHereHelp, onClick: () => actions.openDialog('write') },
    { label: labels.readHere, help: labels.readHereHelp, onClick: () => actions.openDialog('read') },
    {
      label: labels.canWin,
      help: labels.canWinHelp,
      onClick: () => actions.openModelChecker({ question: { kind: 'winsElection', server: id } }),
    },
  ];
  return (
    <div>
      <CommandButtons
        label={sidePanelText.actions}
        commands={commandsForServer(server)}
        args={{ server: id }}
        extraActions={extraActions}
      />
      <RejectionMessage text={rejection} />
    </div>
  );
}

/** One field of the server's state, highlighted if the last event changed it. */
function Value({
  server,
  previousServer,
  name,
  getValue,
}: ServerWithPrevious & { name: string; getValue: (server: ServerState) => string | number }) {
  return (
    <FieldRow name={name} changed={getValue(server) !== getValue(previousServer)}>
      {getValue(server)}
    </FieldRow>
  );
}

const PersistentState = (states: ServerWithPrevious) => (
  <PanelSection title={labels.persistent} note={labels.persistentNote}>
    <FieldList>
      <Value name="currentTerm" getValue={({ currentTerm }) => currentTerm} {...states} />
      <Value name="votedFor" getValue={({ votedFor }) => sidePanelText.serverOrNone(votedFor)} {...states} />
      <Value name="log[]" getValue={labels.log} {...states} />
    </FieldList>
  </PanelSection>
);

function VolatileState(states: ServerWithPrevious) {
  const { server } = states;
  const isDown = server.status === 'down';
  const members = useStore(
    useMemo(() => (state: State) => configurationKnownTo(state, server.id).configuration, [server.id]),
  );
  const disabledRules = useStore((state) => state.disabledRules);
  const hasStickiness = useStore(({ network }) => preventsDisruptiveServers(network.options));
  const groups = (agreedIds: readonly number[]): readonly VoteCount[] =>
    quorumRows(members, agreedIds).map((row) => ({
      name: labels.groups[row.group],
      voteCount: row.agreeingServers.length,
      needed: quorumOf({ serverCount: row.members.length, disabledRules }),
    }));
  // `votes` is indexed by server id, and 1 means granted.
  const votesOf = ({ votes }: ServerState) =>
    labels.votes(groups(votes.flatMap((vote, voter) => (vote === 1 ? [voter] : []))));
  return (
    <PanelSection title={labels.volatile} note={isDown ? labels.volatileLost : labels.volatileNote}>
      <div className={isDown ? styles.lost : undefined}>
        <FieldList>
          <Value name={labels.roleLabel} getValue={({ role }) => sidePanelText.role[role]} {...states} />
          {server.votes.length > 0 && (
            <Value
              name={labels[server.role === 'candidate' ? 'votesLabel' : 'preVotesLabel']}
              getValue={votesOf}
              {...states}
            />
          )}
          <Value name="commitIndex" getValue={({ commitIndex }) => commitIndex} {...states} />
          <Value name="lastApplied" getValue={({ lastApplied }) => lastApplied} {...states} />
          <Value
            name={labels.leaderLabel}
            getValue={({ leaderId }) => sidePanelText.serverOrNone(leaderId)}
            {...states}
          />
          {server.respondedServers && (
            <Value
              name={labels.recentlyHeardFrom}
              getValue={({ respondedServers }) => labels.recentlyHeardServers(respondedServers ?? [], groups([]))}
              {...states}
            />
          )}
          {server.transferee && (
            <FieldRow name={labels.transferTarget}>{sidePanelText.server(server.transferee)}</FieldRow>
          )}
          {hasStickiness && server.role === 'follower' && !isDown && (
            <Value
              name={labels.stickiness}
              getValue={({ hasRecentLeaderContact }) => labels.hearsLeader[hasRecentLeaderContact ? 'yes' : 'no']}
              {...states}
            />
          )}
          <IncomingSnapshotSection server={server} />
          {!isDown && <TimerField server={server} />}
          <ReadStateFields server={server} />
          {server.queuedInputCount > 0 && (
            <FieldRow name={labels.inbox}>{labels.inboxCount(server.queuedInputCount)}</FieldRow>
          )}
        </FieldList>
      </div>
    </PanelSection>
  );
}

function TimerField({ server }: { server: ServerState }) {
  const timer = useTimer(server.id);
  return (
    <FieldRow name={labels.timer}>
      {timer !== null
        ? [
            labels.timerLeft(formatDuration(timer.timeLeft), formatDuration(timer.duration)),
            ...timerPurpose(server),
          ].join(', ')
        : server.role === 'leader'
          ? labels.leaderHasNone
          : labels.noTimer}
    </FieldRow>
  );
}

function timerPurpose({ transferee, respondedServers }: ServerState): readonly string[] {
  // `transferee` is set during a leadership transfer, and only CheckQuorum tracks `respondedServers`.
  if (transferee !== undefined) return [labels.thenAbortsTransfer];
  return respondedServers ? [labels.thenChecksQuorum] : [];
}

/**
 * Returns the remaining time and the duration of a server's timer in microseconds, or null if it isn't running. The
 * value updates with the displayed clock: a few times a second during playback, and immediately after a step.
 * `live.timers` holds two numbers per server, starting with S1: the time the timer was set, and its deadline.
 */
function useTimer(server: number): { readonly timeLeft: number; readonly duration: number } | null {
  const clock = useStore((state) => state.clock);
  const servers = useStore((state) => state.servers);
  const [timer, setTimer] = useState({ timeLeft: Number.NaN, duration: Number.NaN });
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      const [setAt = Number.NaN, deadline = Number.NaN] = live.timers.slice(2 * (server - 1), 2 * server);
      setTimer({ timeLeft: Math.max(0, deadline - live.playhead), duration: deadline - setAt });
    });
    return () => cancelAnimationFrame(frame);
  }, [clock, servers, server]);
  return Number.isNaN(timer.duration) ? null : timer;
}

/** Shows the state that the server would recover if it crashed now. */
function Disk({ server }: { server: ServerState }) {
  const { durable, currentTerm, votedFor, lastIndex, pendingWriteCount } = server;
  const isLogOnDisk = durable.lastIndex === lastIndex && durable.lastIndexMatchingMemory === lastIndex;
  const isAllOnDisk = durable.currentTerm === currentTerm && durable.votedFor === votedFor && isLogOnDisk;
  return (
    <PanelSection title={labels.disk}>
      <PanelNote>
        {isAllOnDisk ? labels.allStateOnDisk : labels.crashWouldLoseState}{' '}
        {pendingWriteCount > 0 && ` ${labels.writing(pendingWriteCount)}.`}
      </PanelNote>
      {!isAllOnDisk && (
        <FieldList>
          <FieldRow name="currentTerm">{durable.currentTerm}</FieldRow>
          <FieldRow name="votedFor">{sidePanelText.serverOrNone(durable.votedFor)}</FieldRow>
          <FieldRow name="log[]">{labels.logTo(durable.lastIndex)}</FieldRow>
        </FieldList>
      )}
    </PanelSection>
  );
}

const fetchLastEventDetail = (): Promise<EventDetail | null> => {
  const last = useStore.getState().eventCount - 1;
  return last < 0 ? Promise.resolve(null) : actions.fetchEventDetail(last);
};

/**
 * Returns the server's state before the last event, so that changed fields can be highlighted however the user got
 * here. Returns the current state during playback, or if the last event didn't involve this server.
 */
function usePreviousState(server: ServerState): ServerState {
  const last = useStore((state) => state.eventCount - 1);
  const playing = useStore((state) => state.playing);
  const detail = useWorkerQuery(fetchLastEventDetail, playing ? null : 'last');
  return (!playing && detail?.row.id === last && detail.row.server === server.id && detail.before) || server;
}
