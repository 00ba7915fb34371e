/** Only Vite can import the files of scenarios, so tests get this module from `importContent`. */
export { LESSONS } from '#content/lessons/index.ts';
export { sweptLessons, sweptLessonsWithEveryPart, sweptScenarios } from '#dev/testing/release/swept-content.ts';
