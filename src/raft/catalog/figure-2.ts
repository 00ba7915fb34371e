/**
 * The rules of basic Raft (Figure 2), grouped by topic.
 *
 * Each rule has its sources, a statement, and optionally a note on how the simulator implements it.
 */
import {
  defineAppendEntriesRule,
  defineServerRule,
  defineStateRule,
  defineRequestVoteRule,
  type RuleDescription,
} from './define.ts';
import type { RuleId } from './names.ts';

export const FIGURE_2_RULES = {
  'PS-1': defineStateRule(
    'Figure 2, diss. §3.8',
    'A server writes currentTerm to stable storage before it sends any message with that term, and currentTerm never decreases.',
  ),
  'PS-2': defineStateRule(
    'Figure 2, diss. §3.8',
    'A server keeps votedFor on stable storage and clears it only when currentTerm increases.',
  ),
  'PS-3': defineStateRule(
    'Figure 2, diss. §3.8',
    'A server writes an entry to stable storage before it acknowledges the entry, and a leader does so before it counts its own replica.',
  ),
  'PS-4': defineStateRule(
    'Figure 2, diss. §3.8',
    'A server that crashes loses its volatile state: its role, commitIndex, lastApplied, nextIndex and matchIndex.',
  ),
  'PS-5': defineStateRule(
    'diss. §3.8',
    'If the state machine is persistent, lastApplied must be persistent too, or a restarted server would apply commands twice.',
    'In the simulator, the state machine is kept in memory, so a restart also resets lastApplied. The server rebuilds its state machine from the snapshot and the log.',
  ),
  'PS-6': defineStateRule(
    'diss. §3.8',
    'A server that has lost any persistent state must not rejoin the cluster with its old identity.',
    'The cluster’s operator must enforce this rule. Restarting a server that has lost data violates the rule, and no server can detect the violation.',
  ),

  'TM-1': defineServerRule(
    '§5.1, diss. §3.3',
    'A server that receives a request or reply with a higher term updates currentTerm and becomes a follower.',
  ),
  'TM-2': defineServerRule(
    '§5.1, diss. §3.3',
    'A server rejects a request from an earlier term and includes its currentTerm in the reply.',
    'The simulator lists these rejections under the rules “Stale RequestVote” (RV-1) and “Stale AppendEntries” (AE-1).',
  ),
  'TM-3': defineServerRule(
    'diss. §B.2',
    'A server ignores a reply from an earlier term. The server also ignores a reply if it has changed roles since sending the request.',
  ),
  'TM-4': defineServerRule(
    '§5.1, diss. §3.3',
    'Terms act as a logical clock: servers compare them to detect stale information. A term has no fixed length and may have no leader.',
    'A term is just a number, and the code never relates it to real time.',
  ),

  'RO-1': defineServerRule(
    '§5.1, diss. §3.3',
    'A server starts as a follower, and a follower is passive: it only responds to requests.',
  ),
  'RO-2': defineServerRule(
    '§5.2, diss. §3.4',
    'A candidate that receives AppendEntries from the leader of its current term becomes a follower.',
  ),
  'RO-3': defineServerRule(
    '§5.1, diss. §3.3',
    'A server has one role at a time. In basic Raft, a leader remains leader until it sees a higher term or crashes.',
    'The simulator keeps each server’s role in one variable. A leader loses its role only when it crashes, sees a higher term, fails the CheckQuorum check, or is removed as a voter.',
  ),

  'RV-1': defineRequestVoteRule(
    '§5.1, diss. §3.3',
    'A server denies its vote if the term in RequestVote is lower than its currentTerm.',
  ),
  'RV-2': defineRequestVoteRule(
    '§5.2, diss. §3.4',
    'A server votes for at most one candidate per term, on a first-come, first-served basis. It can grant that same candidate’s request again.',
  ),
  'RV-3': defineRequestVoteRule(
    '§5.4.1, diss. §3.6.1',
    'A server votes only for a candidate whose log is at least as up-to-date as its own, comparing last terms first and then log lengths.',
  ),
  'RV-4': defineRequestVoteRule(
    'Figure 2, diss. §3.8',
    'A server writes its vote to stable storage before it replies to RequestVote.',
  ),
  'RV-5': defineRequestVoteRule(
    '§5.2, Figure 2, diss. §3.4',
    'A server resets its election timer when it grants a vote, but not when it denies one.',
  ),
  'RV-6': defineRequestVoteRule(
    'diss. §4.1',
    'A server handles RequestVote normally even if the candidate is not in its configuration.',
    'The RequestVote handler never looks at the configuration.',
  ),

  'EL-1': defineServerRule(
    '§5.2, diss. §3.4',
    'When its election timer expires, a follower becomes a candidate: it increments currentTerm, votes for itself and sends RequestVote to the other servers.',
  ),
  'EL-2': defineServerRule(
    '§5.2, diss. §3.4',
    'A server picks a new random election timeout each time it resets its timer, so repeated split votes are unlikely.',
  ),
  'EL-3': defineServerRule(
    '§5.2, diss. §3.4',
    'A candidate becomes leader when it has votes from a majority of the full cluster, counting each server once.',
  ),
  'EL-4': defineServerRule(
    '§5.2, diss. §3.4',
    'If a candidate’s election timer expires before the election is decided, the candidate starts a new election in the next term.',
  ),
  'EL-5': defineServerRule(
    '§5.3, Figure 2, diss. §3.5',
    'A new leader sets each nextIndex to its last log index + 1 and each matchIndex to 0, and immediately sends AppendEntries to every follower.',
  ),
  'EL-6': defineServerRule('§8, diss. §6.4', 'A new leader appends a no-op entry to its log at the start of its term.'),
  'EL-7': defineServerRule(
    '§5.6, diss. §3.9',
    'The broadcast time should be much shorter than the election timeout, which should be much shorter than the mean time between failures.',
    'This requirement applies to the environment, not to the servers. You control the environment through the simulation’s settings.',
  ),
  'EL-8': defineServerRule(
    'diss. §6.2',
    'A server forgets the last known leader when its term changes, so that clients are not redirected in a loop.',
  ),

  'AE-1': defineAppendEntriesRule(
    '§5.1, diss. §3.3',
    'A server rejects AppendEntries from an earlier term and does not reset its election timer.',
  ),
  'AE-2': defineAppendEntriesRule(
    '§5.3, diss. §3.5',
    'A follower accepts AppendEntries, including a heartbeat, only if its log has an entry at prevLogIndex whose term is prevLogTerm.',
  ),
  'AE-3': defineAppendEntriesRule(
    '§5.3, diss. §3.5',
    'If an entry in a follower’s log conflicts with a new one (same index, different term), the follower deletes that entry and all entries after it.',
  ),
  'AE-4': defineAppendEntriesRule(
    '§5.3, diss. §3.5',
    'A follower appends any entries that are not already in its log and leaves matching entries unchanged.',
  ),
  'AE-5': defineAppendEntriesRule(
    '§5.3, Figure 2, diss. §3.5',
    'A follower advances commitIndex to leaderCommit, but not past the last entry that matches the leader’s log according to this AppendEntries.',
  ),
  'AE-6': defineAppendEntriesRule(
    '§5.2, diss. §3.4',
    'A leader sends AppendEntries as soon as it is elected and periodically after that, even when it has no new entries to send.',
  ),
  'AE-7': defineAppendEntriesRule(
    'diss. §B.2',
    'A successful AppendEntries reply includes the last index that is known to match the leader’s log, as in the TLA+ specification.',
    'The follower computes this index from the request and includes it whenever it replies with success.',
  ),
  'AE-8': defineAppendEntriesRule(
    '§5.5, diss. §3.7',
    'Receiving the same AppendEntries a second time does not change a follower’s log or its commitIndex.',
  ),
  'AE-9': defineAppendEntriesRule(
    '§8, diss. §6.2',
    'A follower records the leaderId from AppendEntries so that it can redirect clients to the leader.',
  ),

  'LR-1': defineServerRule(
    '§5.3, diss. §3.5',
    'The leader appends a client’s command to its log as an entry of its current term. Any other server redirects the client.',
  ),
  'LR-2': defineServerRule(
    '§5.3, diss. §3.5',
    'The leader responds to a client only after it has applied the client’s command to its state machine.',
  ),
  'LR-3': defineServerRule(
    '§5.3, diss. §3.5',
    'The leader sends each follower the entries from that follower’s nextIndex onward, and retries until the follower acknowledges them.',
  ),
  'LR-4': defineServerRule(
    '§5.3, Figure 2, diss. §3.5',
    'When AppendEntries succeeds, the leader advances the follower’s matchIndex to the last acknowledged entry and moves nextIndex past that entry. An outdated reply moves neither of them back.',
  ),
  'LR-5': defineServerRule(
    '§5.3, diss. §3.5',
    'When AppendEntries fails the consistency check, the leader decreases the follower’s nextIndex and retries.',
  ),
  'LR-6': defineServerRule(
    '§5.3, diss. §3.5',
    'A follower includes the conflicting term in its rejection, so the leader can move nextIndex back a whole term at a time.',
  ),
  'LR-7': defineServerRule(
    '§5.3, diss. §3.5',
    'A leader never overwrites or deletes entries in its own log.',
    'A server removes conflicting entries only when it accepts an RPC from a leader. Only followers accept these RPCs.',
  ),

  'CM-1': defineServerRule(
    '§5.3, §5.4.2, diss. §3.6.2',
    'The leader advances commitIndex to an entry once a majority of the cluster stores that entry, but only if the entry is from the leader’s current term.',
  ),
  'CM-2': defineServerRule(
    '§5.4.2, diss. §3.6.2',
    'When an entry is committed, all earlier entries in the same log are committed too, including entries from earlier terms.',
  ),
  'CM-3': defineServerRule('Figure 2', 'A server’s commitIndex never decreases while the server is running.'),
  'AP-1': defineServerRule(
    '§5.3, diss. §3.5',
    'A server applies committed entries to its state machine one at a time, in log order.',
  ),
  'AP-2': defineServerRule(
    '§2, diss. §2.1',
    'The result of applying an entry depends only on the contents of the log.',
    'The only input to a state machine is the sequence of entries. It has no access to a clock or to random numbers.',
  ),
} as const satisfies Partial<Record<RuleId, RuleDescription>>;
