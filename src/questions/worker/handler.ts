/** Request in, reply out. What cannot be done is answered with a sentence, and the worker lives on. */
import type { Parsed } from '../../sim/index.ts';
import { boundsFor, LEVELS, needOf, openSearch, playSteps, walk, whatNext } from '../index.ts';
import type { Question, Search } from '../types.ts';
import { clusterIn, drawRun } from './drawing.ts';
import type { Level, Reply, Request, Service, Start } from './protocol.ts';
import { begin, type Begun } from './starts.ts';

/** States between two looks at the wall clock. */
const PER_LOOK = 500;

export function createHandler(wall: () => number): (request: Request) => Reply {
  const service = createService(wall);
  return ({ name, args }) => {
    try {
      return { ok: true, value: Reflect.apply(service[name], service, args) };
    } catch (error) {
      return { ok: false, problem: error instanceof Error ? error.message : String(error) };
    }
  };
}

function createService(wall: () => number): Service {
  let last: { readonly key: string; readonly begun: Begun } | null = null;
  let opened: { readonly search: Search; readonly start: Start; readonly question: Question; took: number } | null =
    null;

  /** A long run takes seconds to live again, and the page asks about the same start many times. */
  function at(start: Start): Begun {
    const key = JSON.stringify(start);
    if (last?.key !== key) last = { key, begun: begin(start) };
    return last.begun;
  }

  return {
    propose(start, asked) {
      const { searched, inquiry } = at(start);
      const question = asked ?? inquiry?.question ?? { kind: 'committedLost' };
      const isOwn = inquiry !== null && JSON.stringify(question) === JSON.stringify(inquiry.question);
      const bounds = isOwn ? inquiry.bounds : boundsFor(searched, question);
      return { cluster: clusterIn(searched), unsafe: searched.unsafe, question, bounds };
    },
    need: needOf,
    open({ start, question, bounds, after = [] }) {
      const { search } = accepted(openSearch(at(start).searched, question, bounds, { after }));
      opened = { search, start, question, took: 0 };
      const need = start.kind === 'rule' ? needOf(start.rule) : null;
      const begins = need?.kind === 'search' ? [`It begins with ${need.from}.`] : [];
      return [...begins, ...search.notes, ...search.assumes];
    },
    advance(budget) {
      if (opened === null) throw new Error('No search is open.');
      const began = wall();
      let progress = opened.search.advance(PER_LOOK);
      while (progress.ending === null && wall() - began < budget) progress = opened.search.advance(PER_LOOK);
      opened.took += wall() - began;
      const { ending } = progress;
      const found = ending?.kind === 'found' ? drawRun(at(opened.start).world, ending.found) : null;
      // On the way to given logs no step matters more than another.
      const drawn = found && opened.question.kind === 'logs' ? { ...found, decisive: null } : found;
      return { progress, took: opened.took, found: drawn };
    },
    prospects: (start) => accepted(whatNext(at(start).searched)).prospects,
    play(start, choices) {
      const { world, searched } = at(start);
      return drawRun(world, playSteps(searched, choices));
    },
    levels: () =>
      LEVELS.flatMap((rule): Level[] => {
        const need = needOf(rule);
        if (need.kind !== 'search') return [];
        const { question, bounds } = need.inquiry;
        return [{ rule, property: need.property, par: need.steps, question, bounds }];
      }),
    walk({ start, question, bounds, after = [] }) {
      const { world, searched } = at(start);
      const { played, shows, next } = accepted(walk(searched, question, bounds, after)).walk;
      return { run: drawRun(world, played), isBroken: shows, next };
    },
  };
}

function accepted<Value extends object>(parsed: Parsed<Value>): Value {
  if (!parsed.ok) throw new Error(parsed.problem);
  return parsed;
}
