import type { Page, ViewportSize } from 'playwright/test';
import { lessonFromScenario } from '#content/lessons/from-scenario.ts';
import { CORE_COURSE_ID } from '#content/lessons/next-lesson.ts';
import { createLessonPlans } from '#content/lessons/plans.ts';
import { SYLLABUS_TOPICS } from '#content/lessons/topics.ts';
import type { AnswerPrompt, Lesson } from '#content/lessons/types.ts';
import { IS_FULL_RUN } from '#dev/testing/cases.ts';
import { runScenarioWithHistory } from '#formats/scenario/index.ts';
import { parseValidScenario } from '#formats/scenario/testing/scenarios.ts';
import { findMessageMentions, findStateMentions, findUndrawn } from '#ui/components/teaching/slide/testing/mentions.ts';
import { importContent } from '../../support/content.ts';
import { createTestWithSharedPage, expect } from '../../support/test.ts';

const PHONE = { width: 390, height: 664 };
const PHONE_SIZES = [{ width: 390, height: 844 }, PHONE];
/** The smallest frames in docs/hosting.md. */
const EMBED_SIZES = [
  { width: 390, height: 540 },
  { width: 640, height: 400 },
];
/** In an embed, the last options of these may need scrolling. Their pictures have seven servers, or two parts. */
const TOO_LONG_FOR_EMBEDS = [
  'figure-7?slide=1',
  'figure-7?slide=6',
  'figure-7-skipping?slide=1',
  'split-vote?slide=4',
  'three-in-a-row?slide=3',
];

/** These lessons have had a picture or an option out of view. */
const FORMERLY_FAILING_LESSONS = [
  ...['an-ordered-log', 'catching-up', 'figure-7', 'figure-8-rule', 'safety-argument', 'snapshot-meets-log'],
  'what-may-go',
];
/** The questions of these steps have been too long for a phone or an embed. */
const FORMERLY_FAILING_STEPS = [
  ...['ask-a-majority/log', 'ask-a-majority/read-index', 'back-with-term-17/prevote', 'both-must-agree/leader-crashes'],
  ...['bug-of-2015/cure', 'counting-leader/two-leaders', 'deaf-leader/loyal-voters', 'leases/lease'],
  ...['log-repair/what-remains', 'members-in-two-minutes/two-leaders', 'new-leader-waits/rule'],
  ...['normal-election/next-election', 'reading-at-followers/follower', 'reading-at-followers/monotonic'],
  ...['removing-the-leader/too-early', 'replacing-a-server/other-order', 'safety-argument/commit-rule'],
  ...['safety-argument/log-matching', 'safety-argument/voter', 'send-it-again/expired', 'send-it-again/session'],
  ...['stale-read/bars', 'what-may-go/which-entries'],
];
/** So have questions of these stories. */
const FORMERLY_FAILING_STORIES = [
  ...['deaf-leader-loyal-voters', 'figure-7', 'figure-7-skipping', 'figure-8', 'new-leader-reads-early'],
  ...['other-members', 'retry-twice', 'retry-with-session', 'sessions-ignored', 'split-vote', 'three-in-a-row'],
];

const test = createTestWithSharedPage();
test.use({
  viewport: PHONE,
  hasTouch: true,
  contextOptions: { reducedMotion: 'reduce' },
});

for (const { id: topic } of SYLLABUS_TOPICS)
  test(`on a phone, every step in ${topic} has its whole picture in view, with its question and options`, async ({
    page,
  }) => {
    test.slow();
    const { sweptLessonsWithEveryPart } = await importContent();
    const lessonsOfTopic = sweptLessonsWithEveryPart({ offset: 1, formerFailures: FORMERLY_FAILING_LESSONS }).filter(
      (lesson) => lesson.topic === topic,
    );
    if (IS_FULL_RUN) expect(lessonsOfTopic.flatMap(({ steps }) => steps).length).toBeGreaterThan(10);
    test.skip(lessonsOfTopic.length === 0, 'The sample has no lesson on this topic.');
    const problems: string[] = [];
    for (const lesson of lessonsOfTopic) problems.push(...(await sweepLesson(page, lesson)));
    expect(problems).toEqual([]);
  });

test('on a phone, every foreseen mistake of the core course has the first sentence of its correction in view', async ({
  page,
}) => {
  test.slow();
  await page.setViewportSize(PHONE);
  const { LESSONS, sweptLessons } = await importContent();
  const { lessonIds } = createLessonPlans(LESSONS).find(({ id }) => id === CORE_COURSE_ID)!;
  const mistakes = sweptLessons({ offset: 2 })
    .filter(({ id }) => lessonIds.includes(id))
    .flatMap(({ id, steps }) =>
      steps.flatMap(({ id: stepId, question }, i) =>
        (question ? foreseenMistakes(page, question.prompt) : []).map((enter, mistake) => ({
          link: `lesson/${id}/${stepId}`,
          step: i + 1,
          mistake,
          enter,
        })),
      ),
    );
  expect(mistakes.length).toBeGreaterThan(IS_FULL_RUN ? 60 : 0);
  const problems: string[] = [];
  let round = -1;
  for (const { link, step, mistake, enter } of mistakes.toSorted((a, b) => a.mistake - b.mistake)) {
    if (mistake > round) await forgetAnswers(page);
    round = mistake;
    await page.goto(`./#${link}`);
    await page.evaluate(inspectStep, { step, phase: 'asking' });
    await enter();
    await submitAnswer(page);
    const { outOfView } = await page.evaluate(inspectStep, { step, phase: 'explaining' });
    if (!(await page.locator('[data-correction]').evaluate(isFirstSentenceInView))) outOfView.push('the correction');
    problems.push(...outOfView.map((name) => `${link}, mistake ${mistake + 1}: ${name} is not in view`));
  }
  await forgetAnswers(page);
  expect(problems).toEqual([]);
});

test('on a phone, every question of a story is in view with its picture and its options', async ({ page }) => {
  test.slow();
  expect(await sweepQuestions(page, './', await storyQuestions(), [PHONE])).toEqual([]);
});

test('on a phone, the questions that have been too long are in view with their pictures and options', async ({
  page,
}) => {
  test.slow();
  const questions = (await lessonQuestions()).filter(hasFailedBefore);
  expect(questions).toHaveLength(FORMERLY_FAILING_STEPS.length);
  await forgetAnswers(page);
  expect(await sweepQuestions(page, './', questions, [PHONE])).toEqual([]);
});

for (const kind of ['lesson', 'story'])
  test(`in an embed, every question of a ${kind} is in view with its picture and its options`, async ({ page }) => {
    test.slow();
    const questions = await (kind === 'story' ? storyQuestions() : lessonQuestions());
    const tooLong = questions.filter(({ link }) => TOO_LONG_FOR_EMBEDS.includes(link));
    const others = questions.filter((question) => !tooLong.includes(question));
    expect(await sweepQuestions(page, './?embed', others, EMBED_SIZES)).toEqual([]);
    for (const question of tooLong)
      expect(await sweepQuestions(page, './?embed', [question], EMBED_SIZES), question.link).toEqual(
        expect.arrayOf(expect.stringMatching(/: an option, until the user follows the cue, is not in view$/)),
      );
  });

/** A lesson keeps its answers. The app is left first, so that it can't store them again. */
async function forgetAnswers(page: Page): Promise<void> {
  await page.goto('./lessons/index.html');
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
}

interface LinkedQuestion {
  readonly link: string;
  /** The title of its lesson or story. */
  readonly title: string;
  readonly step: number;
}

const questionsOf = ({ title, steps }: Lesson, linkOf: (index: number) => string): readonly LinkedQuestion[] =>
  steps.flatMap(({ question }, i) => (question ? { link: linkOf(i), title, step: i + 1 } : []));

const hasFailedBefore = ({ link }: LinkedQuestion): boolean =>
  FORMERLY_FAILING_STEPS.some((step) => link === `lesson/${step}`);

async function lessonQuestions(): Promise<readonly LinkedQuestion[]> {
  const { LESSONS, sweptLessons } = await importContent();
  const swept = sweptLessons({ offset: 3 });
  return LESSONS.flatMap((lesson) =>
    questionsOf(lesson, (i) => `lesson/${lesson.id}/${lesson.steps[i]!.id}`).filter(
      (question) => swept.includes(lesson) || hasFailedBefore(question),
    ),
  );
}

async function storyQuestions(): Promise<readonly LinkedQuestion[]> {
  const { sweptScenarios } = await importContent();
  const questions = sweptScenarios({ offset: 4, formerFailures: FORMERLY_FAILING_STORIES }).flatMap(
    ({ name, text }) => {
      const scenario = parseValidScenario(text);
      const story = lessonFromScenario(scenario, text, runScenarioWithHistory(scenario).result)!;
      return questionsOf(story, (i) => `${name}?slide=${i + 1}`);
    },
  );
  expect(questions.length).toBeGreaterThan(IS_FULL_RUN ? 50 : 10);
  return questions;
}

async function sweepQuestions(
  page: Page,
  url: string,
  questions: readonly LinkedQuestion[],
  sizes: readonly ViewportSize[],
): Promise<string[]> {
  const problems: string[] = [];
  for (const { link, title, step } of questions) {
    await page.goto(`${url}#${link}`);
    await page.waitForFunction((text) => document.title.startsWith(text), title);
    for (const problem of await checkSizes(page, sizes, { step, phase: 'asking' }))
      problems.push(`${link}, ${problem}`);
  }
  return problems;
}

/** Goes backward, because going forward plays an animation before each step. */
async function sweepLesson(page: Page, { id, title, steps }: Lesson): Promise<string[]> {
  const problems: string[] = [];
  await page.goto(`./#lesson/${id}/${steps.at(-1)!.id}`);
  await page.waitForFunction((text) => document.title.startsWith(text), title);
  for (const [i, { id: stepId, question, task }] of [...steps.entries()].toReversed()) {
    const check = async (phase: string, questionText = '') => {
      for (const problem of await checkSizes(page, PHONE_SIZES, { step: i + 1, phase }, questionText))
        problems.push(`${id}/${stepId}, ${phase}, ${problem}`);
    };
    await check(question ? 'asking' : task ? 'board' : 'reading', question?.text);
    if (question) {
      await submitWrongAnswer(page, question.prompt);
      await check('explaining');
    }
    if (i > 0) await page.keyboard.press('Backspace');
  }
  return problems;
}

interface Position {
  /** Counted from 1. */
  readonly step: number;
  readonly phase: string;
}

/** Starts at the size that the previous check ended with, which saves half of the resizing. */
async function checkSizes(
  page: Page,
  sizes: readonly ViewportSize[],
  position: Position,
  questionText = '',
): Promise<string[]> {
  // A prediction may be about a message that has not been sent yet.
  const mentions = [
    ...findStateMentions(questionText),
    ...(position.phase === 'asking' ? [] : findMessageMentions(questionText)),
  ];
  const problems: string[] = [];
  const isCurrent = ({ height }: ViewportSize) => page.viewportSize()!.height === height;
  for (const size of isCurrent(sizes[0]!) ? sizes : sizes.toReversed()) {
    if (!isCurrent(size)) await page.setViewportSize(size);
    const { outOfView, drawn } = await page.evaluate(inspectStep, position);
    for (const name of [...outOfView, ...findUndrawn(mentions, drawn)])
      problems.push(`${size.width} × ${size.height}: ${name} is not in view`);
  }
  return problems;
}

const ANSWER_CONTROLS = '[data-prompt] :is(button, input)';

/** A wrong answer gets the longest feedback. */
async function submitWrongAnswer(page: Page, prompt: AnswerPrompt): Promise<void> {
  const controls = page.locator(ANSWER_CONTROLS);
  if (prompt.kind === 'log' || prompt.kind === 'number') await page.locator('[data-typed-answer]').fill('987');
  else await controls.nth(await controls.evaluateAll(findWrongOption, prompt)).dispatchEvent('click');
  await submitAnswer(page);
}

async function submitAnswer(page: Page): Promise<void> {
  await page.keyboard.press('Enter');
  await page.waitForFunction(skipToExplanation);
}

/** Returns a function that enters the answer, for each wrong answer that has its own correction. */
function foreseenMistakes(page: Page, prompt: AnswerPrompt): readonly (() => Promise<void>)[] {
  const controls = page.locator(ANSWER_CONTROLS);
  switch (prompt.kind) {
    case 'choice':
      return prompt.answers.flatMap(({ right }, i) => (right ? [] : () => controls.nth(i).dispatchEvent('click')));
    case 'server':
      return (prompt.wrongAnswerFeedback ?? []).map(({ answer }) => async () => {
        for (const id of [answer].flat()) await controls.filter({ hasText: `S${id}` }).dispatchEvent('click');
      });
    case 'log':
    case 'number':
      return (prompt.wrongAnswerFeedback ?? []).map(
        ({ answer }) =>
          () =>
            page.locator('[data-typed-answer]').fill(String(answer)),
      );
    default:
      return [];
  }
}

/** Runs in the page. */
function isFirstSentenceInView(paragraph: Element): boolean {
  const sentence = new Range();
  sentence.selectNodeContents(paragraph);
  const texts = document.createTreeWalker(paragraph, NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode());) {
    const period = text.textContent!.search(/\.(\s|$)/);
    if (period < 0) continue;
    sentence.setEnd(text, period + 1);
    break;
  }
  const { top, bottom } = sentence.getBoundingClientRect();
  const limit = paragraph.closest('#viewer-text')!.getBoundingClientRect();
  return top >= limit.top && bottom <= limit.bottom + 1;
}

/** Runs in the page, in every frame. Watching the outcome would take most of the sweep's time. */
function skipToExplanation(): boolean {
  const nextButton = document.querySelector<HTMLElement>('[data-lesson=playingOutcome] #play');
  nextButton?.click();
  return nextButton !== null || document.querySelector('[data-lesson=explaining]') !== null;
}

/** Runs in the page. */
function findWrongOption(options: Element[], prompt: AnswerPrompt): number {
  return options.findIndex((option, i) => {
    const name = option.ariaLabel ?? option.textContent;
    if (prompt.kind === 'choice') return !prompt.answers[i]!.right;
    if (prompt.kind === 'server') return `S${prompt.correctAnswer.join()}` !== name;
    if (prompt.kind === 'entry')
      return !prompt.correctAnswer.some(({ server, index }) => name.startsWith(`Entry ${index} on S${server}`));
    return prompt.kind === 'message' && !prompt.correctAnswer.some(({ from }) => name.includes(`S${from} to`));
  });
}

/**
 * Runs in the page. Waits for the position, and lists what is clipped or covered, and the `data-draws` tokens that are
 * in view.
 */
async function inspectStep({ step, phase }: Position): Promise<{ outOfView: string[]; drawn: string[] }> {
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const pictureSelector = '[aria-busy=false] svg[data-picture]';
  // A story has no phases.
  const hasArrived = () =>
    all(`:is([data-lesson=${phase}], body:not(:has([data-lesson])):has([data-prompt])) ${pictureSelector}`).length >
      0 && all('[aria-label=Slides] span').some(({ textContent }) => textContent.startsWith(`${step} of `));
  // After a resize, a view is measured in one frame and laid out in the next, which may request another scene.
  const deadline = Date.now() + 15_000;
  for (let settledFrames = 0; ; await new Promise(requestAnimationFrame)) {
    settledFrames = hasArrived() && document.fonts.status === 'loaded' ? settledFrames + 1 : 0;
    if (settledFrames > (phase === 'asking' ? 4 : 2)) break;
    if (Date.now() > deadline) throw new Error(`${location.hash} did not reach the phase ${phase} of step ${step}`);
  }

  // The check at the other size may have scrolled the text.
  all('#viewer-text')[0]!.scrollTo(0, 0);
  for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
  function isInView(element: Element): boolean {
    const box = element.getBoundingClientRect();
    const limits = [new DOMRect(0, 0, innerWidth, innerHeight)];
    for (let parent = element.parentElement; parent; parent = parent.parentElement)
      if (parent instanceof HTMLElement && getComputedStyle(parent).overflow !== 'visible')
        limits.push(parent.getBoundingClientRect());
    return limits.every(
      ({ left, right, top, bottom }) =>
        box.left >= left - 1 && box.right <= right + 1 && box.top >= top - 1 && box.bottom <= bottom + 1,
    );
  }
  const isShown = (element: Element) => element.checkVisibility() && isInView(element);
  /** The points are inside a rounded corner. */
  function isUncovered(element: Element): boolean {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    return [left + 5, (left + right) / 2, right - 5].every((x) =>
      [top + 5, bottom - 5].every((y) =>
        (element.closest('label') ?? element).contains(document.elementFromPoint(x, y)),
      ),
    );
  }
  const options = all('[data-prompt] :is(button, input):not(h2 *)');
  const cue = all('[data-viewer] :is(b, button)').find((each) => each.textContent === 'Scroll down' && isShown(each));
  const textBottom = all('#viewer-text')[0]!.getBoundingClientRect().bottom;
  const hasCueBelowText = cue !== undefined && cue.getBoundingClientRect().top >= textBottom - 1;
  const hiddenOptions = options.filter((option) => !isShown(option) || !isUncovered(option));

  function hasBrokenWord(option: Element): boolean {
    const texts = document.createTreeWalker(option, NodeFilter.SHOW_TEXT);
    const range = new Range();
    for (let text; (text = texts.nextNode());)
      for (const { index, 0: word } of text.textContent!.matchAll(/\w{2,}/g)) {
        range.setStart(text, index);
        range.setEnd(text, index + word.length);
        if (range.getClientRects().length > 1) return true;
      }
    return false;
  }

  const hasOptions = phase === 'asking';
  const required = [
    { name: 'the picture', elements: all(pictureSelector), minCount: 1 },
    { name: 'the question', elements: hasOptions ? all('#viewer-text :is(h1, h2)') : [], minCount: hasOptions ? 1 : 0 },
    {
      name: 'a board’s goal, text or button',
      elements: all(
        '[data-lesson=board] :is(h1, [aria-label="What happened"] > *, [aria-label=Slides] button:not(li > *))',
      ),
      minCount: phase === 'board' ? 4 : 0,
    },
    {
      name: 'the verdict or a marked answer',
      elements: all('#viewer-text :is(p, li)[data-look]'),
      minCount: phase === 'explaining' ? 3 : 0,
    },
    { name: 'the first option', elements: options.length < 2 ? [] : options.slice(0, 1), minCount: hasOptions ? 1 : 0 },
  ];
  // The rule follows the marked options, so a short screen may need its cue.
  const showsRule = hasCueBelowText || all('[data-explanation]').every(isShown);
  return {
    outOfView: required
      .filter(({ elements, minCount }) => elements.length < minCount || !elements.every(isShown))
      .map(({ name }) => name)
      .concat(showsRule ? [] : 'the rule, or a cue for it,')
      .concat(
        hiddenOptions.length === 0 ? [] : hasCueBelowText ? 'an option, until the user follows the cue,' : 'an option',
      )
      .concat(all('[data-prompt] :is(label, button)').some(hasBrokenWord) ? 'a whole word of an option' : []),
    drawn: all('[data-draws]')
      .filter(isInView)
      .flatMap((element) => element.getAttribute('data-draws')!.split(' ')),
  };
}
