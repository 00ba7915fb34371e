/** Grades submissions against the instructor's copy of an assignment. */
import { assignmentId } from '../formats/assignment/file.ts';
import { readSubmissionLink } from '../formats/assignment/links.ts';
import type { Assignment, PuzzleAssignment, QuizAssignment, Submission } from '../formats/assignment/types.ts';
import { readLink } from '../formats/link/index.ts';
import { pluralize } from '../sim/util/english.ts';
import { gradePuzzle, gradeQuiz, PUZZLE_POINTS } from './answers.ts';
import { inputAtMoment, type InputProblems, parseReplayInput, type ReplayInput } from './replay/input.ts';
import { type GradedRun, gradeRun, maxRunScore } from './run-task/grade.ts';
import { type HomeworkTask, prepareRunTask } from './run-task/task.ts';
import { cleanName } from './submissions/text.ts';
import type { FoundSubmission, Grade, GradeRow } from './types.ts';

export type PreparedTask = HomeworkTask | PuzzleAssignment | QuizAssignment;

export const prepareTask = (assignment: Assignment): PreparedTask =>
  assignment.kind === 'run' ? prepareRunTask(assignment) : assignment;

/** A scored run, scored answers, or the reasons why there is no score. */
export type Outcome = GradedRun | Grade | InputProblems;

/** Never rejects, so that one bad submission doesn't stop the rest. */
export async function gradeSubmission(
  task: PreparedTask,
  found: FoundSubmission,
): Promise<{ readonly row: GradeRow; readonly outcome: Outcome }> {
  const read = await readContent(found).catch(describeCrash);
  const submission = 'work' in read ? read : undefined;
  const isForOtherTask = submission !== undefined && submission.assignmentId !== assignmentId(task);
  const otherTaskText = `This submission is for another assignment, or another version of it: “${cleanName(submission?.title ?? '')}”.`;
  let outcome = 'problems' in read ? read : evaluate(task, read);
  // A run can be replayed against any task, so it still counts after the instructor has corrected the goals.
  const startsLikeTask = 'history' in outcome && !outcome.hasOtherStart;
  if (isForOtherTask && !startsLikeTask) outcome = { problems: [otherTaskText] };
  const row: GradeRow = {
    ...toGrade(task, outcome),
    name: found.name || cleanName(submission?.name ?? '') || found.source,
    source: found.source,
    link: found.content.kind === 'link' && !('problems' in read) ? found.content.link : '',
    notes: ['history' in outcome ? outcome.notice : '', isForOtherTask && startsLikeTask ? otherTaskText : ''].filter(
      Boolean,
    ),
  };
  return { row, outcome };
}

const describeCrash = (error: unknown): InputProblems => ({
  problems: [`The submission could not be graded. ${String(error)}`],
});

async function readContent({ source, content }: FoundSubmission): Promise<Submission | ReplayInput | InputProblems> {
  if (content.kind === 'missing') return { problems: [content.problem] };
  if (content.kind === 'file') return parseReplayInput(source, content.text);
  const [, path, packed = ''] = /^#(assignment|submission)\/(.*)/.exec(content.link) ?? [];
  if (path === 'assignment')
    return {
      problems: ['This is the link to the assignment. The student has to choose “Hand in” and send that link.'],
    };
  if (path === 'submission') {
    const read = await readSubmissionLink(packed);
    return 'problem' in read ? { problems: [read.problem] } : read.submission;
  }
  const parsed = await readLink(content.link);
  if (parsed.kind === 'run') return inputAtMoment(parsed.sharedRun);
  return { problems: [parsed.kind === 'unreadable' ? parsed.problem : 'This link does not contain a submission.'] };
}

export function evaluate(task: PreparedTask, submitted: Submission | ReplayInput): Outcome {
  const work = 'work' in submitted ? submitted.work : submitted;
  if (task.kind === 'quiz' && work.kind === 'quiz') return gradeQuiz(task.questions, work.choices);
  if (task.kind === 'puzzle' && work.kind === 'puzzle') return gradePuzzle(task.key, work.answers);
  if (task.kind !== 'run' || work.kind === 'quiz' || work.kind === 'puzzle')
    return {
      problems: [
        `This submission is not for this assignment, which asks for ${task.kind === 'run' ? 'a run' : 'answers'}.`,
      ],
    };
  try {
    return gradeRun(task, 'sharedRun' in work ? inputAtMoment(work.sharedRun) : work);
  } catch (error) {
    return describeCrash(error);
  }
}

export function toGrade(task: PreparedTask, outcome: Outcome): Grade {
  if ('status' in outcome) return outcome;
  const maxScore =
    task.kind === 'run' ? maxRunScore(task) : task.kind === 'quiz' ? task.questions.length : PUZZLE_POINTS;
  if ('problems' in outcome) return { status: 'unreadable', score: 0, maxScore, reason: summarize(outcome.problems) };
  const problems = [...outcome.failures, ...outcome.taskFailures].map(({ problem }) => problem);
  const status = problems.length === 0 ? 'passed' : 'failed';
  return { status, score: outcome.score, maxScore, reason: summarize(problems) || 'All goals are met.' };
}

const MAX_LISTED_PROBLEMS = 3;

function summarize(problems: readonly string[]): string {
  const omittedCount = problems.length - MAX_LISTED_PROBLEMS;
  const rest = omittedCount > 0 ? [`(${pluralize(omittedCount, 'more problem', 'more problems')}.)`] : [];
  return [...problems.slice(0, MAX_LISTED_PROBLEMS), ...rest].join(' ');
}
