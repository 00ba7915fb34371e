/** @module-tag slow */
import { act, fireEvent, screen } from '@testing-library/react';
import { describe, expect, test } from 'vitest';
import { LESSON_PLANS, LESSONS } from '#content/lessons/index.ts';
import { CONTENT_REVISION } from '#content/lessons/released-steps.ts';
import { coreCourseOf } from '#content/lessons/sequences.ts';
import { writeAssignmentLink } from '#formats/assignment/links.ts';
import { rememberAssignment } from '#ui/components/page-parts/page/open-assignment.ts';
import { press } from '#ui/testing/input.ts';
import { button, headline, queryButton, slideBar, slideText } from '#ui/testing/playground.ts';
import { advanceTime, type AppOptions, renderApp, user, waitUntil } from '#ui/testing/render-app.tsx';

const QUESTION = '#lesson/an-ordered-log/two-writes';
const ANSWER_HEADLINE = 'The leader’s log decides the order';
const TASK = '#lesson/an-ordered-log/apply-everywhere';

const heading = () => screen.getByRole('heading', { level: 1 });
const picture = () => document.querySelector('[data-step-picture]')!;
const waitForButton = (name: string | RegExp) => waitUntil(() => expect(queryButton(name)).toBeVisible());

async function open(link: string, options?: AppOptions): Promise<void> {
  await renderApp(link, options);
  await waitUntil(() => expect(document.querySelector('[data-viewer] [aria-busy=false]')).not.toBeNull());
  await advanceTime(100);
}

describe('Replay', () => {
  async function expectReplay(): Promise<void> {
    const [text, still] = [slideText().textContent, picture().textContent];
    await user.click(button('Replay'));
    await advanceTime(100);
    await user.click(button('Pause'));
    await advanceTime(100);
    const frame = picture().innerHTML;
    await advanceTime(1500);
    expect(picture().innerHTML).toBe(frame);
    expect(slideText().textContent).toBe(text);
    await user.click(button('Play'));
    expect(button('Pause')).toHaveFocus();
    await waitForButton('Replay');
    await waitUntil(() => expect(picture().textContent).toBe(still));
    expect(slideText().textContent).toBe(text);
  }

  test.each([
    ['a step to read', '#lesson/back-with-term-17/first-try'],
    ['a comparison', '#lesson/back-with-term-17/summary'],
    ['a story’s slide', '#figure-8?slide=2'],
  ])('plays %s again, and can be paused', async (_, link) => {
    await open(link);
    await expectReplay();
  });

  test('is unavailable on a step to which nothing led', async () => {
    await open('#lesson/an-ordered-log/logs');
    expect(button('Replay')).toHaveAttribute('aria-disabled', 'true');
  });

  test('stops before an open question’s answer and keeps the choice, and later plays the answer', async () => {
    await open(QUESTION);
    await press('b');
    await expectReplay();
    expect(headline()).not.toBe(ANSWER_HEADLINE);
    const { useStore } = await import('#ui/store/index.ts');
    expect(useStore.getState().lesson!.position.phase).toBe('asking');
    await user.click(button('Submit'));
    await waitUntil(() => expect(headline()).toBe(ANSWER_HEADLINE));
    await waitUntil(() => expect(slideText()).toHaveTextContent('Events since you submitted'));
    await expectReplay();
  });
});

test('a solved task doesn’t repeat its instruction', async () => {
  await open('#lesson/one-leader-per-term/followers', { reducedMotion: true });
  expect(slideText()).toHaveTextContent('Make S2 the leader.');
  await user.click(button('More actions'));
  await waitUntil(() => expect(screen.getByRole('menuitem', { name: 'Show me' })).toBeVisible());
  await user.click(screen.getByRole('menuitem', { name: 'Show me' }));
  await waitUntil(() => expect(headline()).toBe('Goal reached'));
  expect(slideText()).not.toHaveTextContent('Make S2 the leader.');
});

describe('the focus', () => {
  test('leaves Next for the headline of a question, and returns to it after the answer', async () => {
    await open('#lesson/an-ordered-log/logs', { reducedMotion: true });
    await user.click(button('Next'));
    await waitForButton('Submit');
    expect(heading()).toHaveFocus();
    expect(button('Submit')).toHaveAttribute('title', 'Choose an answer first.');
    await user.click(screen.getByRole('radio', { name: /x=2 first/ }));
    await press('Enter');
    await waitUntil(() => expect(headline()).toBe(ANSWER_HEADLINE));
    expect(button('Next')).toHaveFocus();
    expect(fireEvent.keyDown(button('Next'), { key: 'Enter', repeat: true }), 'a held key presses it').toBe(false);
  });

  test('leaves Next for the headline of a task, so that a second Enter doesn’t skip it', async () => {
    await open('#lesson/an-ordered-log/one-order', { reducedMotion: true });
    await user.click(button('Next'));
    await waitForButton('Skip');
    expect(heading()).toHaveFocus();
    await press('Enter');
    expect(button('Skip')).toBeVisible();
  });

  test('leaves Skip for the next level’s headline', async () => {
    await open('#break-it/1');
    await user.click(button('Skip'));
    await waitUntil(() => expect(slideBar()).toHaveTextContent(/^2 of/));
    expect(heading()).toHaveFocus();
  });
});

describe('an embed', () => {
  const titleLink = () => screen.getByRole('link', { name: /Open this slide in Raftarium/ });

  test('of a lesson shows an answer without a choice, and links to the site', async () => {
    await open(`?embed${QUESTION}`, { reducedMotion: true });
    expect(titleLink()).toHaveAttribute('href', `${location.origin}/${QUESTION}`);
    await user.click(button('Show answer'));
    await waitUntil(() => expect(headline()).toBe(ANSWER_HEADLINE));
    expect(slideText()).toHaveTextContent('Correct answer');
    expect(slideText()).not.toHaveTextContent('Your answer');
    await user.click(button('Back'));
    await user.click(button('Next'));
    await waitForButton('Show answer');
    await press('a');
    expect(button('Submit')).not.toHaveAttribute('aria-disabled');
  });

  test.each(['#lesson/back-with-term-17/first-try', '#figure-8'])('of %s stays on its last slide', async (link) => {
    await open(`?embed${link}`, { reducedMotion: true });
    await press('End');
    await waitUntil(() => expect(slideBar()).toHaveTextContent(/^(\d+) of \1/));
    await waitUntil(() => expect(button('Next')).toHaveAttribute('aria-disabled', 'true'));
    const last = headline();
    await press('ArrowRight', 'Enter');
    expect(headline()).toBe(last);
    expect(queryButton('Whole story')).toBeNull();
    expect(titleLink()).toBeVisible();
  });

  test('doesn’t skip a task on End', async () => {
    await open('?embed#lesson/tour/crash');
    await press('End');
    expect(slideBar()).toHaveTextContent(/^1 of 4/);
  });
});

describe('the summary’s Next', () => {
  async function finishLesson(): Promise<void> {
    const { actions, useStore } = await import('#ui/store/index.ts');
    const { lastSlidePosition } = await import('#ui/store/presentation/slide-positions.ts');
    act(() => actions.goToLessonPosition(lastSlidePosition(useStore.getState().lesson!.lesson)));
    await waitForButton(/^(Finish|Skip)$/);
    await user.click(button(/^(Finish|Skip)$/));
    await waitUntil(() => expect(headline()).toBe('Lesson complete'));
  }

  test('leads from the end of the core course to the first lesson that was skipped', async () => {
    const { lessons } = coreCourseOf({ lessons: LESSONS, plans: LESSON_PLANS });
    await open(`#lesson/${lessons.at(-1)!.id}`, { reducedMotion: true });
    await finishLesson();
    expect(heading()).toHaveFocus();
    await user.click(button(`Next: ${lessons[0]!.title}`));
    await waitUntil(() => expect(document.body).toHaveTextContent(`Core course, lesson 1 of ${lessons.length}`));
  });

  test('follows an assignment, and hands it in after its last lesson', async () => {
    const ids = ['an-ordered-log/two-writes', 'counting-leader/next-write'];
    const items = ids.map((id) => ({ id, kind: 'question' as const }));
    const link = await writeAssignmentLink({
      kind: 'course',
      title: 'Week 1',
      instructions: '',
      revision: CONTENT_REVISION,
      items,
    });
    rememberAssignment(link.replace(/^#?assignment\//, ''));
    await open(TASK, { reducedMotion: true });
    await finishLesson();
    await user.click(button(`Next: ${LESSONS.find(({ id }) => id === 'counting-leader')!.title}`));
    await waitUntil(() => expect(window.location.hash).toContain('counting-leader'));
    await finishLesson();
    await user.click(button(/^Hand in/));
    await waitUntil(() => expect(window.location.hash).toMatch(/^#assignment\//));
  });
});
