/** The list of lessons, which is loaded on first use, and the user's results in them. */
import type { SyllabusPart, Playlist, Lesson } from '../../../content/lessons/types.ts';
import type { QuizItem } from '../../../content/quiz/types.ts';
import type { Notices } from '../notices/notices.ts';
import type { SliceStore } from '../slice.ts';
import { formatResultsCsv, type ProgressTracker } from './progress.ts';
import type { LessonState } from './state.ts';
import { lessonText } from './text.ts';

export interface Syllabus {
  readonly parts: readonly SyllabusPart[];
  /** In teaching order. */
  readonly lessons: readonly Lesson[];
  readonly playlists: readonly Playlist[];
  readonly quiz: readonly QuizItem[];
}

export interface SyllabusActions {
  fetchSyllabus(): Promise<Syllabus>;
  /** The user's answers as CSV, with a header row. */
  fetchResultsCsv(): Promise<string>;
  eraseProgress(): void;
}

interface Dependencies {
  readonly store: SliceStore<LessonState>;
  readonly notices: Notices;
  readonly progress: Pick<ProgressTracker, 'erase'>;
}

export function createSyllabus({ store, notices, progress }: Dependencies): SyllabusActions {
  return {
    async fetchSyllabus() {
      const { SYLLABUS_PARTS, LESSONS, PLAYLISTS, QUIZ } = await import('../../../content/index.ts');
      return { parts: SYLLABUS_PARTS, lessons: LESSONS, playlists: PLAYLISTS, quiz: QUIZ };
    },
    fetchResultsCsv: () => Promise.resolve(formatResultsCsv(store.getState().progress.answers)),
    eraseProgress() {
      progress.erase();
      notices.show('info', lessonText.erased);
    },
  };
}
