/** The instructor's polls, for views. This file is outside `poll`, because the app's store depends on that folder. */
import { appStore } from './instance.ts';
import { pollsOf } from './poll/instructor/polls.ts';

export { askedQuestionOf } from './poll/instructor/asked-question.ts';
export type { PollResults, PollRoom } from './poll/instructor/record.ts';
export { formatPollCsv } from './poll/instructor/results-csv.ts';
export { countRounds, previousAsksAgain, toResults } from './poll/instructor/rounds.ts';
export * from './poll/instructor/state.ts';

export const { store: usePolls, actions: pollActions } = pollsOf(appStore.storage);
