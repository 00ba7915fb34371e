import type { PuzzleAnswers, StudentAssignment } from '../../../../formats/assignment/types.ts';
import { pluralize } from '../../../../narration/index.ts';
import { logEditorText, serverNames } from '../../log-editor/text.ts';

export const describeKind = (assignment: StudentAssignment): string =>
  assignment.kind === 'quiz'
    ? pluralize(assignment.questions.length, 'question', 'questions')
    : { run: 'Task', puzzle: 'Log puzzle' }[assignment.kind];

export const describePuzzleAnswers = ({ winners, lastSafeIndex }: PuzzleAnswers, firstIndex: number): string =>
  `${serverNames(winners) || 'No server'} can win. ${logEditorText.puzzle.safetyFeedback(lastSafeIndex, lastSafeIndex, firstIndex)}`;
