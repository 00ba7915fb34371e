/** Questions about the moment that is shown. An answer about another line of events than the one shown now is none. */
import type {
  OperationBar,
  LinearizabilityResult,
  LinearizationTail,
  ReadModeComparison,
  CheckedTimeRange,
} from '../../../history/client-verdict.ts';
import type { EventRow } from '../../../history/describe/types.ts';
import type {
  BranchId,
  NextEventChoice,
  BranchComparisonResult,
  Explanation,
  ServerKnowledge,
  ExplanationQuery,
  RuleCount,
  TimelineData,
} from '../../../history/index.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import type { EventId, MessageId, Micros } from '../../../sim/state/types.ts';
import type { RpcValue } from '../../../workers/rpc/types.ts';
import type {
  EventDetail,
  FiringsQuery,
  MessageField,
  SimulationApi,
  SimulationParams,
} from '../../../workers/simulation/protocol.ts';
import type { SliceStore } from '../slice.ts';
import type { WorkerSession } from './session.ts';
import type { RunState } from './state.ts';

/** Answers are null when they could not be had, or another run was opened. */
export interface QueryActions {
  /** The row of one event, ahead of the present too. */
  fetchEvent(event: EventId): Promise<EventRow | null>;
  /** The newest key event up to the present. */
  fetchLatestKeyEvent(): Promise<EventRow | null>;
  /** What a message in flight says, field by field. */
  fetchMessage(message: MessageId): Promise<readonly MessageField[] | null>;
  fetchExplanation(question: ExplanationQuery): Promise<Explanation | null>;
  fetchEventDetail(event: EventId): Promise<EventDetail | null>;
  fetchRuleCounts(): Promise<readonly RuleCount[] | null>;
  fetchRuleFirings(query: FiringsQuery): Promise<readonly EventRow[] | null>;
  fetchNextEventChoices(): Promise<readonly NextEventChoice[] | null>;
  fetchServerKnowledge(server: ServerId): Promise<ServerKnowledge | null>;
  fetchBranchComparison(branch: BranchId): Promise<BranchComparisonResult | null>;
  /** What these clients asked and were told in a stretch of time; `bars` is null if they are too many to draw. */
  fetchOperationBars(
    stretch: CheckedTimeRange,
    clients: readonly number[],
  ): Promise<{ readonly bars: readonly OperationBar[] | null } | null>;
  fetchLinearization(): Promise<LinearizationTail | null>;
  fetchLinearizabilityResult(stretch: CheckedTimeRange): Promise<LinearizabilityResult | null>;
  /** The run with each way of reading; `compared` is null if it is too long for that. */
  fetchReadModeComparison(): Promise<{ readonly compared: ReadModeComparison | null } | null>;
  /** The clients' history as `raftarium history` reads it. */
  fetchHistoryFile(): Promise<string | null>;
  /** A stretch of the timeline; an empty one where it could not be had. */
  fetchTimeline(from: Micros, to: Micros, maxMessages: number, maxEvents?: number): Promise<TimelineData>;
}

interface Dependencies {
  readonly store: SliceStore<RunState>;
  readonly session: Pick<WorkerSession, 'request'>;
}

export function createQueries({ store, session }: Dependencies): QueryActions {
  const { getState } = store;

  /** Null if the worker is gone, the request failed, or another epoch has begun since it was sent. */
  async function query<Type extends keyof SimulationApi>(
    request: { readonly type: Type } & SimulationParams<Type>,
  ): Promise<RpcValue<SimulationApi, Type> | null> {
    const { epoch } = getState();
    const reply = await session.request<Type>(request);
    return reply?.ok && getState().epoch === epoch ? reply.value : null;
  }

  /** The same moment has the same choices, whoever asks. */
  let asked: { readonly at: RunState; readonly choices: Promise<readonly NextEventChoice[] | null> } | null = null;
  function fetchNextEventChoices(): Promise<readonly NextEventChoice[] | null> {
    const at = getState();
    if (asked !== null && isSameMoment(asked.at, at)) return asked.choices;
    const choices = query({ type: 'getNextEventChoices' });
    const mine = { at, choices };
    asked = mine;
    // What was answered when the run had gone on is no answer about the moment that was asked about.
    void choices.then((found) => {
      if (asked === mine && (found === null || !isSameMoment(at, getState()))) asked = null;
    });
    return choices;
  }

  return {
    fetchEvent: (event) => query({ type: 'getEventRow', event }),
    async fetchLatestKeyEvent() {
      const latest = { filter: 'key', server: 0, before: Infinity, limit: 1 } as const;
      return (await query({ type: 'getEvents', query: latest }))?.rows[0] ?? null;
    },
    fetchMessage: (message) => query({ type: 'getMessageFields', message }),
    fetchExplanation: (question) => query({ type: 'explain', question }),
    fetchEventDetail: (event) => query({ type: 'getEventDetail', event }),
    fetchRuleCounts: () => query({ type: 'getRuleCounts' }),
    fetchRuleFirings: (firings) => query({ type: 'getRuleFirings', query: firings }),
    fetchNextEventChoices,
    fetchServerKnowledge: (server) => query({ type: 'getServerKnowledge', server }),
    fetchOperationBars: (stretch, clients) => query({ type: 'getOperationBars', range: stretch, clients }),
    fetchLinearization: () => query({ type: 'getLinearizationTail' }),
    fetchLinearizabilityResult: (stretch) => query({ type: 'getLinearizabilityResult', range: stretch }),
    fetchReadModeComparison: () => query({ type: 'compareReadModes' }),
    fetchHistoryFile: () => query({ type: 'exportClientHistory' }),
    fetchTimeline: createTimelineCache({ store, session }),
    fetchBranchComparison: (branch) => query({ type: 'compareBranches', with: branch }),
  };
}

const isSameMoment = (a: RunState, b: RunState): boolean =>
  a.run === b.run && a.epoch === b.epoch && a.events === b.events && a.end.events === b.end.events;

/** Stretches of the timeline that are kept. */
const MOST_KEPT = 12;
/** What is told of a stretch that could not be had. */
const NOTHING: Omit<TimelineData, 'from' | 'to'> = {
  tracks: [],
  marks: [],
  commits: [],
  messages: [],
  messagesOmitted: false,
  partitions: [],
  configurations: [],
  events: [],
  eventsOmitted: false,
};

/** One that was asked for already, and cannot have changed, is not asked for again. */
function createTimelineCache({ store, session }: Dependencies): QueryActions['fetchTimeline'] {
  const kept = new Map<string, Promise<TimelineData>>();

  async function fetch(from: number, to: number, maxMessages: number, maxEvents: number): Promise<TimelineData> {
    const reply = await session.request({ type: 'getTimeline', query: { from, to, maxMessages, maxEvents } });
    return reply?.value ?? { ...NOTHING, from, to };
  }

  return (from, to, maxMessages, maxEvents = 0) => {
    const { epoch, end } = store.getState();
    const key = [epoch, end.events, from, to, maxMessages, maxEvents].join(' ');
    const known = kept.get(key);
    if (known) return known;
    const timeline = fetch(from, to, maxMessages, maxEvents);
    kept.set(key, timeline);
    for (const oldest of [...kept.keys()].slice(0, kept.size - MOST_KEPT)) kept.delete(oldest);
    return timeline;
  };
}
