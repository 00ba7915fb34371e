/** The answers to a log puzzle, and the feedback on a student's attempt. */
import type { Index, ServerId } from '../../../raft/core/types.ts';
import type { DraftAnalysis } from './draft.ts';
import { logEditorText } from './text.ts';

export interface PuzzleAnswers {
  /** The servers that can win an election, in ascending order. */
  readonly winners: readonly ServerId[];
  /** The highest index with a safe entry, or 0 if none of the entries on the page is safe. */
  readonly lastSafeIndex: Index;
}

export interface AnswerFeedback {
  readonly isCorrect: boolean;
  readonly text: string;
}

/** Returns the feedback on the winners and on the last safe index. Entries before `firstIndex` are not on the page. */
export function gradeAttempt(
  attempt: PuzzleAnswers,
  { electability: { winners }, safetyRanges }: NonNullable<DraftAnalysis['result']>,
  firstIndex: Index,
): readonly AnswerFeedback[] {
  const missedWinners = winners.filter((id) => !attempt.winners.includes(id));
  const falseWinners = attempt.winners.filter((id) => !winners.includes(id));
  const lastSafeIndex =
    safetyRanges.findLast(({ status, lastIndex }) => status === 'safe' && lastIndex >= firstIndex)?.lastIndex ?? 0;
  return [
    {
      isCorrect: missedWinners.length + falseWinners.length === 0,
      text: logEditorText.puzzle.winnersFeedback(missedWinners, falseWinners),
    },
    {
      isCorrect: attempt.lastSafeIndex === lastSafeIndex,
      text: logEditorText.puzzle.safetyFeedback(attempt.lastSafeIndex, lastSafeIndex, firstIndex),
    },
  ];
}
