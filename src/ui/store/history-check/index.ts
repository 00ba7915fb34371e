/** The history file that the page checks. This module is loaded when a file is dropped or opened. */
import { looksLikeHistory } from '../../../formats/history-file/syntax.ts';
import { detectEncoding } from '../../../formats/scenario/file/encoding.ts';
import { actions, useStore } from '../index.ts';
import { startHistoryWorker } from '../workers.ts';
import { createHistoryCheckStore } from './history-check.ts';

export type { HistoryExcerpt, ExcerptOperation, ExcerptQuery } from '../../../formats/history-file/excerpt.ts';
export type { HistoryCheckSummary } from '../../../workers/history-check/protocol.ts';
export type { HistoryProblem } from '../../../formats/history-file/types.ts';

export const { useHistoryCheck, historyActions } = createHistoryCheckStore(startHistoryWorker);

useStore.subscribe(({ dialog }, previousState) => {
  if (previousState.dialog === 'historyFile' && dialog !== 'historyFile') historyActions.close();
});

const HEAD_BYTES = 65_536;

/** Checks the file in the history dialog if it looks like a history. Returns whether it does. */
export async function openIfHistory(file: File): Promise<boolean> {
  const firstBytes = new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer());
  const isHistory = looksLikeHistory(file.name, new TextDecoder(detectEncoding(firstBytes)).decode(firstBytes));
  if (isHistory) {
    void historyActions.check(file);
    actions.openDialog('historyFile');
  } else if (useStore.getState().dialog === 'historyFile') actions.openDialog('none');
  return isHistory;
}
