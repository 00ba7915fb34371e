import { expect, test } from 'vitest';
import { LESSONS } from '../lessons/index.ts';
import { REAL_BUGS } from '../real-bugs/index.ts';
import { withBugTitle } from './bug-title.ts';

test('a bug gets a title slide before its own steps, unless the plan skips all of them', () => {
  const lesson = LESSONS[0]!;
  const bug = REAL_BUGS[0]!;
  const ids = lesson.steps.map(({ id }) => id);
  const [title, ...others] = withBugTitle(lesson, bug, ids.slice(1)).steps;
  expect(title!.slide).toMatchObject({ headline: bug.title, caption: expect.stringContaining(bug.whatWentWrong) });
  expect(others).toEqual(lesson.steps);
  expect(withBugTitle(lesson, bug, ids)).toBe(lesson);
});
