/** Request in, reply out. What cannot be done is answered with a sentence, and the worker lives on. */
import type { ParseResult } from '../../sim/index.ts';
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
import { buildDiagramCluster, buildRunDiagram } from './run-diagram.ts';
import type {
  GameLevel,
  ModelCheckerReply,
  ModelCheckerMessage,
  ModelCheckerService,
  ModelCheckStart,
} from './protocol.ts';
import { createStartState, type StartState } from './start-states.ts';

/** States between two looks at the wall clock. */
const PER_LOOK = 500;

export function createModelCheckerHandler(wall: () => number): (request: ModelCheckerMessage) => ModelCheckerReply {
  const service = createModelCheckerService(wall);
  return ({ name, args }) => {
    try {
      return { ok: true, value: Reflect.apply(service[name], service, args) };
    } catch (error) {
      return { ok: false, problem: error instanceof Error ? error.message : String(error) };
    }
  };
}

function createModelCheckerService(wall: () => number): ModelCheckerService {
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

  return {
    propose(start, asked) {
      const { searched, inquiry } = at(start);
      const question = asked ?? inquiry?.query ?? { kind: 'committedLost' };
      const isOwn = inquiry !== null && JSON.stringify(question) === JSON.stringify(inquiry.query);
      const bounds = isOwn ? inquiry.bounds : defaultBoundsFor(searched, question);
      return { cluster: buildDiagramCluster(searched), unsafe: searched.unsafe, question, bounds };
    },
    need: getRuleNecessity,
    open({ start, question, bounds, after = [] }) {
      const { search } = accepted(startModelCheck(at(start).searched, question, bounds, { after }));
      opened = { search, start, question, took: 0 };
      const need = start.kind === 'rule' ? getRuleNecessity(start.rule) : null;
      const begins = need?.kind === 'search' ? [`It begins with ${need.from}.`] : [];
      return [...begins, ...search.notes, ...search.assumptions];
    },
    advance(budget) {
      if (opened === null) throw new Error('No search is open.');
      const began = wall();
      let progress = opened.search.advance(PER_LOOK);
      while (progress.result === null && wall() - began < budget) progress = opened.search.advance(PER_LOOK);
      opened.took += wall() - began;
      const { result } = progress;
      const found = result?.kind === 'found' ? buildRunDiagram(at(opened.start).world, result.witness) : null;
      // On the way to given logs no step matters more than another.
      const drawn = found && opened.question.kind === 'logs' ? { ...found, decisive: null } : found;
      return { progress, took: opened.took, found: drawn };
    },
    prospects: (start) => accepted(listNextOutcomes(at(start).searched)).prospects,
    play(start, choices) {
      const { world, searched } = at(start);
      return buildRunDiagram(world, playSteps(searched, choices));
    },
    levels: () =>
      BREAK_IT_LEVELS.flatMap((rule): GameLevel[] => {
        const need = getRuleNecessity(rule);
        if (need.kind !== 'search') return [];
        const { query, bounds } = need.problem;
        return [{ rule, property: need.property, par: need.steps, question: query, bounds }];
      }),
    walk({ start, question, bounds, after = [] }) {
      const { world, searched } = at(start);
      const { witness, reachesGoal, next } = accepted(walkSteps(searched, question, bounds, after)).walk;
      return { run: buildRunDiagram(world, witness), isBroken: reachesGoal, next };
    },
  };
}

function accepted<Value extends object>(parsed: ParseResult<Value>): Value {
  if (!parsed.ok) throw new Error(parsed.problem);
  return parsed;
}
