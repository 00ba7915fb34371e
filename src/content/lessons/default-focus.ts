/** Infers what the picture of a scenario's step shows from the words in its text, for a step that has no `focus`. */
import {
  type Focus,
  FOCUS_LIMITS,
  type FocusField,
  type FocusMessageType,
  type FocusView,
  type MessagePattern,
} from '../../formats/focus.ts';
import type { ScenarioMetadata } from '../../formats/scenario/metadata.ts';
import type { Run } from '../../sim/index.ts';

/** What all pictures of one scenario have in common. */
export interface ScenarioSubject {
  /** Every picture has this view, unless the step needs two others. */
  readonly mainView: FocusView;
  /** The servers that any step names. */
  readonly servers: readonly number[];
  readonly clients: readonly number[];
  readonly changesMembership: boolean;
  readonly isLargeCluster: boolean;
}

/** With more servers than this, a picture shows only those that the scenario names. */
const MAX_SERVERS_IN_FULL = 7;

/** @param text The notes and questions of all steps. */
export function subjectOf(text: string, run: Run, shows: ScenarioMetadata['shows']): ScenarioSubject {
  const hasCommand = (pattern: RegExp) => run.commands.some(({ name }) => pattern.test(name));
  const namedClients = numbersAfter(/\bC(\d+)\b/g, text);
  const isAboutReads = hasCommand(/^read$/) && namedClients.length > 0;
  return {
    mainView: shows === 'logs' ? 'logs' : isAboutReads ? 'timeline' : 'cluster',
    servers: numbersAfter(/\bS(\d+)\b/g, text),
    clients: namedClients.length > 0 ? namedClients : [1],
    changesMembership: hasCommand(/^(add|remove|replace)Server$|^(changeMembers|promote|demote)$/),
    isLargeCluster: run.options.servers > MAX_SERVERS_IN_FULL,
  };
}

type Cues<Value> = readonly (readonly [pattern: RegExp, value: Value])[];

/** The words that call for a view, with the most specific view first. */
const VIEW_CUES: Cues<FocusView> = [
  [/\bleases?\b|linearizab|\bstale value/i, 'timeline'],
  [/\bsessions?\b|state machines?|\bdisk\b|votedFor/i, 'state'],
  [/partition|isolat|\blinks?\b|\breach only|can(not)? reach/i, 'cluster'],
  [/seconds?\b(?! (round|time|rejection))|\d ms\b|after another|repeat|\bkeeps? \w+ing|many elections/i, 'timeline'],
  [/\blogs?\b|\bentr(y|ies)\b|commit|\bstore[sd]?\b|\bappends?\b|\bappl(y|ies|ied)\b|snapshot|\bindex\b/i, 'logs'],
  [/\bclients?\b|\bC\d|RequestVote|PreVote request|TimeoutNow|times out|\btimers?\b/i, 'cluster'],
];
/** A tally shows the latest election, so it suits only text about votes that have been cast. */
const CAST_VOTES =
  /\bvotes (from|for|in)\b|\bof (the )?\w+ votes\b|’s vote\b|'s vote\b|\bvote for S|their votes|disjoint/;
const COUNTED_REPLICAS =
  /\b(two|three|four) of (the )?\w+ (servers|voters)\b|\ba majority of|\bon a majority|replicas/i;
const STORED_ENTRY = /commit|\bstore|\bentry\b/i;

const FIELD_CUES: Cues<FocusField> = [
  [/votedFor|already voted|\bvotes? for S|not voted/, 'votedFor'],
  [/election time|times out|\btimers?\b/i, 'electionTimer'],
  [/commitIndex|leaderCommit/, 'commitIndex'],
  [/lastApplied/, 'lastApplied'],
  [/nextIndex/, 'nextIndex'],
  [/matchIndex/, 'matchIndex'],
  [/state machine|\bappl(y|ies|ied)\b|\bexecute/i, 'stateMachine'],
  [/configuration|\bC_(old|new)|learner/i, 'configuration'],
  [/\bdisk\b/i, 'disk'],
  [/snapshot/i, 'snapshot'],
  [/\bsessions?\b/i, 'sessions'],
  [/\breadIndex\b|delays (its|the) read|has to wait/, 'pendingReads'],
];

const MESSAGE_CUES: Cues<FocusMessageType> = [
  [/RequestVote/, 'RequestVote'],
  [/PreVote requests?|pre-votes?/, 'PreVote'],
  [/AppendEntries|\bheartbeat\b|\bm\d+\b/, 'AppendEntries'],
  [/InstallSnapshot|\bchunks?\b/, 'InstallSnapshot'],
  [/TimeoutNow/, 'TimeoutNow'],
];
const REPLY_CUE = /\brepl(y|ies|ied)\b|\brejects\b|\bdenies\b|\bdeny\b|\bgrants?\b|acknowledg/;
const REPLY_TYPES: Readonly<Partial<Record<FocusMessageType, FocusMessageType>>> = {
  RequestVote: 'RequestVoteResponse',
  PreVote: 'PreVoteResponse',
  AppendEntries: 'AppendEntriesResponse',
  InstallSnapshot: 'InstallSnapshotResponse',
};

/** `note` describes the present, and `question` may be about the future. */
export function defaultFocus(note: string, question: string, subject: ScenarioSubject): Focus {
  const text = `${note} ${question}`;
  const views = viewsFor(note, text, subject);
  const hasTimeline = views.includes('timeline');
  const namesServers = subject.servers.length > 0 && (subject.isLargeCluster || views.join() === 'timeline');
  const showsClients = /\bclients?\b|\bC\d/i.test(text) || (hasTimeline && subject.mainView === 'timeline');
  return {
    views,
    ...(namesServers && { servers: subject.servers }),
    ...(showsClients && { clients: subject.clients }),
    messages: messagesIn(note),
    entries: numbersAfter(/\b(?:entry|index) (\d+)\b/gi, note).map((index) => ({ index })),
    fields: matching(FIELD_CUES, text),
  };
}

function viewsFor(note: string, text: string, { mainView, changesMembership }: ScenarioSubject): readonly FocusView[] {
  const tally = CAST_VOTES.test(note)
    ? 'votes'
    : changesMembership && COUNTED_REPLICAS.test(text) && STORED_ENTRY.test(note)
      ? 'replicas'
      : null;
  const mentionedViews = matching(VIEW_CUES, text);
  if (tally !== null) return tally === 'votes' && mentionedViews.includes('logs') ? ['logs', tally] : [tally];
  const otherView = mentionedViews.find((view) => view !== mainView);
  return otherView === undefined ? [mainView] : [mainView, otherView];
}

function messagesIn(note: string): readonly MessagePattern[] {
  const requests = matching(MESSAGE_CUES, note);
  const replies = REPLY_CUE.test(note) ? requests.flatMap((type) => REPLY_TYPES[type] ?? []) : [];
  return [...requests, ...replies].map((type) => ({ type }));
}

const matching = <Value>(cues: Cues<Value>, text: string): readonly Value[] =>
  cues.flatMap(([pattern, value]) => (pattern.test(text) ? [value] : []));

/** Returns the distinct numbers that the pattern captures, in ascending order. */
function numbersAfter(pattern: RegExp, text: string): readonly number[] {
  const numbers = new Set(Array.from(text.matchAll(pattern), ([, digits]) => Number(digits)));
  return [...numbers]
    .filter((number) => number > 0)
    .sort((a, b) => a - b)
    .slice(0, FOCUS_LIMITS.items);
}
