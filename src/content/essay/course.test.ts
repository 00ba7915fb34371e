import { expect, test } from 'vitest';
import { LESSONS } from '../lessons/index.ts';
import { findRepeatedSection, RULES_IN_COURSE } from './course.ts';
import { SECTIONS } from './sections.ts';

test('the course knows the right fix of each section, in order', () => {
  const rightFixIds = SECTIONS.map(
    ({ id, fixes }) => `${id}-${'abc'[fixes.findIndex(({ verdict }) => verdict === 'holds')]}`,
  );
  expect(RULES_IN_COURSE.map(({ fixId }) => fixId)).toEqual(rightFixIds);
});

test.each(RULES_IN_COURSE)('the lesson and the boards for $fixId exist', ({ lessonId, tasks }) => {
  const boards = LESSONS.flatMap(({ id, steps }) =>
    steps.flatMap((step) => (step.task?.board ? `${id}/${step.id}` : [])),
  );
  expect(LESSONS.map(({ id }) => id)).toContain(lessonId);
  expect(boards).toEqual(expect.arrayContaining([...tasks]));
});

test('a task is a repeat only after its section’s right fix, and only in its own lesson', () => {
  expect(findRepeatedSection('the-whole-log', 'lose-a-write', ['election-restriction-c'])).toBe(5);
  expect(findRepeatedSection('the-whole-log', 'lose-a-write', ['election-restriction-a', 'votes-a'])).toBeNull();
  expect(findRepeatedSection('losing-a-leader', 'lose-a-write', ['election-restriction-c'])).toBeNull();
});

test('getting two leaders is no repeat of section 2, whose board starts with two', () =>
  expect(findRepeatedSection('losing-a-leader', 'first-timeout', ['terms-c'])).toBeNull());
