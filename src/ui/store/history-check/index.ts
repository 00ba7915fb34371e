/**
 * The store for checking whether a file of client operations (a history) is linearizable. This module is loaded when
 * such a file is dropped or opened.
 */
import { useStore } from '../index.ts';
import { startHistoryCheckWorker } from '../workers.ts';
import { createHistoryCheckStore } from './history-check.ts';

export type { HistoryExcerpt, ExcerptOperation, ExcerptQuery } from '../../../formats/history-file/excerpt.ts';
export type { HistoryCheckSummary } from '../../../workers/history-check/protocol.ts';
export type { HistoryProblem } from '../../../formats/history-file/types.ts';

export const { useHistoryCheck, historyActions } = createHistoryCheckStore(startHistoryCheckWorker);

useStore.subscribe(({ dialog }, previousState) => {
  if (previousState.dialog === 'historyFile' && dialog !== 'historyFile') historyActions.close();
});
