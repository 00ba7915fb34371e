/** The rules of Figure 2, in the order of its boxes within each group. */
import {
  defineAppendEntriesRule,
  defineServerRule,
  defineStateRule,
  defineRequestVoteRule,
  type RuleEntry,
} from './define.ts';

export const FIGURE_2_RULES = {
  'PS-1': defineStateRule(
    '§5.1, diss. §3.8',
    'currentTerm is on disk before any message shows it; it only ever grows.',
  ),
  'PS-2': defineStateRule(
    '§5.2, diss. §3.8',
    'votedFor is on disk, belongs to currentTerm, and is cleared exactly when the term grows.',
  ),
  'PS-3': defineStateRule(
    '§5.3, diss. §3.8',
    'An entry is on disk before it is acknowledged or counted, the leader’s too.',
  ),
  'PS-4': defineStateRule(
    '§5.1, diss. §3.8',
    'A crash resets volatile state: role, commitIndex, lastApplied, nextIndex and matchIndex.',
  ),
  'PS-5': defineStateRule(
    'diss. §3.8',
    'A state machine that is on disk keeps lastApplied with it, or it applies commands twice.',
    'State machines live in memory here and are rebuilt from snapshot and log, so lastApplied starts over with them.',
  ),
  'PS-6': defineStateRule(
    'diss. §3.8',
    'A server that has lost what was on its disk must not come back under its old name.',
    'A duty of whoever runs the servers: a restart with a loss neglects it, and no server can tell.',
  ),

  'TM-1': defineServerRule(
    '§5.1, diss. §3.3',
    'Any message with a higher term makes its receiver a follower of that term.',
  ),
  'TM-2': defineServerRule(
    '§5.1, diss. §3.3',
    'A request with a lower term is refused, and the refusal tells the newer term.',
    'Its two halves are reported as RV-1 and AE-1; every response carries currentTerm.',
  ),
  'TM-3': defineServerRule(
    '§5.1, diss. §3.3',
    'An answer from an earlier term, or to a role that is over, is dropped.',
  ),
  'TM-4': defineServerRule(
    '§5.1, diss. §3.3',
    'Terms are a logical clock: only compared, never measured; a term may have no leader.',
    'Terms are plain numbers; no code relates them to time or to a leader.',
  ),

  'RO-1': defineServerRule('§5.1, diss. §3.3', 'A server starts as a follower, and a follower only answers.'),
  'RO-2': defineServerRule('§5.2, diss. §3.4', 'A candidate that hears from a leader of its own term follows it.'),
  'RO-3': defineServerRule(
    '§5.1, diss. §3.3',
    'One role at a time. In Figure 2, a leader stays one until a higher term or a crash.',
    'The role is one value of four kinds; a leadership ends only by a higher term (TM-1), CheckQuorum (CQ-1), the leader’s own removal (MC-9) or a crash.',
  ),

  'RV-1': defineRequestVoteRule('§5.1, diss. §3.3', 'A request for votes in a lower term is refused.'),
  'RV-2': defineRequestVoteRule(
    '§5.2, diss. §3.4',
    'One vote per server and term, first come, first served; asking again gets the same yes.',
  ),
  'RV-3': defineRequestVoteRule(
    '§5.4.1, diss. §3.6.1',
    'A vote goes only to a log at least as up-to-date as the voter’s: last term, then length.',
  ),
  'RV-4': defineRequestVoteRule('§5.1, diss. §3.8', 'A vote is on disk before the yes leaves.'),
  'RV-5': defineRequestVoteRule(
    '§5.2, diss. §3.4',
    'Granting a vote restarts the election timer; refusing one does not.',
  ),
  'RV-6': defineRequestVoteRule(
    'diss. §4.1',
    'A voter answers whoever asks, whether or not it counts the candidate as a member.',
    'The handler never looks at the configuration.',
  ),

  'EL-1': defineServerRule(
    '§5.2, diss. §3.4',
    'When its election timer ends, a follower begins a term, votes for itself and asks all.',
  ),
  'EL-2': defineServerRule(
    '§5.2, diss. §3.4',
    'Every election timeout is drawn afresh from a range, so that ties do not last.',
  ),
  'EL-3': defineServerRule('§5.2, diss. §3.4', 'Votes of a majority of all servers, each counted once, make a leader.'),
  'EL-4': defineServerRule('§5.2, diss. §3.4', 'A candidate that nobody elected in time starts over with a new term.'),
  'EL-5': defineServerRule(
    '§5.3, diss. §3.5',
    'A new leader speaks up at once; every nextIndex is one past its log, every matchIndex 0.',
  ),
  'EL-6': defineServerRule('§8, diss. §6.4', 'A new leader appends an entry of its own term that does nothing.'),
  'EL-7': defineServerRule(
    '§5.6, diss. §3.9',
    'Messages are far faster than election timeouts, and crashes are far rarer than those.',
    'A demand on the environment: the simulator’s dials set it, the core knows no time.',
  ),
  'EL-8': defineServerRule(
    'diss. §6.2',
    'The known leader is forgotten when the term changes, so that nobody is sent in circles.',
  ),

  'AE-1': defineAppendEntriesRule(
    '§5.1, diss. §3.3',
    'Entries from a lower term are refused, and are no sign of life.',
  ),
  'AE-2': defineAppendEntriesRule(
    '§5.3, diss. §3.5',
    'Entries fit only where the log holds prevLogTerm at prevLogIndex; heartbeats likewise.',
  ),
  'AE-3': defineAppendEntriesRule(
    '§5.3, diss. §3.5',
    'An entry that conflicts with the leader’s goes, and everything after it.',
  ),
  'AE-4': defineAppendEntriesRule(
    '§5.3, diss. §3.5',
    'What is missing is appended; what is there already stays as it is.',
  ),
  'AE-5': defineAppendEntriesRule(
    '§5.3, diss. §3.5',
    'commitIndex follows leaderCommit, but not beyond the last entry this message verified.',
  ),
  'AE-6': defineAppendEntriesRule(
    '§5.2, diss. §3.4',
    'A leader sends AppendEntries at once and again and again, with entries or without.',
  ),
  'AE-7': defineAppendEntriesRule(
    'diss. §B.2',
    'A success names the last index it verified, as in the TLA+ specification.',
    'The response has a field for it, computed from the request alone.',
  ),
  'AE-8': defineAppendEntriesRule(
    '§5.5, diss. §3.7',
    'The same AppendEntries a second time changes neither log nor commitIndex.',
  ),
  'AE-9': defineAppendEntriesRule('§8, diss. §6.2', 'leaderId is for sending clients on, and for nothing else.'),

  'LR-1': defineServerRule(
    '§5.3, diss. §3.5',
    'The leader appends a client’s command to its log in its own term; others redirect.',
  ),
  'LR-2': defineServerRule('§5.3, diss. §3.5', 'A client is answered when its command has been applied, not before.'),
  'LR-3': defineServerRule(
    '§5.3, diss. §3.5',
    'What a follower has not acknowledged is sent from its nextIndex, for ever if need be.',
  ),
  'LR-4': defineServerRule(
    '§5.3, diss. §3.5',
    'A success moves matchIndex up to what it verified, never down; nextIndex is one past it.',
  ),
  'LR-5': defineServerRule(
    '§5.3, diss. §3.5',
    'A refusal for a mismatch moves nextIndex back, and the leader tries again.',
  ),
  'LR-6': defineServerRule(
    '§5.3, diss. §3.5',
    'A refusal that names the conflict lets the leader step back a term at a time.',
  ),
  'LR-7': defineServerRule(
    '§5.3, diss. §3.5',
    'A leader never overwrites or deletes entries of its own log.',
    'Only what a leader sends takes entries back, and a leader follows no other of its term.',
  ),

  'CM-1': defineServerRule(
    '§5.3, §5.4.2, diss. §3.6.2',
    'The leader advances commitIndex to an entry of its own term once a majority stores it.',
  ),
  'CM-2': defineServerRule(
    '§5.4.2, diss. §3.6.2',
    'If an entry is committed, so are all earlier entries in that log, whatever their term.',
  ),
  'CM-3': defineServerRule('§5.3, diss. §3.5', 'While a server runs, its commitIndex never goes back.'),
  'AP-1': defineServerRule('§5.3, diss. §3.5', 'Committed entries are applied one by one, in the order of the log.'),
  'AP-2': defineServerRule(
    'diss. §6.3',
    'What applying an entry does follows from the log alone.',
    'State machines are given entries in order and nothing else, no clock and no chance.',
  ),
} as const satisfies Record<string, RuleEntry>;
