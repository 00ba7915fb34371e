/**
 * The only module that reads the English of captions. It returns things to show, for the stories that have no `show:`
 * line. Released stories rely on these words, so none may go. Add none either: an author who needs more writes `show:`.
 */
import type { FocusField, FocusMessageType } from '#formats/focus.ts';
import type { ShowTopic } from '#formats/scenario/show-names.ts';

type Cues<Value> = readonly (readonly [words: RegExp, value: Value])[];

const valuesCuedBy = <Value>(cues: Cues<Value>, text: string): readonly Value[] =>
  cues.flatMap(([words, value]) => (words.test(text) ? [value] : []));

/** Returns the distinct numbers that the pattern captures, in ascending order. */
function capturedNumbers(pattern: RegExp, text: string): readonly number[] {
  const numbers = new Set([...text.matchAll(pattern)].flatMap((match) => match.slice(1).map(Number)));
  return [...numbers].filter((number) => number > 0).sort((a, b) => a - b);
}

const SERVER_NAME = /\bS(\d\d?)\b/g;

/** The second pattern has the words that are enough for a slide, but not for an arrow in a figure. */
const MESSAGE_WORDS: readonly (readonly [type: FocusMessageType, words: RegExp | null, slideWords?: RegExp])[] = [
  ['RequestVote', /RequestVote/],
  ['PreVote', /PreVote request/, /pre-vote/],
  ['AppendEntries', /AppendEntries|\bheartbeat\b/, /\bm\d+\b/],
  ['InstallSnapshot', /InstallSnapshot|\bchunk\b/, /\bchunks\b/],
  ['TimeoutNow', null, /TimeoutNow/],
];
const REPLY_WORDS = /\b(reply|acknowledgment|rejection)\b/;

/** What a figure shows for a text. */
export interface FigureDetails {
  readonly topics: readonly ShowTopic[];
  readonly indexes: readonly number[];
  /** Such as "x=1". Those that the run doesn't have mean nothing. */
  readonly commands: readonly string[];
  /** One message, for a run that has no steps to single it out. */
  readonly message?: NamedMessage;
}

export interface NamedMessage {
  readonly type: FocusMessageType | 'reply';
  /** Both of its ends, or only the one that is asked. */
  readonly servers: readonly number[];
  readonly isRejected: boolean;
}

const TOPIC_CUES: Cues<ShowTopic> = [
  [/\b(entry|entries|logs?|commit ?index)\b|\b(has|have|lacks?|without) \w+=/i, 'logs'],
  [/commit|\bappl(y|ie)/i, 'commits'],
  [/\bcommit ?index/i, 'commitIndex'],
  [/match ?index/i, 'matchIndex'],
  [/next ?index/i, 'nextIndex'],
  [/\b(repl(y|ies)|acknowledg\w+|matchIndex)\b/i, 'replies'],
  [/reject|nextIndex|backtrack|mismatch/i, 'rejections'],
  [/pre-?(vot|candidate)/i, 'PreVote'],
  [/votedFor/, 'votedFor'],
  // "ReadIndex" is only the name of a read mode.
  [/\breadIndex|read index/, 'readIndex'],
  [/\blease/i, 'lease'],
  [/\bno[- ]?ops?\b|\b(empty|blank) entry|\bentry (of|from|in) (its|the) (own |current |new )?term/i, 'no-ops'],
  [/\bsession entry|\b(opens|registers|creates)\b[^.]*\bsession/i, 'sessions'],
];

/** A text that names more servers is about a whole round. */
const MAX_SERVERS_OF_MESSAGE = 2;

export function figureDetailsIn(text: string): FigureDetails {
  const servers = capturedNumbers(SERVER_NAME, text);
  const type =
    MESSAGE_WORDS.find(([, words]) => words?.test(text))?.[0] ?? (REPLY_WORDS.test(text) ? 'reply' : undefined);
  const namesMessage = type !== undefined && servers.length > 0 && servers.length <= MAX_SERVERS_OF_MESSAGE;
  return {
    topics: valuesCuedBy(TOPIC_CUES, text),
    indexes: capturedNumbers(/\b(?:entry|entries|index|indexes) (\d+)(?:(?: and | to |–)(\d+))?/gi, text),
    // A command is one word in any language.
    commands: text.replaceAll(' = ', '=').split(/[^\w=+]+/),
    ...(namesMessage && { message: { type, servers, isRejected: /\breject/.test(text) } }),
  };
}

/** What the picture of a slide shows for a text, if the slide has no figure. */
export interface SlideDetails {
  readonly servers: readonly number[];
  readonly clients: readonly number[];
  readonly indexes: readonly number[];
  readonly fields: readonly FocusField[];
  readonly requests: readonly FocusMessageType[];
  /** The server whose requests may still be in flight. */
  readonly sender: number | undefined;
  /** The ids of single messages, such as m13. */
  readonly messageIds: readonly number[];
  readonly parts: readonly SlidePart[];
}

/** `entries` are the contents of the logs, and `logs` is anything that happens to them. */
export type SlidePart = 'logs' | 'entries' | 'allServers' | 'partition' | 'election' | 'tally' | 'replies' | 'clients';

const PART_CUES: Cues<SlidePart> = [
  [/\blogs?\b|\bentr(y|ies)\b|commit|\b(store|append|execute)[sd]?\b|\bappl(y|ies|ied)\b|snapshot/i, 'logs'],
  [/\blogs?\b(?! Matching)|\bentr(y|ies)\b/i, 'entries'],
  [/\b(all|each) (\w+ )?(server|candidate|follower)/i, 'allServers'],
  [/partition (separates|isolates|heals)/i, 'partition'],
  [/\belect|\bvote/i, 'election'],
  [/\bvotes from\b|\bof (the )?\w+ votes\b|(with|and) S\d+[’']s vote\b|\bvote[sd]? for S|their votes/, 'tally'],
  [/\brepl(y|ies|ied)\b|\brejects\b|\bdenies\b|\bdeny\b|\bgrants?\b|acknowledg/, 'replies'],
  [/\bclients?\b|\bC\d/i, 'clients'],
];

const FIELD_CUES: Cues<FocusField> = [
  [/votedFor|already voted|not voted/, 'votedFor'],
  [/election timeouts?\b(?! (has|range))|\btimers?\b/i, 'electionTimer'],
  [/commitIndex|leaderCommit/, 'commitIndex'],
  [/lastApplied/, 'lastApplied'],
  [/nextIndex/, 'nextIndex'],
  [/matchIndex/, 'matchIndex'],
  [/(?<!from its own )state machine|\bappl(y|ies|ied)\b|\bexecute/i, 'stateMachine'],
  [/configuration|\bC_(old|new)|learner/i, 'configuration'],
  [/\bdisk\b/i, 'disk'],
  [/snapshot/i, 'snapshot'],
  [/\bsessions?\b/i, 'sessions'],
  [/\breadIndex\b|delays (its|the) read|has to wait/, 'pendingReads'],
];

export function slideDetailsIn(text: string): SlideDetails {
  const [, sender] = /\bS(\d+)\b(?=[^S]*\b(?:sends?|sending|in flight)\b)/.exec(text) ?? [];
  return {
    servers: capturedNumbers(SERVER_NAME, text),
    clients: capturedNumbers(/\bC(\d\d?)\b/g, text),
    indexes: capturedNumbers(/\b(?:entry|index) (\d{1,9})\b/gi, text),
    fields: valuesCuedBy(FIELD_CUES, text),
    requests: MESSAGE_WORDS.flatMap(([type, ...patterns]) => (patterns.some((words) => words?.test(text)) ? type : [])),
    sender: sender === undefined ? undefined : Number(sender),
    messageIds: capturedNumbers(/\bm(\d{1,9})\b/g, text),
    parts: valuesCuedBy(PART_CUES, text),
  };
}
