/** What the hosted build writes into each lesson's file. */
import { findLibraryScenario } from './scenarios/index.ts';
import { type Lesson, LESSONS, tour } from './lessons/index.ts';

export interface LessonDownload {
  readonly lesson: Lesson;
  /** The library's scenarios that the lesson plays, by their names. */
  readonly scenarioTexts: Readonly<Record<string, string>>;
}

export const LESSON_DOWNLOADS: readonly LessonDownload[] = [...LESSONS, tour].map((lesson) => {
  const names = Object.values(lesson.runs).flatMap((run) => ('scenario' in run ? run.scenario : []));
  return { lesson, scenarioTexts: Object.fromEntries(names.map((name) => [name, findLibraryScenario(name)!.text])) };
});
