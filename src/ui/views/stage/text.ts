/** Every word of the stage, but for those of the tool Members. Texts that must fit come longest first. */
import type { StageTarget } from '../../geometry/stage/hit-testing.ts';
import { pluralize, plural } from '../../../narration/index.ts';
import type { RoleName } from '../../../raft/core/types.ts';

export const stageText = {
  stage: 'Cluster',
  things: 'Servers and messages',
  client: 'Client',
  answeredBy: (server: number) => [`answered by S${server}`],
  noAnswerYet: ['no answer yet'],
  caption: (servers: number) => `Raft, ${pluralize(servers, 'server', 'servers')}`,
  servers: (n: number) => pluralize(n, 'server', 'servers'),
  seed: (seed: number, majority: number, servers: number) => `Seed ${seed} · ${majority} of ${servers} is a majority`,
  manualClock: (servers: number) => `Manual clock · ${pluralize(servers, 'server', 'servers')}`,
  branch: (id: number, name: string) => `Branch ${id} · ${name}`,
  seenBy: (id: number) => `Seen by S${id}`,
  seeAll: 'See all',
  says: (believed: string, by: number) => `${believed}, says S${by}`,
  believedRole: (role: RoleName | 'supporter' | 'unknown', term: number) => {
    if (role === 'unknown') return [`In term ${term}?`];
    if (role === 'supporter') return [`Yes to term ${term}`];
    return [`${stageText.role[role]}, term ${term}?`, `${stageText.role[role]}?`];
  },
  /** For screen readers: "S1, leads term 3, says S2, last heard 12 ms ago." */
  believedName: (id: number, role = '', line = '') =>
    `${[`S${id}`, role.charAt(0).toLowerCase() + role.slice(1), line].filter(Boolean).join(', ')}.`,
  heard: (ago: string) => [`last heard ${ago} ago`, `${ago} ago`],
  inFlight: (n: number) => (n === 0 ? 'No messages in flight.' : `${pluralize(n, 'message', 'messages')} in flight.`),
  pile: (count: number, a: number, b: number) =>
    `${pluralize(count, 'old message', 'old messages')} between S${a} and S${b}`,
  selectionOnly: 'Select a server to see its messages.',

  role: { follower: 'Follower', preCandidate: 'Pre-candidate', candidate: 'Candidate', leader: 'Leader' },
  /** What a server is to the cluster, where that is not the same for all. */
  standing: {
    /** Where it is to go, by what is chosen. */
    shall: { voter: 'shall join', learner: 'shall learn', none: 'shall leave' },
    learner: 'Learner',
    joins: 'New server',
    none: 'No member',
    catchesUp: (round: number) => [`catches up, round ${round}`, `round ${round}`],
    countsNot: ['does not count', ''],
    learns: ['gets all entries'],
    isOld: ['old member'],
    isNew: ['new member'],
    isBoth: ['old and new member', 'old and new'],
    leaves: ['old member, leaves at the end', 'leaves at the end', 'leaves'],
  },
  /** A pre-candidate, in few letters. */
  asks: 'Asks first',
  down: 'Down',
  paused: 'Paused',
  stalled: 'Stalled',
  crashedAt: (at: string) => [`crashed at ${at}`, at],
  pausedSince: (at: string, waiting: number) =>
    waiting === 0 ? [`since ${at}`] : [`since ${at}, ${waiting} waiting`, `${waiting} waiting`],
  votes: (have: number, needed: number) => [
    `${pluralize(have, 'vote', 'votes')} of the ${needed} it needs`,
    `${have} of ${needed} votes`,
    `${have} of ${needed}`,
  ],
  votesOfBoth: (before: number, after: number) => [`votes: ${before} old, ${after} new`],
  needsBoth: ['needs both majorities', 'needs both'],
  cannotCommit: ['no new commits'],
  staleAndAlone: ['stale, no new commits', 'no new commits'],
  copies: (index: number, have: number, needed: number) => [
    `entry ${index} on ${have}, needs ${needed}`,
    `${have} of ${needed} copies`,
  ],
  awaitsAnswers: (index: number) => [`awaits answers for entry ${index}`, 'awaits answers'],
  needsOwnEntry: ['needs an entry of its term', 'needs own entry'],
  uncommitted: (count: number) => [`${count} past commitIndex`, `${count} open`],
  committed: (index: number) => [`commitIndex ${index}`, `commit ${index}`],
  nothingCommitted: ['nothing to commit', ''],
  hears: (leader: number) => [`hears S${leader}`],
  asksFirst: (term: number) => [`asks before it starts term ${term}`, `asks before term ${term}`, 'asks first'],
  votedFor: (candidate: number) => [`voted for S${candidate}`],
  handsOver: (to: number) => [`hands over to S${to}`, `over to S${to}`],
  /** In two lines, and in one. */
  heardLately: (heard: number, of: number, needed: number) =>
    [
      [`heard from ${heard} of ${of}`, `hears ${heard} of ${of}`],
      [`lately, needs ${needed}`, `needs ${needed}`],
    ] as const,
  heardOf: (heard: number, of: number, needed: number) => [
    `hears ${heard} of ${of}, needs ${needed}`,
    `hears ${heard} of ${of}`,
  ],
  /** The same while the count is young, and the answers that it lacks will come. */
  countsAnew: (heard: number, of: number) =>
    [['counts answers anew', 'counts anew'], [`${heard} of ${of} so far`]] as const,
  newCount: (heard: number, of: number) => [
    `new count: ${heard} of ${of} so far`,
    `new count: ${heard} of ${of}`,
    'counts anew',
  ],
  ignores: (candidates: readonly number[]) => [`ignores ${candidates.map((id) => `S${id}`).join(', ')}`],
  logBegins: (index: number) => [`log begins with entry ${index}`, `log begins with ${index}`, `log from ${index}`],
  logEnds: (index: number) =>
    index === 0 ? ['has no entries'] : [`log ends with entry ${index}`, `log ends with ${index}`, `log to ${index}`],
  getsSnapshot: (last: number) => [`gets snapshot ${stageText.entries(1, last)}`, 'gets snapshot'],
  getsPart: (part: number, of: number) => [`gets part ${part} of ${of}`, `part ${part} of ${of}`],
  stillIn: (term: number) => [`still in term ${term}`, `term ${term}`],
  lost: (leader: number) => [`no longer hears S${leader}`, `lost S${leader}`],
  waits: ['waits for a leader', 'waits'],

  snapshot: (last: number, part: number, of: number) =>
    `Snapshot ${stageText.entries(1, last)}${of === 1 ? '' : `, part ${part} of ${of}`}`,
  part: (part: number, of: number) => (of === 1 ? 'Snapshot' : `Part ${part} of ${of}`),
  entries: (first: number, last: number) => (first === last ? `${first}` : `${first}–${last}`),
  then: 'then',
  noAnswer: 'no answer',

  side: {
    majority: ['Majority side', 'Majority'],
    minority: ['Minority side', 'Minority'],
    lettered: (letter: string) => [`Side ${letter}`],
    named: (servers: readonly number[]) => servers.map((id) => `S${id}`).join(', '),
    title: (name: string, size: number, of: number) => `${name}: ${size} of ${of}`,
    leads: (leader: number) => `S${leader} leads and can commit`,
    canElect: 'can elect a leader and commit',
    canElectIfAll: (n: number) => `can commit, if all ${n} answer`,
    needs: (n: number) => `needs ${n} more running ${plural(n, 'server', 'servers')}`,
    stillLeads: (leader: number) => `S${leader} still leads, but can commit nothing new`,
    cannot: 'cannot elect a leader',
  },

  tools: 'Stage tools',
  tool: { select: 'Select', partition: 'Partition', cut: 'Cut a link', members: 'Members' },
  write: 'Write',
  writeName: 'Client write',
  read: 'Read',
  readName: 'Client read',
  network: (delay: string, loss: string) => `Delay ${delay} · Loss ${loss}`,
  lossIsYours: 'Loss is yours to choose',
  networkName: (delay: string, loss: string) => `Network: delay ${delay}, loss ${loss}. Open its settings.`,
  range: (from: number, to: number) => (from === to ? `${from} ms` : `${from}–${to} ms`),
  how: {
    select: '',
    partition: 'Draw a loop or a box around one side, or a line between the two.',
    cut: 'Draw across the links between servers: each one you cross is cut.',
    members: '',
  },
  nothingDrawn: {
    partition: 'Nobody is cut off: draw around some servers, or a line between them.',
    cut: 'You crossed no link: draw across the lines between servers.',
  },

  groups: {
    count: (group: 'old' | 'new', agreed: number, of: number, isEnough: boolean, isShort: boolean) => {
      const name = group === 'old' ? 'Old' : 'New';
      return `${name}${isShort ? '' : ' members'}: ${isEnough || isShort ? '' : 'only '}${agreed} of ${of}`;
    },
    outline: (group: 'old' | 'new', needed: number) =>
      `${group === 'old' ? 'solid' : 'dashed'} outline, ${needed} needed`,
    noServer: 'no server',
    inBoth: 'in both',
  },

  hint: 'Double-click to crash it.',
  hintTouch: 'Double-tap to crash it.',

  thing: (thing: StageTarget): string => {
    if (thing.kind === 'client') return `C${thing.client}`;
    if (thing.kind === 'server') return `S${thing.server}`;
    return thing.kind === 'message' ? `Message m${thing.message}` : `Link S${thing.from}, S${thing.to}`;
  },
  /** The same where little room is. */
  brief: (thing: StageTarget): string => {
    if (thing.kind === 'link') return `S${thing.from}, S${thing.to}`;
    return thing.kind === 'message' ? `m${thing.message}` : stageText.thing(thing);
  },
  /** Above the servers that it can be done to. */
  to: (label: string) => `${label} to`,
  canWin: 'Can it win?',
  cutOff: 'Cut off',
  writeHere: 'Write here',
  readHere: 'Read here',
  ofClient: {
    add: 'Add a client',
    settings: 'Settings',
    cut: (server: number) => `Cut off from S${server}`,
    heal: (server: number) => `Heal link to S${server}`,
  },
  healClient: (client: number) => `Heal the links of C${client}`,
  healWay: (from: number, to: number) => `Heal S${from} to S${to}`,
  heal: 'Heal',
  healPartition: 'Heal the partition',
  healLink: (a: number, b: number) => `Heal S${a} and S${b}`,
};
