/**
 * The methods of the grading worker. A task is an instructor's assignment, and a submission is a student's answer to
 * it.
 */
import { readAssignment } from '../../formats/assignment/file.ts';
import { evaluate, type PreparedTask, prepareTask, toGrade } from '../../grading/grader.ts';
import { inputAtMoment } from '../../grading/replay/input.ts';
import { findSubmissions } from '../../grading/submissions/finder.ts';
import { createRpcHandler, RpcError } from '../rpc/server.ts';
import type { RpcCall } from '../rpc/types.ts';
import type { GradingApi, GradingErrorKind } from './protocol.ts';

export function createGradingService(): RpcCall<GradingApi, GradingErrorKind> {
  // Preparing a task plays its opening steps, so the latest one is kept for the next submission.
  let latest: { readonly text: string; readonly task: PreparedTask } | null = null;
  function taskOf(text: string): PreparedTask {
    if (latest?.text === text) return latest.task;
    const read = readAssignment(text);
    if (!read.ok) throw new RpcError<GradingErrorKind>('invalidTask', read.problems[0]!.problem);
    latest = { text, task: prepareTask(read.assignment) };
    return latest.task;
  }

  return createRpcHandler<GradingApi, GradingErrorKind>({
    findSubmissions: ({ files }) => findSubmissions(files),
    async gradeSubmission({ task, submission }) {
      // This module includes the scenario library, which a student who checks a run doesn't need.
      const { gradeSubmission } = await import('../../grading/submission-grader.ts');
      return (await gradeSubmission(taskOf(task), submission)).row;
    },
    gradeRun: ({ task, run, moment }) => toGrade(taskOf(task), evaluate(taskOf(task), inputAtMoment({ run, moment }))),
    startMeetsGoals({ task }) {
      const prepared = taskOf(task);
      return prepared.kind === 'run' && prepared.initiallyUnmetGoals.length === 0;
    },
  });
}
