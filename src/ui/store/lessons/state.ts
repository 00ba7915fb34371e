/** Lessons and questions: which is open, where the reader stands, and what is stored of it on this device. */
import type { LessonPosition } from '../../../content/lessons/player.ts';
import type { LessonAnswer, Lesson } from '../../../content/lessons/types.ts';
import type { AnswerGrade } from '../../../formats/multiple-choice.ts';
import type { Micros } from '../../../sim/state/types.ts';
import type { OpenScenario } from '../run/state.ts';

export interface LessonState {
  readonly lesson: OpenLesson | null;
  readonly progress: LessonProgress;
}

export const initialLessonState: LessonState = {
  lesson: null,
  progress: { lessons: {}, answers: [] },
};

export interface OpenLesson {
  readonly lesson: Lesson;
  /** Made of a scenario's own notes and questions, for a class: nothing of it is kept. */
  readonly fromScenario: boolean;
  /** The scenario that it is made of, which tells its notes again once the lesson is left; absent elsewhere. */
  readonly sourceScenario?: OpenScenario;
  /** What the address says while a question is open that came by it; absent elsewhere. */
  readonly link?: string;
  /** When the step before this one was told, in a scenario; absent elsewhere. */
  readonly previousStepTime?: Micros;
  readonly position: LessonPosition;
  /** What is being answered on the picture or by a field, before it is locked in. */
  readonly draft: LessonAnswer | null;
  /** Of what was locked in; null while asking, and for a class. */
  readonly grade: AnswerGrade | null;
  /** Hands for each option of the question, typed or tapped; all 0 before. */
  readonly handCounts: readonly number[];
}

/** What is known of the reader, on this device alone. */
export interface LessonProgress {
  /** By lesson: the step to go on from, and whether its end was reached. */
  readonly lessons: Readonly<Record<string, { readonly step: string; readonly done: boolean }>>;
  /** In the order in which they were given. */
  readonly answers: readonly GivenAnswer[];
  /** The id of the plan that is followed, until it ends or a lesson is opened that is not in it. */
  readonly plan?: string;
}

export interface GivenAnswer {
  /** "lesson/step", or the id of a quiz item and its form: "q07/2". */
  readonly question: string;
  readonly right: boolean;
  /** As words: "S3", "1 1 4", the option's text. */
  readonly given: string;
  readonly misconception: string;
  /** Day and time, ISO 8601, of this device. */
  readonly when: string;
}
