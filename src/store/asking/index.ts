/** The searches of this page. Only their views import it, so that the first picture has nothing of it. */
import { parts } from '../index.ts';
import { startSearches } from '../workers.ts';
import { createAnswers } from './answers.ts';
import { createAsking } from './asking.ts';
import { createClient } from './client.ts';
import { createFound } from './found.ts';
import { createGame } from './game.ts';

export type * from '../../questions/types.ts';
export type * from '../../questions/worker/protocol.ts';
export { isSame } from '../address/same.ts';
export type { Answer } from './answers.ts';
export { type Form, queryOf, type Shown } from './asking.ts';
export type { Found } from './found.ts';
export { allowedIn, queryIn, type Round, type Score, stepsLeft } from './game.ts';
export type { SearchState } from './search.ts';

export const answers = createAnswers(startSearches);
export const { useAnswers } = answers;
export const { useAsking, ...asking } = createAsking(parts, createClient(startSearches), answers);
export const { useGame, ...game } = createGame(parts, startSearches);
export const foundRuns = createFound(parts);
