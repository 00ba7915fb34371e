/** Questions apart from lessons: which are due, what was answered, and the run that proves it. */
import { gradeOption, optionText } from '../../../formats/multiple-choice.ts';
import { quizVariantKey, dueQuizItems } from '../../../content/quiz/review-schedule.ts';
import type { Parts } from '../parts.ts';
import type { LessonActions } from './lessons.ts';
import { loadLessonRun } from './lesson-runs.ts';
import type { ProgressTracker } from './progress.ts';
import { lessonText } from './text.ts';

type QuizActions = Pick<LessonActions, 'fetchDue' | 'openQuestion' | 'answerQuiz' | 'openProof'>;

export function createQuiz(parts: Parts, progress: ProgressTracker): QuizActions {
  const { store } = parts;
  return {
    async fetchDue() {
      const { LESSONS, QUIZ } = await import('../../../content/index.ts');
      const { lessons, answers } = store.getState().progress;
      const done = Object.keys(lessons).filter((id) => lessons[id]!.done);
      return dueQuizItems(QUIZ, LESSONS, { done, answers });
    },
    openQuestion(item, form) {
      parts.actions.setPage('quiz');
      store.setState({ asked: { item, form } });
    },
    answerQuiz({ item, form, asked }, option) {
      const chosen = asked.answers[option];
      if (chosen === undefined) return;
      const { right, wrong } = gradeOption(chosen);
      const given = optionText(chosen);
      const misconception = wrong?.misconception ?? '';
      progress.answered({ question: quizVariantKey(item.id, form), right, given, misconception });
    },
    async openProof(id) {
      const { QUIZ } = await import('../../../content/index.ts');
      const item = QUIZ.find((one) => one.id === id);
      if (item === undefined) return parts.notices.say('problem', lessonText.noItem(id));
      const { run, at } = item.proof;
      const line = await loadLessonRun(run, parts);
      const moment = line?.momentOf(at);
      if (line === null || moment === undefined) return parts.notices.say('problem', lessonText.noProof);
      // A scenario of the library is opened as one: its notes tell more.
      const stored = ('scenario' in run ? await parts.scenarios.runOf(run.scenario) : null) ?? line.stored;
      const standing = { ...stored, at: moment.now, events: moment.events };
      const problem = await parts.runs.visit(standing, { playing: false, entry: true });
      if (problem !== '') return parts.notices.say('problem', lessonText.refused(problem));
      const event = moment.events - 1;
      store.setState({ page: 'run', ...(event >= 0 && { selection: { kind: 'event', event } }) });
    },
  };
}
