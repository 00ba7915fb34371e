/** Questions apart from lessons: which are due, what was answered, and the run that proves it. */
import { gradeOption, optionText } from '../../../formats/multiple-choice.ts';
import { type DueQuizItem, quizVariantKey, dueQuizItems } from '../../../content/quiz/review-schedule.ts';
import type { Runs } from '../lifecycle/runs.ts';
import type { Notices } from '../notices/notices.ts';
import type { PageActions } from '../playback/pages.ts';
import type { Scenarios } from '../scenarios/scenarios.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import { loadLessonRun } from './lesson-runs.ts';
import type { ProgressTracker } from './progress.ts';
import type { LessonState } from './state.ts';
import { lessonText } from './text.ts';

export interface QuizActions {
  /** What is due to be asked, of items already met and, with a part, of that part. */
  fetchDueQuizItems(): Promise<readonly DueQuizItem[]>;
  /** Opens “Check yourself” at this question, in the guise of that number from 0 on. */
  openQuizItem(item: string, form: number): void;
  /** Keeps an answer to a quiz item. */
  answerQuiz(due: DueQuizItem, option: number): void;
  /** The run that proves it, at the moment that proves it. */
  openQuizProof(item: string): Promise<void>;
}

interface Dependencies {
  readonly store: SliceStore<ViewState & LessonState>;
  readonly notices: Notices;
  readonly pages: Pick<PageActions, 'setPage'>;
  readonly runs: Pick<Runs, 'switchTo'>;
  readonly scenarios: Pick<Scenarios, 'load' | 'loadRun'>;
  readonly progress: Pick<ProgressTracker, 'recordAnswer'>;
}

export function createQuiz({ store, notices, pages, runs, scenarios, progress }: Dependencies): QuizActions {
  return {
    async fetchDueQuizItems() {
      const { LESSONS, QUIZ } = await import('../../../content/index.ts');
      const { lessons, answers } = store.getState().progress;
      const done = Object.keys(lessons).filter((id) => lessons[id]!.done);
      return dueQuizItems(QUIZ, LESSONS, { done, answers });
    },
    openQuizItem(item, form) {
      pages.setPage('quiz');
      store.setState({ quizPreset: { item, form } });
    },
    answerQuiz({ item, variantIndex: form, variant: asked }, option) {
      const chosen = asked.answers[option];
      if (chosen === undefined) return;
      const { right, wrong } = gradeOption(chosen);
      const given = optionText(chosen);
      const misconception = wrong?.misconception ?? '';
      progress.recordAnswer({ question: quizVariantKey(item.id, form), right, given, misconception });
    },
    async openQuizProof(id) {
      const { QUIZ } = await import('../../../content/index.ts');
      const item = QUIZ.find((one) => one.id === id);
      if (item === undefined) return notices.show('problem', lessonText.noItem(id));
      const { run, at } = item.proof;
      const line = await loadLessonRun(run, scenarios);
      const moment = line?.momentOf(at);
      if (line === null || moment === undefined) return notices.show('problem', lessonText.noProof);
      // A scenario of the library is opened as one: its notes tell more.
      const stored = ('scenario' in run ? await scenarios.loadRun(run.scenario) : null) ?? line.stored;
      const standing = { ...stored, at: moment.now, events: moment.events };
      const problem = await runs.switchTo(standing, { playing: false, addHistoryEntry: true });
      if (problem !== '') return notices.show('problem', lessonText.refused(problem));
      const event = moment.events - 1;
      store.setState({ page: 'run', ...(event >= 0 && { selection: { kind: 'event', event } }) });
    },
  };
}
