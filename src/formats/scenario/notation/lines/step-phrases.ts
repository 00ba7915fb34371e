/**
 * The ways to write each step. A step is printed with the first pattern that reads back as the same step.
 *
 * A slot has the name of the step's parameter. With `*`, it takes a list, and the line is one step for each item. The other
 * slots are `count` (repeats the step), `new` (names an added server), and `term`, `voters` and `result`, which add checks.
 */
import { type Phrase, phrase } from '../patterns/patterns.ts';

const ALL = '(everyone|all [servers|followers|others]|others|followers)';
const IN_TERM = '[(in|for|at|of) term {term}]';
/** Only `elect A with B` just asks B. Every other form says that B has voted for A. */
const VOTERS = `[(votes|vote) (from|of)] ({voters} ['s (votes|vote)]|[all] followers {result=followers}|${ALL} {result=unanimous})`;
const WITH_VOTES = `[(with|via|by) ${VOTERS}]`;
const REPEATED = '[again|twice {count=2}|{count} times]';
const REQUEST = '[(at|to|on|through) {target}] [(by|from) {client}]';
const CLIENT = '({client}|[a] client)';
const READ = '[(at|from|on) {target}] [by {client}] [(using|with|via) {mode}]';
const UP_TO = '(up to|through) (entry|index|) {upTo}';
const REPLICATION = `[to ({to}|${ALL})] [${UP_TO}|(entry|index) {upTo}] [losing client (responses|response) {responses=lost}] [only]`;
const ONE_WAY = '[link] (from {from*} to {to*}|{from*} -> {to*})';
const BOTH_WAYS = '[link] (between {a} and {b}|{a} <-> {b*})';
const BY_LEADER = '[(at|by|through) {leader}]';
const LOSING = '[(losing|without|and loses|having lost) [its] {lose}]';
const MESSAGE = '[(delayed|old) {which=delayed}|waiting] [{type}|message]';

const messagePhrase = (name: string, verbs: string, ...others: readonly string[]): Phrase<string> =>
  phrase(
    name,
    `${name} AppendEntries from S1 to S2`,
    `${verbs} ${MESSAGE} (from {from*} to {to*}|{from*} -> {to*}) [skipping {skip}]`,
    `${verbs} {from} 's ${MESSAGE} to {to*}`,
    `${verbs} {from*} -> {to*} ${MESSAGE}`,
    ...others,
  );

export const STEP_PHRASES: readonly Phrase<string>[] = [
  phrase(
    'elect',
    'elect S1 with S2',
    `elect {server} [[as] leader] [(with|via) ({via}|${ALL})|(with|via|by) ${VOTERS}] ${IN_TERM} [again]`,
    `{server} (becomes [new] leader|(is|gets) (elected|reelected) [[as] leader]|wins [election]) ${WITH_VOTES} ${IN_TERM} [again]`,
    `{server} wins term {term} ${WITH_VOTES}`,
  ),
  phrase(
    'campaign',
    'ask S2 to vote for S1',
    `ask ({via}|${ALL}) to vote for {server} ({attempts=1} ${IN_TERM}|retrying if needed)`,
    `{attempts=1} {server} (asks ({via}|${ALL}) for [a] (vote|votes)|requests [a] (vote|votes) [from ({via}|${ALL})]) ${IN_TERM}`,
    `{attempts=1} {voters} (votes|vote) for {server} ${IN_TERM}`,
  ),
  phrase(
    'timeout',
    'time out S1',
    `time out {server*} ${IN_TERM} ${REPEATED}`,
    `timeout {server*} ${IN_TERM} ${REPEATED}`,
    `{server*} ((times|time) out|(starts|start) [an] election|(becomes|become) [a] (candidate|candidates) {result=candidate}) ${IN_TERM} ${REPEATED}`,
  ),
  phrase(
    'write',
    'write x=1 at S1',
    `(write|propose|put|submit|append) {key} = {value} ${REQUEST}`,
    `(write|propose|append) [the next value of {key}|[an] entry|{count} (entries|entry|times)] ${REQUEST} [again]`,
    `${CLIENT} (writes|proposes|puts|submits) [{key} = {value}] [(at|to|on|through) {target}]`,
    '{target} (appends {result=appended}|writes|proposes) ({key} = {value}|[an] entry|{count} entries)',
    `{op=increment} increment {key} ${REQUEST}`,
    `{op=increment} ${CLIENT} increments {key} [(at|on) {target}]`,
    `{op=delete} delete {knownKey} ${REQUEST}`,
  ),
  phrase(
    'read',
    'read x at S1',
    `(read|get) {knownKey} ${READ} [again]`,
    `read ${READ} [again]`,
    `${CLIENT} reads [{knownKey}] [(at|from|on) {target}] [using {mode}]`,
  ),
  phrase(
    'retry',
    'retry C1 at S2',
    'retry [[by] {client}] [(at|to|on) {target}]',
    `${CLIENT} retries [(at|to|on) {target}]`,
  ),
  phrase(
    'replicate',
    'replicate from S1 to S2',
    `replicate [from {from}] ${REPLICATION} [again]`,
    'replicate {from} (->|to) {to}',
    `({from}|leader) replicates ${REPLICATION}`,
    `heartbeat [[from] {from}] [(to|->) ({to}|${ALL})]`,
    `{from} sends [a] (heartbeat|heartbeats) [to ({to}|${ALL})]`,
  ),
  phrase('heartbeat', 'heartbeat S1 without delivering', 'heartbeat [from] {server} without delivering'),
  phrase(
    'sendBatch',
    'heartbeat S1 with at most 1 entry without delivering',
    'heartbeat {server} with at most {maxEntries} (entries|entry) without delivering',
  ),
  messagePhrase('deliver', 'deliver', `{to*} (receives|receive) (${MESSAGE} from {from*}|{from} 's ${MESSAGE})`),
  messagePhrase('drop', '(drop|lose)'),
  messagePhrase('delay', '(delay|hold)'),
  messagePhrase('duplicate', 'duplicate'),
  phrase(
    'crash',
    'crash S1',
    '(crash|kill|stop|shut down) {server*} [again]',
    '{server*} (crashes|crash|dies|fails|stops|(goes|go|is|are) down|(is|are) killed) [again]',
  ),
  phrase(
    'restart',
    'restart S1 losing vote',
    `(restart|reboot|recover) {server*} ${LOSING}`,
    `{server*} (restarts|restart|reboots|recovers|(is|are) restarted) ${LOSING}`,
  ),
  phrase('pause', 'pause S1', '(pause|freeze) {server*}', '{server*} (pauses|(is|are) paused)'),
  phrase('stall', 'stall S1', 'stall {server*}', '{server*} (stalls|stall)'),
  phrase('resume', 'resume S1', '(resume|unpause) {server*}', '{server*} (resumes|resume)'),
  phrase('stepDown', 'step down S1', 'step down {server}', '{server} steps down'),
  phrase(
    'isolate',
    'isolate S1',
    '(isolate|disconnect) {server}',
    '{server} (is|gets) (isolated|disconnected|partitioned|cut off)',
  ),
  phrase('reconnect', 'reconnect S1', 'reconnect {server}', '{server} (reconnects|rejoins|is reconnected)'),
  phrase('partition', 'partition S1 and S2 from the rest', '(partition|split) [network] [into] {sides}'),
  phrase('healAll', 'heal', 'heal [all|everything|partition|network]', '(network|partition) (heals|is healed)'),
  phrase('cut', 'cut between S1 and S2', `cut ${BOTH_WAYS}`),
  phrase('cutOneWay', 'cut from S1 to S2', `cut ${ONE_WAY}`),
  phrase('healLink', 'heal between S1 and S2', `heal ${BOTH_WAYS}`),
  phrase('healOneWay', 'heal from S1 to S2', `heal ${ONE_WAY}`),
  phrase('flakyLink', 'lose 30% from S1 to S2', 'lose {loss} from {from} to {to}'),
  phrase('slowLink', 'slow from S1 to S2 by 100 ms', 'slow [link] from {from} to {to} by {by}'),
  phrase('cutClient', ['cut C1 from S1', 'reconnect C1'], 'cut {client} from {servers}', 'reconnect {client}'),
  phrase(
    'addServer',
    ['add S6 as learner', 'add S6'],
    `add ({new*}|[a] [new] server) [as [a] {as}] ${BY_LEADER}`,
    `add [a] {as} [{new*}] ${BY_LEADER}`,
    '{leader} adds {new*} [as [a] {as}]',
  ),
  phrase('promote', 'promote S3', `promote {server*} [to [a] voter] ${BY_LEADER}`, '{leader} promotes {server*}'),
  phrase('demote', 'demote S3', `demote {server*} [to [a] learner] ${BY_LEADER}`, '{leader} demotes {server*}'),
  phrase(
    'removeServer',
    'remove S3',
    `remove {server*} ${BY_LEADER}`,
    '{leader} removes {server*}',
    '{server} is removed',
  ),
  phrase('replaceServer', 'replace S3', `replace {server} [with {new}] ${BY_LEADER}`),
  phrase(
    'changeMembership',
    'change voters to S2 and S3 with learners S1',
    `change (voters|members|membership|configuration|config) to {voters} [with (learners|learner) {learners}] ${BY_LEADER}`,
  ),
  phrase(
    'compact',
    'snapshot S1 up to entry 2',
    `(snapshot|compact) {server*} [${UP_TO}|at (entry|index) {upTo}]`,
    `{server*} ((takes|take) [a] snapshot|snapshots|compacts [its] [log]) [${UP_TO}|at (entry|index) {upTo}]`,
  ),
  phrase(
    'completeTransfer',
    'transfer from S1 to S2',
    'transfer [leadership|leader] ([from {from}] to {to}|{from} -> {to})',
    '{from} transfers [leadership] to {to}',
  ),
  phrase(
    'transfer',
    'transfer from S1 to S2 without delivering',
    'transfer [leadership] from {server} to {to} without delivering',
  ),
  phrase('run', 'run for 500 ms', '(run|let it run|wait|sleep) [for {for}|{for}]'),
  phrase(
    'checkQuorum',
    'fire the quorum timer of S1',
    'fire the quorum timer (of|at) {server}',
    '{server} checks [its] quorum',
  ),
  phrase('expireMinTimeout', 'expire the minimum timeout of S1', 'expire the minimum timeout (of|at) {server*}'),
  phrase('completeWrite', 'complete the disk write of S1', 'complete the disk write (of|at) {server}'),
  phrase('drift', 'set the clock speed of S1 to 50%', 'set the clock speed of {server} to {rate}'),
  phrase('changeSetting', 'set retries to 1', 'set {setting} (to|=|) {value}'),
  phrase('changeClientSetting', 'set retries of C2 to 1', 'set {setting} of {client} to {value}'),
  phrase(
    'setOption',
    ['turn on preVote', 'turn off preVote'],
    'turn {state} {option}',
    '(turn|set) {option} [to|=] {state}',
    '(enable {state=on}|disable {state=off}) {option}',
  ),
  phrase('setRule', ['turn off rule commitsByCount', 'turn on rule commitsByCount'], 'turn {state} rule {rule}'),
  phrase('setPreset', 'set preset to etcd', 'set preset to {preset}'),
  phrase('setReadMode', 'set reads to lease', 'set (reads|readMode) to {mode}'),
];

/** Explains why a line is rejected. `listed` gives the names of the servers in one of its slots. */
type Rejection = (listed: (slot: string) => string | undefined) => string;

/** Lines that could mean two things, or that seem to do what they don't. */
export const REJECTED_PHRASES: readonly Phrase<Rejection>[] = [
  phrase(
    (listed) => {
      const leader = listed('server') ?? 'LEADER';
      const follower = listed('servers') ?? 'FOLLOWER';
      return `It is unclear which responses are lost. For the clients’, write “losing client responses”. For a follower’s, write “deliver from ${leader} to ${follower}” and then “drop from ${follower} to ${leader}”.`;
    },
    '',
    '(replicate|{server} replicates) [from {server}] [to {servers}] losing (responses|replies|response|reply)',
  ),
  phrase(
    (listed) =>
      `It is unclear whether these servers can still reach each other. Isolate each on a line of its own, or write “partition ${listed('servers')} from the rest”.`,
    '',
    '(isolate|disconnect) {servers}',
    '{servers} are (isolated|disconnected|partitioned)',
  ),
  phrase(
    (listed) => `To cut only that link, write “cut between ${listed('server')} and ${listed('to')}”.`,
    '',
    '(isolate|disconnect) {server} from {to}',
  ),
  phrase(
    () => 'It is unclear whether this is a key or a value. Write both, as in “write x=1”.',
    '',
    '(write|propose|put|append) {word} [(at|to|on) {server}]',
  ),
];

/** Further words for the values of a parameter. */
export const OTHER_WORDS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  lose: { everything: 'all', disk: 'all', data: 'all', state: 'all', 'all state': 'all', votedFor: 'vote' },
  as: { learners: 'learner', voters: 'voter', nonVoter: 'learner' },
  type: {
    reply: 'response',
    heartbeat: 'AppendEntries',
    'AppendEntries request': 'AppendEntries',
    'AppendEntries reply': 'AppendEntriesResponse',
    'heartbeat reply': 'AppendEntriesResponse',
    'heartbeat response': 'AppendEntriesResponse',
    ack: 'AppendEntriesResponse',
    'vote request': 'RequestVote',
    vote: 'RequestVoteResponse',
    'vote reply': 'RequestVoteResponse',
    'vote response': 'RequestVoteResponse',
    'RequestVote reply': 'RequestVoteResponse',
    'PreVote reply': 'PreVoteResponse',
    snapshot: 'InstallSnapshot',
    'snapshot reply': 'InstallSnapshotResponse',
    'InstallSnapshot reply': 'InstallSnapshotResponse',
  },
};
