/**
 * Questions about the present and the past, and what is made of their answers. The first picture needs none of it, so
 * it is loaded when the first of them is asked. Imports from where things are: what comes through the simulator's door
 * is loaded with it.
 */
import { isMutantId } from '../../../raft/mutants/index.ts';
import { renameBranch } from '../../../history/branches/management.ts';
import { compareBranches } from '../../../history/branches/comparison.ts';
import { openCounterexample } from '../../../history/branches/counterexample.ts';
import { replayWith } from '../../../history/branches/what-if.ts';
import { listChoices } from '../../../history/choices/choice-previews.ts';
import { randomChoice } from '../../../sim/choices/random-choice.ts';
import { isReadModeId } from '../../../sim/settings/read-modes.ts';
import { predicateFor } from '../../../sim/conditions/predicates/index.ts';
import { parseCondition } from '../../../sim/conditions/parse.ts';
import { explain, serverKnowledge } from '../../../history/explain/index.ts';
import { stateHash } from '../../../sim/analysis/state-hash.ts';
import { listRuleFirings, countRuleFirings } from '../../../history/queries/rule-firings.ts';
import type { History } from '../../../history/record/history.ts';
import { eventsFrom } from '../../../history/record/replay.ts';
import { describeRecordedEvent } from '../../../history/record/event-rows.ts';
import type { EventId, SimEvent } from '../../../sim/state/types.ts';
import type { EventRow } from '../../../history/describe/types.ts';
import { isOptionId } from '../../../sim/settings/options.ts';
import { traceSlice } from '../../../formats/trace/writer.ts';
import { runCommand, TOO_MANY_BRANCHES } from '../session/commands.ts';
import { eventDetail } from '../queries/event-detail.ts';
import { runUntilEvent, runSearchSlice } from '../session/event-search.ts';
import { setHold } from '../session/hold.ts';
import { setConditionWatch } from '../session/condition-watch.ts';
import type { LazyRequest, SimulationResponse } from '../frame/types.ts';
import {
  type MoveResult,
  failed,
  withoutHold,
  currentHistory,
  problem,
  respond,
  type SimulationSession,
  startNewEpoch,
  type StartDeadline,
} from '../session/session.ts';

/** However many are asked for, an answer stays about as small as a frame. */
const MOST_ROWS = 24;

export async function answerInquiry(
  showing: SimulationSession,
  request: LazyRequest,
  within: StartDeadline,
): Promise<SimulationResponse> {
  const history = currentHistory(showing);
  const { n } = request;
  switch (request.type) {
    case 'explain':
      return { type: 'explain', n, explanation: explain(history, request.question) };
    case 'knowledge':
      return { type: 'knowledge', n, knowledge: serverKnowledge(history, request.server) };
    case 'choices':
      return { type: 'choices', n, choices: listChoices(history.world) };
    case 'rules':
      return { type: 'rules', n, counts: countRuleFirings(history) };
    case 'firings': {
      const { query } = request;
      return {
        type: 'firings',
        n,
        rows: listRuleFirings(history, { ...query, limit: Math.min(query.limit, MOST_ROWS) }),
      };
    }
    case 'event':
      return { type: 'event', n, detail: eventDetail(history, request.event) };
    case 'compare':
      return { type: 'compare', n, comparison: compareBranches(showing.branches, request.with) };
    case 'randomChoice': {
      const choice = randomChoice(history.world);
      return respond(
        showing,
        request,
        choice === null ? problem('nothingHappensNext') : withoutHold(showing, () => runCommand(showing, choice)),
      );
    }
    case 'replayWith':
      return respond(
        showing,
        request,
        withoutHold(showing, () => replay(showing, request.on, within(LONGEST_REPLAY))),
      );
    case 'follow':
      return respond(
        showing,
        request,
        withoutHold(showing, () => followed(showing, request)),
      );
    case 'runUntil': {
      const parsed = parseCondition({ name: request.name, args: request.args });
      if (!parsed.ok) return failed(n, problem('badRequest', parsed.problem).problem);
      const { name, args } = parsed.condition;
      const holds = predicateFor(name);
      const search = { until: request.until, exhausted: within(request.budgetMs) };
      const meets = (event: SimEvent) => holds(history.world, event, args);
      const done = runSearchSlice(showing, request.begins, () => runUntilEvent(history, search, meets));
      return respond(showing, request, done);
    }
    case 'hold':
      return respond(showing, request, setHold(showing, request.at, within(LONGEST_REPLAY)));
    case 'watch':
      return respond(showing, request, setConditionWatch(showing, request.condition));
    case 'digest':
      return { type: 'digest', n, digest: stateHash(history.world) };
    case 'record': {
      const { exportScenario: answerRecord } = await import('../queries/scenario-export.ts');
      return answerRecord(history, request);
    }
    case 'rows':
      return { type: 'rows', n, ...answerRows(history, request.from) };
    case 'trace':
      return { type: 'trace', n, ...traceSlice(history, request.from, request.limit) };
    default: {
      const { answerAboutClients } = await import('./client-history.ts');
      return answerAboutClients(showing, request, within(LONGEST_REPLAY));
    }
  }
}

/** Wall milliseconds that living a line again may take; what is not known then is lived when it is looked at. */
const LONGEST_REPLAY = 4000;

function replay(showing: SimulationSession, id: unknown, exhausted: () => boolean): MoveResult {
  if (!isMutantId(id) && !isOptionId(id) && !isReadModeId(id)) {
    return problem('badRequest', `There is no rule or option “${String(id)}” to switch.`);
  }
  const replayed = replayWith(showing.branches, id, exhausted);
  if (!replayed.ok) {
    return replayed.problem === 'isOn'
      ? problem('badRequest', 'It is on throughout, so there is nothing to replay.')
      : problem('tooManyBranches', TOO_MANY_BRANCHES);
  }
  startNewEpoch(showing);
  return { news: 'key' };
}

function followed(
  showing: SimulationSession,
  { name, commands, end }: Extract<LazyRequest, { type: 'follow' }>,
): MoveResult {
  const { branches } = showing;
  if (!openCounterexample(branches, commands, end)) return problem('tooManyBranches', TOO_MANY_BRANCHES);
  renameBranch(branches, branches.shown, name);
  startNewEpoch(showing);
  return { news: 'key' };
}

/** Rows of one answer to a question for all of them: the list is long, so it comes in some hundred parts. */
const ROWS_AT_ONCE = 400;

function answerRows(
  history: History,
  from: EventId,
): { readonly rows: readonly EventRow[]; readonly next: EventId | null } {
  const rows: EventRow[] = [];
  for (const event of eventsFrom(history, from)) {
    if (rows.length === ROWS_AT_ONCE) return { rows, next: event.id };
    rows.push(describeRecordedEvent(history, event));
  }
  return { rows, next: null };
}
