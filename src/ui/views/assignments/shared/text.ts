import type { PuzzleAnswers, StudentAssignment } from '../../../../formats/assignment/types.ts';
import { pluralize } from '../../../../narration/index.ts';
import { logEditorText, serverNames } from '../../log-editor/text.ts';

export const describeKindOrQuestionCount = (assignment: StudentAssignment): string =>
  assignment.kind === 'quiz'
    ? pluralize(assignment.questions.length, 'question', 'questions')
    : { run: 'Task', puzzle: 'Log puzzle' }[assignment.kind];

/**
 * States who can win an election and which entry is the last safe one. `firstIndex` is the first log index in the
 * puzzle. `safetyFeedback` gets the same index as the given and the correct answer, so it reports no mistake.
 */
export const describePuzzleAnswers = ({ winners, lastSafeIndex }: PuzzleAnswers, firstIndex: number): string =>
  `${serverNames(winners) || 'No server'} can win. ${logEditorText.puzzle.safetyFeedback(lastSafeIndex, lastSafeIndex, firstIndex)}`;
