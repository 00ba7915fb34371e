/**
 * The "Break it" game: the user chooses events to cause a violation with one rule disabled, and then tries with all
 * rules enabled. A level is one such rule, and a round is one attempt at a level. Its `GamePosition` is the run so far
 * and the possible next steps.
 */
import { create } from 'zustand';
import type { ModelChoice } from '../../../model-checker/types.ts';
import type { GameLevel, GamePosition, ModelCheckRequest } from '../../../workers/model-checker/protocol.ts';
import type { WorkerLike } from '../../../workers/rpc/port.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';
import { createModelCheckerClient } from './client.ts';
import { type RunningModelCheck, type ModelCheckState, startModelCheck } from './search.ts';

export interface GameState {
  /** The easiest first. */
  readonly levels: readonly GameLevel[];
  readonly round: GameRound | null;
  /**
   * The model checker's search for a violation. With the rule disabled, it starts at the current step and provides a
   * hint. With all rules on, it starts at the beginning of the round.
   */
  readonly search: ModelCheckState | null;
  /** The best score on this device, by the id of the disabled rule. */
  readonly scores: Readonly<Partial<Record<string, GameScore>>>;
  /** The latest error message, or '' if there is none. */
  readonly problem: string;
}

export interface GameRound extends GamePosition {
  readonly level: GameLevel;
  /** Whether the level's rule is turned back on. */
  readonly areAllRulesOn: boolean;
  /** The number of hints used in this round. */
  readonly hintsUsed: number;
}

export interface GameScore {
  readonly steps: number;
  readonly hints: number;
}

/** How many more steps than the shortest solution the user may take. */
const EXTRA_STEPS = 2;
const STORAGE_KEY = 'scores';

export const getStepLimit = ({ shortestStepCount }: GameLevel): number => shortestStepCount + EXTRA_STEPS;
export const getStepsLeft = ({ level, run }: GameRound): number => getStepLimit(level) - run.steps.length;
const choicesOf = ({ run }: GameRound): readonly ModelChoice[] => run.steps.map(({ choice }) => choice);

export function toGameRoundRequest(
  { level, areAllRulesOn }: Pick<GameRound, 'level' | 'areAllRulesOn'>,
  steps: number = getStepLimit(level),
): ModelCheckRequest {
  return {
    start: { kind: 'rule', rule: level.rule, keepsRuleEnabled: areAllRulesOn },
    question: level.query,
    bounds: { ...level.bounds, steps },
  };
}

export function createGame(storage: DeviceStorage, startWorker: () => WorkerLike) {
  const useGame = create<GameState>()(() => ({ levels: [], round: null, search: null, scores: {}, problem: '' }));
  const { getState, setState } = useGame;
  const client = createModelCheckerClient(startWorker);
  let runningSearch: RunningModelCheck | null = null;
  const fail = ({ message }: Error) => setState({ problem: message });

  function replaceSearch(query: ModelCheckRequest | null): void {
    runningSearch?.release();
    setState({ search: null });
    runningSearch = query && startModelCheck(startWorker, query, (search) => setState({ search }));
  }

  async function playChoices(
    roundSetup: Omit<GameRound, keyof GamePosition>,
    choices: readonly ModelChoice[],
  ): Promise<void> {
    const round = {
      ...roundSetup,
      ...(await client.request({ type: 'getGamePosition', ...toGameRoundRequest(roundSetup), priorSteps: choices })),
    };
    if (!round.areAllRulesOn) replaceSearch(null);
    setState({ round, problem: '' });
    if (round.violatesProperty) saveScore(round);
  }
  async function startRound(level: GameLevel, areAllRulesOn = false): Promise<void> {
    await playChoices({ level, areAllRulesOn, hintsUsed: 0 }, []);
    if (areAllRulesOn) replaceSearch(toGameRoundRequest({ level, areAllRulesOn }));
  }

  /** Rereads storage, because another tab may have solved other levels. */
  const loadScores = (): GameState['scores'] => ({ ...getState().scores, ...storage.load(STORAGE_KEY, readScores) });
  function saveScore({ level, run, hintsUsed }: GameRound): void {
    const scores = loadScores();
    const [bestScore, steps] = [scores[level.rule], run.steps.length];
    const isImprovement =
      !bestScore || hintsUsed < bestScore.hints || (hintsUsed === bestScore.hints && steps < bestScore.steps);
    if (!isImprovement) return;
    setState({ scores: { ...scores, [level.rule]: { steps, hints: hintsUsed } } });
    storage.save(STORAGE_KEY, getState().scores);
  }

  async function enter(): Promise<void> {
    const [levels, scores] = [await client.request({ type: 'getGameLevels' }), loadScores()];
    setState({ levels, scores, problem: '' });
    const { round } = getState();
    if (round === null) await startRound(levels.find(({ rule }) => scores[rule] === undefined) ?? levels[0]!);
    else if (round.areAllRulesOn) replaceSearch(toGameRoundRequest(round));
  }

  return {
    useGame,
    /** Resumes the current round, or starts the first unsolved level. */
    enter: (): Promise<void> => enter().catch(fail),
    startLevel: (level: GameLevel, areAllRulesOn?: boolean): Promise<void> =>
      startRound(level, areAllRulesOn).catch(fail),
    async takeStep(choice: ModelChoice): Promise<void> {
      const { round } = getState();
      if (round && !round.violatesProperty && getStepsLeft(round) > 0)
        await playChoices(round, [...choicesOf(round), choice]).catch(fail);
    },
    async undo(): Promise<void> {
      const { round } = getState();
      if (round) await playChoices(round, choicesOf(round).slice(0, -1)).catch(fail);
    },
    requestHint(): void {
      const { round, search } = getState();
      if (round === null || search !== null) return;
      setState({ round: { ...round, hintsUsed: round.hintsUsed + 1 } });
      replaceSearch({ ...toGameRoundRequest(round, getStepsLeft(round)), priorSteps: choicesOf(round) });
    },
    leave(): void {
      replaceSearch(null);
      client.close();
    },
  };
}

function readScores(value: unknown): GameState['scores'] | null {
  if (typeof value !== 'object' || value === null) return null;
  const isScore = (score: Partial<GameScore> | null) =>
    Number.isInteger(score?.steps) && Number.isInteger(score?.hints);
  return Object.values(value).every(isScore) ? (value as GameState['scores']) : null;
}
