/** The instructor's polls, for views. */
import { appStore } from '../../instance.ts';
import { pollsOf } from './polls.ts';

export { askedQuestionOf } from './asked-question.ts';
export type { PollResults, PollRoom } from './record.ts';
export { formatPollCsv } from './results-csv.ts';
export { countRounds, previousAsksAgain, toResults } from './rounds.ts';
export * from './state.ts';

export const { store: usePolls, actions: pollActions } = pollsOf(appStore.storage);
