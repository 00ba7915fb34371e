/** "Break it": the reader takes the steps of the search by hand, with one rule off, and then with all rules on. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import type { Choice } from '../../questions/types.ts';
import type { Level, Position, Query } from '../../questions/worker/protocol.ts';
import type { Parts } from '../parts.ts';
import type { WorkerLike } from '../run/connection.ts';
import { createClient } from './client.ts';
import { type RunningSearch, type SearchState, startSearch } from './search.ts';

export interface Game {
  /** The easiest first. */
  readonly levels: readonly Level[];
  readonly round: Round | null;
  /** With the rule off, the search for a hint from the present step. With it on, the search from the start. */
  readonly search: SearchState | null;
  /** The best solution on this device, by the rule that was off. */
  readonly scores: Readonly<Partial<Record<string, Score>>>;
  readonly problem: string;
}

export interface Round extends Position {
  readonly level: Level;
  /** All rules are on. */
  readonly on: boolean;
  readonly hints: number;
}

export interface Score {
  readonly steps: number;
  readonly hints: number;
}

export interface GameActions {
  readonly useGame: UseBoundStore<StoreApi<Game>>;
  /** Where the reader was, else at the first level that is not solved. */
  enter(): Promise<void>;
  begin(level: Level, on?: boolean): Promise<void>;
  take(choice: Choice): Promise<void>;
  takeBack(): Promise<void>;
  hint(): void;
  leave(): void;
}

/** So many steps more than par are allowed. */
const SPARE = 2;
const KEY = 'scores';

export const allowedIn = ({ par }: Level): number => par + SPARE;
export const stepsLeft = ({ level, run }: Round): number => allowedIn(level) - run.steps.length;
const choicesOf = ({ run }: Round): readonly Choice[] => run.steps.map(({ choice }) => choice);

export function queryIn({ level, on }: Pick<Round, 'level' | 'on'>, steps: number = allowedIn(level)): Query {
  return {
    start: { kind: 'rule', rule: level.rule, on },
    question: level.question,
    bounds: { ...level.bounds, steps },
  };
}

export function createGame({ storage }: Pick<Parts, 'storage'>, startWorker: () => WorkerLike): GameActions {
  const useGame = create<Game>()(() => ({ levels: [], round: null, search: null, scores: {}, problem: '' }));
  const { getState, setState } = useGame;
  const client = createClient(startWorker);
  let running: RunningSearch | null = null;
  const fail = ({ message }: Error) => setState({ problem: message });

  function searchFor(query: Query | null): void {
    running?.release();
    setState({ search: null });
    running = query && startSearch(startWorker, query, (search) => setState({ search }));
  }

  async function walk(from: Omit<Round, keyof Position>, after: readonly Choice[]): Promise<void> {
    const round = { ...from, ...(await client.ask('walk', { ...queryIn(from), after })) };
    if (!round.on) searchFor(null);
    setState({ round, problem: '' });
    if (round.isBroken) keepScore(round);
  }
  async function begin(level: Level, on = false): Promise<void> {
    await walk({ level, on, hints: 0 }, []);
    if (on) searchFor(queryIn({ level, on }));
  }

  /** Another tab may have solved other levels meanwhile. */
  const scoresNow = (): Game['scores'] => ({ ...getState().scores, ...storage.load(KEY, readScores) });
  function keepScore({ level, run, hints }: Round): void {
    const scores = scoresNow();
    const [best, steps] = [scores[level.rule], run.steps.length];
    if (best && (best.hints - hints || best.steps - steps) <= 0) return;
    setState({ scores: { ...scores, [level.rule]: { steps, hints } } });
    storage.save(KEY, getState().scores);
  }

  async function enter(): Promise<void> {
    const [levels, scores] = [await client.ask('levels'), scoresNow()];
    setState({ levels, scores, problem: '' });
    const { round } = getState();
    if (round === null) await begin(levels.find(({ rule }) => scores[rule] === undefined) ?? levels[0]!);
    else if (round.on) searchFor(queryIn(round));
  }

  return {
    useGame,
    enter: () => enter().catch(fail),
    begin: (level, on) => begin(level, on).catch(fail),
    async take(choice) {
      const { round } = getState();
      if (round && !round.isBroken && stepsLeft(round) > 0)
        await walk(round, [...choicesOf(round), choice]).catch(fail);
    },
    async takeBack() {
      const { round } = getState();
      if (round) await walk(round, choicesOf(round).slice(0, -1)).catch(fail);
    },
    hint() {
      const { round, search } = getState();
      if (round === null || search !== null) return;
      setState({ round: { ...round, hints: round.hints + 1 } });
      searchFor({ ...queryIn(round, stepsLeft(round)), after: choicesOf(round) });
    },
    leave() {
      searchFor(null);
      client.close();
    },
  };
}

function readScores(value: unknown): Game['scores'] | null {
  if (typeof value !== 'object' || value === null) return null;
  const isScore = (score: Partial<Score> | null) => Number.isInteger(score?.steps) && Number.isInteger(score?.hints);
  return Object.values(value).every(isScore) ? (value as Game['scores']) : null;
}
