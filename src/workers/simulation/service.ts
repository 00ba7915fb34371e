/**
 * Answers the page's requests: each with exactly one message. Knows no worker scope and reads no clock of its own, so
 * the tests drive it in Node, over a real channel, and get the same answers every time.
 */
import { type Branches, createBranches, serializeBranches, type HistoryOptions } from '../../history/index.ts';
import { type ParseResult, parseRun, type Run } from '../../sim/index.ts';
import { changeBranch, runCommand, redoCommand, undoCommand } from './session/commands.ts';
import { queryEvents, queryMessageFields, queryEventRow } from './queries/events.ts';
import { queryTimeline } from './queries/timeline.ts';
import { findEvent, runSearchSlice } from './session/event-search.ts';
import { stepSessionBack, stepSession, advanceSession, seekSession } from './session/playback.ts';
import {
  type LazyRequest,
  isLazyRequest,
  isScenarioRequest,
  type OpenRunOptions,
  type ScenarioRequest,
  type SimulationRequest,
  type SimulationResponse,
  type FrameViewport,
} from './frame/types.ts';
import {
  type MoveResult,
  failed,
  buildSessionFrame,
  withoutHold,
  currentHistory,
  problem,
  respond,
  type SimulationSession,
  type StartDeadline,
} from './session/session.ts';
import { createSentState, resetSentState } from './frame/sent-state.ts';
import { openHistoryAt } from './session/stop-conditions.ts';

type Of<Type extends SimulationRequest['type']> = Extract<SimulationRequest, { type: Type }>;
type Prompt = Exclude<SimulationRequest, LazyRequest | ScenarioRequest | Of<'restore'>>;
/** What asks for another look at the run, and is answered with a frame. */
type Look = Extract<Prompt, { view: FrameViewport }>;

/** What is needed to answer an inquiry comes later than the first picture, so its answer does too. */
export interface SimulationHandler {
  (request: Prompt): SimulationResponse;
  (request: LazyRequest | ScenarioRequest | Of<'restore'>): Promise<SimulationResponse>;
  (request: SimulationRequest): SimulationResponse | Promise<SimulationResponse>;
}

/** Before the page has said what it looks at. */
const OPENING_VIEW: FrameViewport = { logEnd: 0, logColumns: 40, selected: 0, inspected: 0, maxMessages: 100 };

/** Wall milliseconds that opening a run or playing a scenario may take: some hours of simulated time. */
const LONGEST_REPLAY = 4000;
const NO_TIME = 'The time to open it at must be a whole number of microseconds, 0 or more, and so its events.';

/**
 * `wall` reads milliseconds of wall time: it bounds what one request may take, and nothing else depends on it. `options`
 * are those of every run that is opened.
 */
export function createSimulationService(wall: () => number, options: HistoryOptions = {}): SimulationHandler {
  let showing: SimulationSession | null = null;
  /** While branches are being made again. */
  let restoring: Promise<SimulationResponse> | null = null;

  const within: StartDeadline = (budget) => {
    const until = wall() + budget;
    return () => wall() >= until;
  };

  function show(branches: Branches, run: Run, n: number, lost: readonly string[]): SimulationResponse {
    const told = showing === null ? createSentState() : { ...resetSentState(showing.told), branches: null };
    const opened = { branches, told, epoch: (showing?.epoch ?? 0) + 1, hold: null, watch: null, search: null };
    // The same object: an inquiry that waits for its code is answered about the run that is shown by then.
    showing = Object.assign(showing ?? { check: null }, opened);
    const frame = buildSessionFrame(showing, OPENING_VIEW, { news: 'key' });
    return { type: 'frame', n, frame: { ...frame, run, commands: null, lost } };
  }

  function open(request: Of<'open'>): SimulationResponse {
    const parsed = parseOpening(request);
    if (!parsed.ok) return failed(request.n, { kind: 'badRun', message: parsed.problem });
    const history = openHistoryAt(parsed.run, request, within(LONGEST_REPLAY), options);
    return show(createBranches(history), parsed.run, request.n, []);
  }

  async function restore(request: Of<'restore'>): Promise<SimulationResponse> {
    const parsed = parseOpening(request);
    if (!parsed.ok) return failed(request.n, { kind: 'badRun', message: parsed.problem });
    try {
      const { openSavedBranches: restored } = await import('./session/saved-branches.ts');
      const { branches, lost } = restored(parsed.run, request, within, LONGEST_REPLAY, options);
      return show(branches, parsed.run, request.n, lost);
    } catch (error) {
      return failed(request.n, crash(error).problem);
    }
  }

  function look(at: SimulationSession, request: Look): MoveResult {
    switch (request.type) {
      case 'frame': {
        const { to, budgetMs, stopOnKey, one = false, stopOnMarks = 0, stop } = request;
        return advanceSession(at, { to, stopOnKey, one, stopOnMarks, stop, exhausted: within(budgetMs) });
      }
      case 'step':
        return stepSession(at);
      case 'stepBack':
        return stepSessionBack(at);
      case 'seek':
        return seekSession(at, request.to);
      case 'find': {
        const { goal, direction, begins, until, budgetMs } = request;
        const search = { until, exhausted: within(budgetMs) };
        return runSearchSlice(at, begins, () => findEvent(at, goal, direction === -1, search));
      }
      case 'command':
        return withoutHold(at, () => runCommand(at, request));
      case 'undo':
        return withoutHold(at, () => undoCommand(at));
      case 'redo':
        return withoutHold(at, () => redoCommand(at));
      case 'branch':
        return withoutHold(at, () => changeBranch(at, request.change));
    }
  }

  function answer(at: SimulationSession, request: Exclude<Prompt, Of<'open'>>): SimulationResponse {
    const { n } = request;
    switch (request.type) {
      case 'events':
        return { type: 'events', n, ...queryEvents(currentHistory(at), request) };
      case 'row':
        return { type: 'row', n, row: queryEventRow(currentHistory(at), request) };
      case 'timeline':
        return { type: 'timeline', n, timeline: queryTimeline(currentHistory(at), request.query) };
      case 'keep':
        return { type: 'kept', n, branches: serializeBranches(at.hold?.all ?? at.branches) };
      case 'message':
        return { type: 'message', n, fields: queryMessageFields(currentHistory(at), request) };
      default:
        return respond(at, request, look(at, request));
    }
  }

  function handle(request: SimulationRequest): SimulationResponse | Promise<SimulationResponse> {
    // What is asked meanwhile is about the run that is being opened.
    if (restoring !== null) return restoring.then(() => handle(request));
    try {
      if (request.type === 'restore') return (restoring = restore(request).finally(() => (restoring = null)));
      if (request.type === 'open') return open(request);
      if (isScenarioRequest(request)) return rehearse(request, within, options);
      if (showing === null) return failed(request.n, { kind: 'badRequest', message: 'No run is open.' });
      return isLazyRequest(request) ? inquire(showing, request, within) : answer(showing, request);
    } catch (error) {
      return failed(request.n, crash(error).problem);
    }
  }
  return handle as SimulationHandler;
}

function parseOpening({ run, at, events = 0, taken = 0, known }: OpenRunOptions): ParseResult<{ run: Run }> {
  const numbers = [at, events, taken, known?.events ?? 0, known?.now ?? 0];
  const isMoment = numbers.every((number) => Number.isSafeInteger(number) && number >= 0);
  return isMoment ? parseRun(run) : { ok: false, problem: NO_TIME };
}

/** A question that cannot be answered leaves the run as it is; what moves the present may have left it in pieces. */
async function inquire(
  at: SimulationSession,
  request: LazyRequest,
  within: StartDeadline,
): Promise<SimulationResponse> {
  try {
    const { answerInquiry } = await import('./methods/on-demand.ts');
    return answerInquiry(at, request, within);
  } catch (error) {
    const { problem } = crash(error);
    return failed(request.n, 'view' in request ? problem : { ...problem, kind: 'badRequest' });
  }
}

/** Plays a scenario apart from the run that is shown. */
async function rehearse(
  request: ScenarioRequest,
  within: StartDeadline,
  options: HistoryOptions,
): Promise<SimulationResponse> {
  try {
    const { answerRehearsal } = await import('./methods/scenarios.ts');
    return answerRehearsal(request, { ...options, exhausted: within(LONGEST_REPLAY) });
  } catch (error) {
    return failed(request.n, { ...crash(error).problem, kind: 'badRequest' });
  }
}

const crash = (error: unknown) => problem('crashed', error instanceof Error ? error.message : String(error));
