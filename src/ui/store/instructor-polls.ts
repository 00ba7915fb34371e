/**
 * Gives views the store and actions of the instructor's polls. This file imports the app's store, which imports the
 * `poll` folder, so it stays outside that folder to avoid a cycle.
 */
import { appStore } from './instance.ts';
import { pollsOf } from './poll/instructor/polls.ts';

export { askedQuestionOf } from './poll/instructor/asked-question.ts';
export type { PollResults, PollRoom } from './poll/instructor/record.ts';
export { formatPollCsv } from './poll/instructor/results-csv.ts';
export { countVotesByRound, previousButtonStartsNewRound, toResults } from './poll/instructor/rounds.ts';
export * from './poll/instructor/state.ts';

export const { store: usePolls, actions: pollActions } = pollsOf(appStore.storage);
