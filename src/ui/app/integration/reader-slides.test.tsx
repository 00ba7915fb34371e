/**
 * What the reader shows on each kind of slide. `reader.test.tsx` has its links, and its place in the app.
 * @module-tag slow
 */
import { readFileSync } from 'node:fs';
import { screen, within } from '@testing-library/react';
import { expect, test, vi } from 'vitest';
import { REAL_BUGS } from '#content/real-bugs/index.ts';
import { findLibraryScenario } from '#content/scenarios/index.ts';
import { parseValidScenario } from '#formats/scenario/testing/scenarios.ts';
import { press } from '#ui/testing/input.ts';
import { button, headline, queryButton, slideText, spokenSlide } from '#ui/testing/playground.ts';
import { renderApp, user, waitUntil } from '#ui/testing/render-app.tsx';
import { textOf } from '#ui/testing/render-view.ts';

const QUESTION = [
  'question: What happens to x=1?',
  '  wrong: It is lost.',
  '  because: A majority has it.',
  '  right: It stays.',
  '  because: The election restriction protects it.',
];

/** The slide's text without its headline. */
const text = (): string =>
  textOf(slideText())
    .replace(textOf(screen.getByRole('heading', { level: 1 })), '')
    .trim();
const expectSpoken = (speech: RegExp) => waitUntil(() => expect(spokenSlide()).toMatch(speech));
const figure = (): HTMLElement => screen.getByRole('group', { name: 'Figure' });
const expectFigure = (name: RegExp) =>
  waitUntil(() => expect(within(figure()).getByRole('img')).toHaveAccessibleName(name));

/** By default, Next goes straight to the still. `film.test.tsx` plays the clips. */
async function openStory(link: string, reducedMotion = true): Promise<void> {
  await renderApp(link, { reducedMotion });
  await waitUntil(() => expect(slideText()).toBeInTheDocument());
}
const openText = (...lines: readonly string[]) => openStory(`#steps/${lines.map(encodeURIComponent).join('/')}`);

test('a question is a slide before its answer, forward and backward', async () => {
  await openText(
    'elect S1: S1 leads. It has every vote.',
    'write',
    'replicate: All have x=1. S1 is about to crash.',
    ...QUESTION,
    'crash S1: S1 is down.',
  );
  expect(headline()).toMatch(/S1 leads$/);
  await expectSpoken(/^Slide 1 of \d\. S1 leads\. It has every vote\.$/);
  expect(button('Back')).toHaveAttribute('aria-disabled', 'true');
  expect(text()).not.toContain('model');

  await user.click(button('Next'));
  expect(text()).toMatch(/^S1 is about to crash\. What happens to x=1\? .*It is lost\..*It stays\./);
  await expectSpoken(
    /^Slide 2 of \d\. S1 is about to crash\. What happens to x=1\? A: It is lost\. B: It stays\. Choose/,
  );
  expect(screen.getByRole('heading', { name: /All have x=1$/ })).toHaveFocus();
  expect(button('Back')).not.toHaveAttribute('aria-disabled', 'true');

  await user.click(button('Show answer'));
  expect(headline()).toMatch(/Answer: It stays$/);
  expect(text()).toMatch(
    /^What happens to x=1\? .*It is lost\. Correct answer: It stays\. The election restriction protects it\.$/,
  );
  await expectSpoken(/^Answer: It stays\. The election restriction protects it\.$/);

  await user.click(button('Back'));
  await user.click(button(/It is lost/));
  expect(text()).toMatch(
    /^Not quite\.\s+What happens to x=1\? Your answer: It is lost\. Correct answer: It stays\..*A majority has it\./,
  );
  await expectSpoken(/^Not quite\..* wrong: A majority has it\. The election restriction protects it\.$/);
  await user.click(button('Back'));
  await user.click(button(/It stays/));
  expect(text()).toMatch(/^Correct\..*Your answer: It stays\. The election restriction protects it\./);

  await user.click(button('Next'));
  expect(headline()).toMatch(/S1 is down$/);
  expect(button('Finish')).toBeInTheDocument();
  await press('ArrowLeft');
  expect(headline()).toMatch(/Answer: It stays$/);
});

test('a story that ends with a question is finished only after its answer', async () => {
  await openText('elect S1', 'write', 'replicate', ...QUESTION);
  expect(headline()).toMatch(/What happens to x=1\?$/);
  expect(within(slideText()).queryByRole('heading', { level: 2 })).toBeNull();
  await user.click(button('Show answer'));
  await user.click(button('Finish'));
  await waitUntil(() => expect(headline()).toBe('Whole story'));
  expect(text()).toBe('');
  expect(screen.queryByRole('radio')).toBeNull();
  await press('Escape');
  expect(headline()).toMatch(/Answer: It stays$/);
});

test('a story about timing plays to a question, and to an answer that names the correct option', async () => {
  await openStory('#three-servers', false);
  await user.click(button('Next'));
  await user.click(button('Next'));
  while (queryButton('Show answer') === null) await press('ArrowRight');
  await user.click(button('Show answer'));
  expect(button('Pause')).toBeInTheDocument();
  await user.click(button('Next'));
  await waitUntil(() => expect(headline()).toMatch(/^S2 times out and wins/));
  expect(text()).toMatch(
    /^What can the two remaining servers do\? Correct answer: They can elect a leader and commit new writes\..* Two of the three/,
  );

  await user.click(button('Whole story'));
  await waitUntil(() => expect(text()).toContain(parseValidScenario(findLibraryScenario('three-servers')!.text).goal));
});

test('a story without a rule explains that rule, can compare both runs, and saves either figure', async () => {
  await openText(
    'rule off: votesTwice',
    'servers: 3',
    'time out S1',
    'time out S3',
    'elect S1 with S2: S1 wins.',
    'elect S3 with S2: S3 wins too.',
  );
  expect(text()).toMatch(/^Rule off: one-vote-per-term rule/);
  await user.click(button('Next'));
  await waitUntil(() => expect(text()).toMatch(/Election Safety is violated/));
  await expectSpoken(/ S3 wins too\. S1 and S3 were both elected leader in term 1\. This is the last slide\./);
  expect(text()).toMatch(/^S1 and S3 were both elected leader in term 1\. Election Safety is violated · Rule off/);
  await user.click(button('Whole story'));
  await expectFigure(/S1 wins\..*S3 wins too\./);
  expect(text()).toMatch(/In Raft: .*vote/);
  expect(screen.getByRole('radio', { name: 'The story' })).toBeChecked();
  expect(button('Back to slide 2')).toBeInTheDocument();

  vi.stubGlobal('fetch', (fontUrl: string) => new Response(readFileSync(`.${fontUrl}`)));
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  await user.click(button('Save figure'));
  await waitUntil(() =>
    expect(click.mock.contexts).toMatchObject([{ download: expect.stringMatching(/figure\.svg$/) }]),
  );
  await user.click(screen.getByRole('radio', { name: 'Without and with the rule' }));
  await expectFigure(/with the rule/i);
  await user.click(button('Save figure'));
  await waitUntil(() =>
    expect(click.mock.contexts[1]).toHaveProperty('download', expect.stringMatching(/rule-pair\.svg$/)),
  );
});

test('a real bug says that it is a model, and ends with its sources and the comparison', async () => {
  const bug = REAL_BUGS.find(({ name }) => name === 'ccf-forgotten-vote')!;
  await openStory(`#${bug.name}`);
  await waitUntil(() => expect(text()).toMatch(/This story models a bug in .* See why .*how our model differs/));
  await user.click(button('Next'));
  expect(text()).not.toContain('model');

  await user.click(button('Whole story'));
  await expectFigure(/with the rule/i);
  expect(screen.getByRole('radio', { name: 'Without and with the rule' })).toBeChecked();
  expect(text()).toContain(
    `What went wrong in ${bug.implementation} ${bug.whatWentWrong} The report on GitHub The fix on GitHub How our model differs ${bug.modelDifferences}`,
  );
  expect(text()).not.toContain('In Raft:');
  expect(screen.getByRole('link', { name: 'The report on GitHub' })).toHaveAttribute('href', bug.reportUrl);
  expect(screen.getByRole('link', { name: 'The fix on GitHub' })).toHaveAttribute('href', bug.fixUrl);
});
