/** The model checker worker's methods. The page shows the message of any error that they throw. */
import {
  defaultBoundsFor,
  BREAK_IT_LEVELS,
  getRuleNecessity,
  startModelCheck,
  playSteps,
  walkSteps,
  listNextOutcomes,
} from '../../model-checker/index.ts';
import type { ModelCheckQuery, ModelCheck } from '../../model-checker/types.ts';
import type { ParseResult } from '../../sim/util/validation.ts';
import { buildDiagramCluster, buildRunDiagram } from './run-diagram.ts';
import { createRpcHandler } from '../rpc/server.ts';
import type { RpcCall } from '../rpc/types.ts';
import type { GameLevel, ModelCheckerApi, ModelCheckStart } from './protocol.ts';
import { createStartState, type StartState } from './start-states.ts';

const STATES_PER_CLOCK_CHECK = 500;

export function createModelCheckerService(wall: () => number): RpcCall<ModelCheckerApi> {
  let last: { readonly key: string; readonly begun: StartState } | null = null;
  let opened: {
    readonly search: ModelCheck;
    readonly start: ModelCheckStart;
    readonly question: ModelCheckQuery;
    took: number;
  } | null = null;

  /** A long run takes seconds to live again, and the page asks about the same start many times. */
  function at(start: ModelCheckStart): StartState {
    const key = JSON.stringify(start);
    if (last?.key !== key) last = { key, begun: createStartState(start) };
    return last.begun;
  }

  return createRpcHandler<ModelCheckerApi>({
    proposeCheck({ start, question: asked }) {
      const { searched, inquiry } = at(start);
      const question = asked ?? inquiry?.query ?? { kind: 'committedLost' };
      const isOwn = inquiry !== null && JSON.stringify(question) === JSON.stringify(inquiry.query);
      const bounds = isOwn ? inquiry.bounds : defaultBoundsFor(searched, question);
      return { cluster: buildDiagramCluster(searched), unsafe: searched.unsafe, question, bounds };
    },
    getRuleNecessity: ({ rule }) => getRuleNecessity(rule),
    startCheck({ start, question, bounds, after = [] }) {
      const { search } = accepted(startModelCheck(at(start).searched, question, bounds, { after }));
      opened = { search, start, question, took: 0 };
      const need = start.kind === 'rule' ? getRuleNecessity(start.rule) : null;
      const begins = need?.kind === 'search' ? [`The search starts with ${need.from}.`] : [];
      return [...begins, ...search.notes, ...search.assumptions];
    },
    continueCheck({ budgetMs }) {
      if (opened === null) throw new Error('No search is in progress.');
      const began = wall();
      let progress = opened.search.advance(STATES_PER_CLOCK_CHECK);
      while (progress.result === null && wall() - began < budgetMs)
        progress = opened.search.advance(STATES_PER_CLOCK_CHECK);
      opened.took += wall() - began;
      const { result } = progress;
      const found = result?.kind === 'found' ? buildRunDiagram(at(opened.start).world, result.witness) : null;
      // On the way to given logs no step matters more than another.
      const drawn = found && opened.question.kind === 'logs' ? { ...found, decisive: null } : found;
      return { progress, took: opened.took, found: drawn };
    },
    getNextOutcomes: ({ start }) => accepted(listNextOutcomes(at(start).searched)).prospects,
    playChoices({ start, choices }) {
      const { world, searched } = at(start);
      return buildRunDiagram(world, playSteps(searched, choices));
    },
    getGameLevels: () =>
      BREAK_IT_LEVELS.flatMap((rule): GameLevel[] => {
        const need = getRuleNecessity(rule);
        if (need.kind !== 'search') return [];
        const { query, bounds } = need.problem;
        return [{ rule, property: need.property, par: need.steps, question: query, bounds }];
      }),
    getGamePosition({ start, question, bounds, after = [] }) {
      const { world, searched } = at(start);
      const { witness, reachesGoal, next } = accepted(walkSteps(searched, question, bounds, after)).walk;
      return { run: buildRunDiagram(world, witness), isBroken: reachesGoal, next };
    },
  });
}

function accepted<Value extends object>(parsed: ParseResult<Value>): Value {
  if (!parsed.ok) throw new Error(parsed.problem);
  return parsed;
}
