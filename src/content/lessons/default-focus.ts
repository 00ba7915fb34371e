/** Infers a focus for a scenario's step that has none. The story decides the picture, and the step's text its details. */
import { type SlideDetails, slideDetailsIn } from '#figures/story/emphasis/caption-reader.ts';
import {
  type EntryPattern,
  type Focus,
  FOCUS_FIELDS,
  FOCUS_LIMITS,
  type FocusField,
  type FocusMessageType,
  type FocusView,
  type MessagePattern,
} from '#formats/focus.ts';
import type { ScenarioMetadata } from '#formats/scenario/metadata.ts';
import { clientInShowName, isKeyName } from '#formats/scenario/show-names.ts';
import type { Run } from '#sim/index.ts';

/** What all pictures of one scenario have in common. */
export interface ScenarioTraits {
  /** The first view of every slide. */
  readonly mainView: 'cluster' | 'logs' | 'timeline';
  /** The servers that any step names, or none if the picture has room for all. */
  readonly servers: readonly number[];
  readonly clients: readonly number[];
}

/** With more servers than this, a picture shows only those that the scenario names. */
const MAX_SERVERS_TO_SHOW_ALL = { cluster: 7, logs: 7, timeline: 5 } as const;

const limited = <Item>(items: readonly Item[]): readonly Item[] => items.slice(0, FOCUS_LIMITS.items);

/** `text` has the notes and questions of all steps. `shows` is the default view that the scenario's file asks for. */
export function scenarioTraitsOf(text: string, run: Run, shows: ScenarioMetadata['shows']): ScenarioTraits {
  const { clients, servers } = slideDetailsIn(text);
  const isAboutReads = run.commands.some(({ name }) => name === 'read') && clients.length > 0;
  const mainView = shows === 'logs' ? 'logs' : isAboutReads ? 'timeline' : 'cluster';
  return {
    mainView,
    servers: run.options.servers > MAX_SERVERS_TO_SHOW_ALL[mainView] ? limited(servers) : [],
    clients: clients.length > 0 ? limited(clients) : [1],
  };
}

const REPLY_TYPES: Readonly<Partial<Record<FocusMessageType, FocusMessageType>>> = {
  RequestVote: 'RequestVoteResponse',
  PreVote: 'PreVoteResponse',
  AppendEntries: 'AppendEntriesResponse',
  InstallSnapshot: 'InstallSnapshotResponse',
};

const focusOf = (views: Focus['views'], lists: Readonly<Record<string, readonly unknown[]>>): Focus => ({
  views,
  ...Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0)),
});

/** The note describes the pictured moment. The question may be about later events, so it affects less of the focus. */
export function defaultFocus(note: string, question: string, traits: ScenarioTraits): Focus {
  const inNote = slideDetailsIn(note);
  const inEither = slideDetailsIn(`${note} ${question}`);
  const views = viewsFor(inNote, inEither, traits);
  return focusOf(views, {
    servers: traits.servers,
    clients: inEither.parts.includes('clients') || traits.mainView === 'timeline' ? traits.clients : [],
    messages: messagesFor(inNote, views),
    entries: entriesFor(inNote, views),
    // Ignore the question's last sentence, because showing a field that only it names could reveal the answer.
    fields: slideDetailsIn(`${note} ${question.replace(/[^.]*$/, '')}`).fields,
  });
}

const FIELDS_BY_TOPIC: ReadonlyMap<string, FocusField> = new Map([
  ['voters', 'configuration'],
  ['readIndex', 'pendingReads'],
]);

/** The focus for a story with `show:` lines, which have these names. */
export function focusOfShowNames(names: readonly string[]): Focus {
  const fieldOf = (name: string): FocusField | undefined =>
    isKeyName(name) ? 'stateMachine' : (FIELDS_BY_TOPIC.get(name) ?? FOCUS_FIELDS.find((field) => field === name));
  return focusOf(['cluster', 'logs'], {
    clients: [...new Set(names.flatMap((name) => clientInShowName(name) ?? []))],
    fields: [...new Set(names.flatMap((name) => fieldOf(name) ?? []))],
  });
}

/** A message that an earlier note has named, such as m13, stays in view while it is in flight. */
export function withNamedMessages(focus: Focus, earlierNotes: string): Focus {
  const named = limited(slideDetailsIn(earlierNotes).messageIds).map((id): MessagePattern => ({
    id,
    only: 'inFlight',
  }));
  return named.length === 0 ? focus : { ...focus, messages: [...(focus.messages ?? []), ...named] };
}

/** Adds the logs to the picture of an answer that is explained by what they contain. */
export function addLogsViewIfMentioned(explanation: string, focus: Focus): Focus {
  const { views } = focus;
  const hasLogs = views.includes('logs') || views.includes('replicas');
  return !hasLogs && slideDetailsIn(explanation).parts.includes('entries')
    ? { ...focus, views: [views[0]!, 'logs'] }
    : focus;
}

/** A second view adds what the story's picture can't show. */
function viewsFor(inNote: SlideDetails, inEither: SlideDetails, { mainView }: ScenarioTraits): readonly FocusView[] {
  // The timeline ends at the present, so it can't show that a partition has just begun or ended.
  if (mainView === 'timeline' && inNote.parts.includes('partition')) return [mainView, 'cluster'];
  // The votes view shows the latest election, so it suits only votes that have been cast.
  if (mainView === 'cluster' && inNote.parts.includes('tally')) return [mainView, 'votes'];
  if (mainView === 'cluster' && inEither.parts.includes('logs')) return [mainView, 'logs'];
  return [mainView];
}

/** An index can have rival entries, so the logs ring it only at the servers that the note names. */
function entriesFor({ servers, indexes, parts }: SlideDetails, views: readonly FocusView[]): readonly EntryPattern[] {
  const isAtServers = views.includes('logs') && !parts.includes('allServers') && servers.length > 0;
  return limited(
    indexes.flatMap((index) => (isAtServers ? servers.map((server) => ({ index, server })) : [{ index }])),
  );
}

/** Selects only delivered messages, unless the note is about sending. Old messages are often still in flight. */
function messagesFor(
  { requests, sender, servers, parts }: SlideDetails,
  views: readonly FocusView[],
): readonly MessagePattern[] {
  if (sender !== undefined) return requests.map((type) => ({ type, from: sender }));
  // The logs view needs no replies, because it shows the result of a request next to the request's arrow.
  const showsReplies = parts.includes('replies') && views[0] !== 'logs';
  const replies = showsReplies ? requests.flatMap((type) => REPLY_TYPES[type] ?? []) : [];
  const [first, second, third] = servers;
  const isAboutOneLink = first !== undefined && second !== undefined && third === undefined;
  const links = isAboutOneLink
    ? [
        { from: first, to: second },
        { from: second, to: first },
      ]
    : [{}];
  return [...requests, ...replies].flatMap((type) => links.map((link) => ({ type, ...link, only: 'delivered' })));
}
