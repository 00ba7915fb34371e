/** Lessons and questions: what the page can ask of them, and their syllabus, which comes when it is first asked for. */
import type { LinkedQuestion } from '../../../content/lessons/from-scenario.ts';
import type { LessonAnswer, SyllabusPart, Playlist, Lesson } from '../../../content/lessons/types.ts';
import type { QuizItem } from '../../../content/quiz/types.ts';
import type { Parts } from '../parts.ts';
import { createLessonPlayer, type LessonOpenMode } from './lesson-player.ts';
import { createProgressTracker, formatResultsCsv } from './progress.ts';
import { createQuiz } from './quiz.ts';
import type { Due } from './state.ts';
import { lessonText } from './text.ts';

export interface Syllabus {
  readonly parts: readonly SyllabusPart[];
  /** In teaching order. */
  readonly lessons: readonly Lesson[];
  readonly playlists: readonly Playlist[];
  readonly quiz: readonly QuizItem[];
}

export interface LessonActions {
  fetchSyllabus(): Promise<Syllabus>;
  /**
   * At a step by its id; '' where the reader stopped, or at the start. `plan`: the id of the one that is followed from
   * now on; without it the one that is followed, if the lesson belongs to it.
   */
  openLesson(id: string, step?: string, plan?: string): Promise<void>;
  /** The scenario that is open, as a lesson of its own notes and questions. */
  openScenarioAsLesson(): Promise<void>;
  /** The run stays as it is, and is the reader's. */
  leaveLesson(): void;
  continueLesson(): void;
  /** To the step before. */
  backInLesson(): void;
  goToLessonStep(step: number): void;
  /** Not yet locked in. */
  draftAnswer(answer: LessonAnswer | null): void;
  lockIn(): void;
  observe(option: number): void;
  /** The task is passed over. */
  skipTask(): void;
  /** Selects the event that proves the answer, or disproves the one that was given, and goes there. */
  showProof(which: 'right' | 'wrong'): void;
  /** Of an option of the question, from 0 on. */
  setHands(option: number, count: number): void;
  /** Locks the count in and lets the run go on. */
  reveal(): void;
  /** What is due to be asked, of items already met and, with a part, of that part. */
  fetchDue(): Promise<readonly Due[]>;
  /** Opens “Check yourself” at this question, in the guise of that number from 0 on. */
  openQuestion(item: string, form: number): void;
  /** Keeps an answer to a quiz item. */
  answerQuiz(due: Due, option: number): void;
  /** The run that proves it, at the moment that proves it. */
  openProof(item: string): Promise<void>;
  /** Results as CSV, with a header. */
  fetchResults(): Promise<string>;
  eraseProgress(): void;
}

export interface Lessons extends LessonActions {
  /** `step` '': where the reader stopped. The answer is '' or a sentence that says why not. */
  openAt(id: string, step: string, how: LessonOpenMode): Promise<string>;
  /** A question that somebody has sent; `link`: the address that asks it. Answers as `openAt`. */
  openAsked(asked: LinkedQuestion, link: string, how: LessonOpenMode): Promise<string>;
}

export function createLessons(parts: Parts): Lessons {
  const { store } = parts;
  const progress = createProgressTracker(parts);
  return {
    ...createLessonPlayer(parts, progress),
    ...createQuiz(parts, progress),
    async fetchSyllabus() {
      const { SYLLABUS_PARTS: PARTS, LESSONS, PLAYLISTS, QUIZ } = await import('../../../content/index.ts');
      return { parts: PARTS, lessons: LESSONS, playlists: PLAYLISTS, quiz: QUIZ };
    },
    fetchResults: () => Promise.resolve(formatResultsCsv(store.getState().progress.answers)),
    eraseProgress() {
      progress.erase();
      parts.notices.say('info', lessonText.erased);
    },
  };
}
