/**
 * Grades submissions against the instructor's copy of an assignment: a quiz, a log puzzle, or a simulator run that
 * must reach some goals.
 */
import type { Assignment, PuzzleAnswers, RunAssignment, Submission } from '#formats/assignment/types.ts';
import { maxExplanationPoints } from '#formats/assignment/limits.ts';
import { type AnsweredQuestion, listAnsweredQuestions } from '#formats/assignment/versions.ts';
import { formatList, plural, pluralize, serverNames } from '#sim/util/english.ts';
import { inputAtMoment, type InputProblems, type ReplayInput } from './replay/input.ts';
import { type GradedRun, gradeRun, type GradingOptions, maxRunScore } from './run-assignment/grade.ts';
import { type PreparedRunAssignment, prepareRunAssignment } from './run-assignment/prepared.ts';
import type { BoardGrade, Grade } from './types.ts';

/**
 * A puzzle shows the servers' logs and asks two questions: which servers can win an election, and up to which index no
 * future leader can overwrite the entries (0 for none).
 */
const PUZZLE_POINTS = 2;

export type PreparedAssignment = PreparedRunAssignment | Exclude<Assignment, RunAssignment>;

export const prepareAssignment = (assignment: Assignment): PreparedAssignment =>
  assignment.kind === 'run' ? prepareRunAssignment(assignment) : assignment;

/** A scored run, scored answers, or the reasons why there is no score. */
export type Outcome = GradedRun | Grade | BoardGrade | InputProblems;

export const describeCrash = (error: unknown): InputProblems => ({
  problems: [`The submission could not be graded. ${String(error)}`],
});

const ASKED_FOR: Readonly<Record<Assignment['kind'], string>> = {
  run: 'a run',
  quiz: 'answers',
  puzzle: 'answers',
  task: 'the link from “Hand in”',
  course: 'the link from “Hand in”',
};

function maxScoreOf(assignment: PreparedAssignment): number {
  switch (assignment.kind) {
    case 'run':
      return maxRunScore(assignment);
    case 'task':
      return 1 + maxExplanationPoints(assignment);
    case 'course':
      return assignment.items.length;
    case 'quiz':
      return assignment.questions.length;
    case 'puzzle':
      return PUZZLE_POINTS;
  }
}

/** `submission-grader.ts` grades the work on boards. */
export function evaluate(
  assignment: PreparedAssignment,
  submitted: Submission | ReplayInput,
  options: GradingOptions = {},
): Outcome {
  const work = 'work' in submitted ? submitted.work : submitted;
  if (assignment.kind === 'quiz' && work.kind === 'quiz' && 'work' in submitted)
    return gradeQuiz(listAnsweredQuestions(assignment, submitted.assignmentId, work.choices));
  if (assignment.kind === 'puzzle' && work.kind === 'puzzle')
    return gradePuzzle(/* answerKey */ assignment.key, work.answers);
  if (assignment.kind !== 'run' || (work.kind !== 'run' && work.kind !== 'scenario'))
    return { problems: [`This submission is not for this assignment, which asks for ${ASKED_FOR[assignment.kind]}.`] };
  try {
    if (!('sharedRun' in work)) return gradeRun(assignment, work, options);
    // A run that was submitted as a link is graded only up to the point that the link stands for.
    const moment = ('end' in work && work.end) || work.sharedRun.moment;
    return gradeRun(assignment, inputAtMoment({ run: work.sharedRun.run, moment }), options);
  } catch (error) {
    return describeCrash(error);
  }
}

export function toGrade(assignment: PreparedAssignment, outcome: Outcome): Grade {
  if ('status' in outcome) return outcome;
  const maxScore = maxScoreOf(assignment);
  if ('problems' in outcome) {
    const reason = [outcome.summary, summarize(outcome.problems)].filter(Boolean).join(' ');
    return { status: 'unreadable', score: 0, maxScore, reason };
  }
  const problems = outcome.reasons;
  const status = problems.length === 0 ? 'passed' : 'failed';
  return { status, score: outcome.score, maxScore, reason: summarize(problems) || 'All goals are met.' };
}

const MAX_LISTED_PROBLEMS = 3;

function summarize(problems: readonly string[]): string {
  const omittedCount = problems.length - MAX_LISTED_PROBLEMS;
  const omittedNote = omittedCount > 0 ? [`(${pluralize(omittedCount, 'more problem', 'more problems')}.)`] : [];
  return [...problems.slice(0, MAX_LISTED_PROBLEMS), ...omittedNote].join(' ');
}

function gradeOf(score: number, maxScore: number, mistakes: readonly string[]): Grade {
  const status = score === maxScore ? 'passed' : 'failed';
  return { status, score, maxScore, reason: mistakes.join(' ') || 'All answers are correct.' };
}

/** As in a quiz, each question is worth one point. */
function gradePuzzle(answerKey: PuzzleAnswers, answers: PuzzleAnswers): Grade {
  const describeMistake = (label: string, textOf: (answers: PuzzleAnswers) => string): string[] =>
    textOf(answerKey) === textOf(answers)
      ? []
      : [`Wrong answer about ${label}: “${textOf(answers)}” instead of “${textOf(answerKey)}”.`];
  const mistakes = [
    ...describeMistake('the servers that can win', ({ winners }) =>
      winners.length === 0 ? 'none' : serverNames(winners),
    ),
    ...describeMistake('the last safe index', ({ lastSafeIndex }) => String(lastSafeIndex || 'none')),
  ];
  return gradeOf(PUZZLE_POINTS - mistakes.length, PUZZLE_POINTS, mistakes);
}

function gradeQuiz(questions: readonly AnsweredQuestion[]): Grade {
  const wrongQuestionNumbers = questions.flatMap(({ option, number }) =>
    option !== undefined && option.right !== true ? `${number}` : [],
  );
  const skippedQuestionNumbers = questions.flatMap(({ option, number }) => (option === undefined ? `${number}` : []));
  const describeMistake = (label: string, numbers: readonly string[]): string[] =>
    numbers.length === 0
      ? []
      : [`${label} ${plural(numbers.length, 'question', 'questions')} ${formatList(numbers, 'and')}.`];
  return gradeOf(questions.length - wrongQuestionNumbers.length - skippedQuestionNumbers.length, questions.length, [
    ...describeMistake('Wrong answer to', wrongQuestionNumbers),
    ...describeMistake('No answer to', skippedQuestionNumbers),
  ]);
}
