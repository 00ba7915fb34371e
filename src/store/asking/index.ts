/** The searches of this page. Only their views import it, so that the first picture has nothing of it. */
import { parts } from '../index.ts';
import { startModelCheckerWorker } from '../workers.ts';
import { createModelCheckResults } from './answers.ts';
import { createQueryForm } from './asking.ts';
import { createModelCheckerClient } from './client.ts';
import { createFoundRuns } from './found.ts';
import { createGame } from './game.ts';

export type * from '../../questions/types.ts';
export type * from '../../questions/worker/protocol.ts';
export { deepEqual } from '../address/same.ts';
export type { ModelCheckEntry } from './answers.ts';
export { type ModelCheckForm, toModelCheckQuery, type ModelCheckOutput } from './asking.ts';
export type { TitledFoundRun } from './found.ts';
export { getStepLimit, toRoundQuery, type GameRound, type GameScore, getStepsLeft } from './game.ts';
export type { ModelCheckState } from './search.ts';

export const modelCheckResults = createModelCheckResults(startModelCheckerWorker);
export const { useAnswers } = modelCheckResults;
export const { useAsking, ...asking } = createQueryForm(
  parts,
  createModelCheckerClient(startModelCheckerWorker),
  modelCheckResults,
);
export const { useGame, ...game } = createGame(parts, startModelCheckerWorker);
export const foundRunActions = createFoundRuns(parts);
