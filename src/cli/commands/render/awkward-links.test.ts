/** @module-tag slow */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sampledCaseCount } from '#dev/testing/cases.ts';
import { readEmbeddedStory } from '#figures/output/embedded-story.ts';
import type { Focus } from '#formats/focus.ts';
import { readLink, type SharedRun, writeRunLink } from '#formats/link/index.ts';
import { packValue } from '#formats/link/pages/packed-value.ts';
import { STORY_LIMITS } from '#formats/scenario/file/limits.ts';
import { readScenario } from '#formats/scenario/index.ts';
import type { Scenario } from '#formats/scenario/types.ts';
import { runTitle } from '#narration/state/run-title.ts';
import { defaultRun, type RunCommand } from '#sim/index.ts';
import { parsedCommand } from '#sim/testing/fixtures.ts';
import { MINUTE } from '#sim/util/time.ts';
import { parseValidScenario } from '#formats/scenario/testing/scenarios.ts';
import { readSource } from '../../input.ts';
import { storyTextOf } from './story-text.ts';
import { exported } from '#ui/store/testing/exported.ts';
import { eventually } from '#ui/store/testing/eventually.ts';
import { settle, take } from '#ui/store/testing/steps.ts';
import { startTestStore, type TestStore } from '#ui/store/testing/test-store.ts';
import { callCli } from '../../testing/session.ts';

const hasOpened = ({ state }: TestStore): Promise<unknown> =>
  eventually(() => {
    expect(state().isOpeningStory).toBe(false);
    expect(state().lesson ?? state().notices[0]).toBeDefined();
  });

async function openLink(link: string): Promise<TestStore> {
  const page = await startTestStore((environment) => (environment.hash = link.replace('#', '')));
  await hasOpened(page);
  return page;
}

const noticesOf = ({ state }: TestStore): readonly string[] => state().notices.map(({ text }) => text);
const slideTextsOf = ({ state }: TestStore): unknown => state().lesson?.lesson.steps.map(({ text }) => text);

/** Draws the link, and returns the story in its figure. */
async function drawnStory(link: string, note: unknown = ''): Promise<Scenario> {
  const { code, out, err } = await callCli('render', link, '-o', '-');
  expect([code, err]).toEqual([0, note]);
  const embedded = readEmbeddedStory(out);
  const parsed = readScenario(embedded.ok ? embedded.text : '');
  if (!parsed.ok) throw new Error(parsed.problems[0]!.problem);
  return parsed.scenario;
}

/** Released versions wrote a story's texts as they were typed. Its steps start with the offsets of their moments. */
const releasedLink = (story: readonly unknown[], slides: unknown = 0): Promise<string> =>
  packValue([defaultRun(1).simulatorVersion, 1, 3, 1, 0, 0, 0, 0, [3, 0, 0, 0], 0, 0, 0, story, slides]);

test('convert keeps the endings of a link, but refuses a branch that is no ending', async () => {
  const { actions, state } = await startTestStore();
  const convert = async () =>
    callCli('convert', (await exported(actions.fetchLink('start', ['branches']))).hash, '-o', '-', '--to', 'raft');
  const endings = 'ending\ncrash A: A crashes.\n\nending\ncrash B: B crashes.';
  await settle(actions.openScenarioText(`servers: A B C\nelect A: A leads.\n${endings}`));
  expect(await convert()).toMatchObject({ code: 0, out: expect.stringContaining(endings) });

  await settle(actions.seekMoment({ events: state().serverCount, now: 0 }));
  actions.setStepByStep(false);
  await settle(actions.command('crash', { server: 3 }));
  expect(await convert()).toMatchObject({ code: 2, err: expect.stringContaining('would be lost') });
});

describe('a released link', () => {
  test('opens in the reader and is drawn, although its caption has the color codes of a terminal', async () => {
    const link =
      '#1AADULqatbY1BC8IwDIX_SsnFSw6JxSm7K3hQEQUPbQ_dFlTYnHRuMMT_bis7SiD53uORZxgZNdI0kOsL42pdS_lSJz5KgreFTsIgwULOaGG4-0jGfWbZs_ajVBnSoJmIhNNu489_B9CkpiUuonapbTeq0D8gojFMPx_hfBNVt1fV-bFTtifiwuh5s91vDpOiRhVS-ibmxFcSwDn3BQ';
    const page = await openLink(link);
    const { steps } = await drawnStory(link);
    const captions = ['The log says  [32mINFO [0m became leader'];
    expect(steps.flatMap(({ note }) => note || [])).toEqual(captions);
    expect([slideTextsOf(page), noticesOf(page)]).toEqual([captions, []]);
  });

  test('has a space for each control character, and keeps line breaks where a file can have them', async () => {
    const text = 'a\u000bb\ud800c\r\nd\te\u200d😀\u202e';
    const lines = 'a b c\nd e\u200d😀\u202e';
    const line = 'a b c d e\u200d😀\u202e';
    const link = await releasedLink([[3, 0, text, text, 0, [text, 1, text], 'No']], [{ headline: text }]);
    const step = {
      note: lines,
      headline: line,
      question: { text: line, answers: [{ text: line, because: lines }, {}] },
    };
    expect(await readLink(link)).toMatchObject({ sharedRun: { story: [step] } });
    expect((await drawnStory(link)).steps[0]).toMatchObject({ ...step, question: null });
    expect(slideTextsOf(await openLink(link))).toEqual([lines]);
  });

  test.each<[string, Focus, boolean]>([
    ['the last server', { views: ['cluster'], servers: [3] }, true],
    ['a server that the cluster lacks', { views: ['cluster'], servers: [4] }, false],
    ['an index that no file can have', { views: ['logs'], entries: [{ index: 2e9 }] }, false],
    ['a field without a name', { views: ['cluster'], messages: [{ fields: [''] }] }, false],
  ])('opens and is drawn if its picture shows %s', async (_, focus, isKept) => {
    const link = await releasedLink([[3, 0, 'Look.']], [{ focus }]);
    expect(slideTextsOf(await openLink(link))).toEqual(['Look.']);
    const note = isKept ? expect.stringMatching(/^Note: “focus” is only for slides.*$/) : '';
    expect((await drawnStory(link, note)).steps[0]!.focus).toEqual(isKept ? focus : undefined);
  });
});

describe('a story that can’t become slides', () => {
  const start = { events: 3, now: 0 };
  const storyWith = (changes: Partial<SharedRun>): Promise<string> =>
    writeRunLink({
      run: defaultRun(1, 3),
      branches: null,
      moment: start,
      end: start,
      viewState: {},
      title: 'My story',
      story: [{ moment: start, note: 'Look.', question: null }],
      ...changes,
    });

  function expectPlayground(page: TestStore, reason: string): void {
    expect(page.state()).toMatchObject({ page: 'run', lesson: null, serverCount: 3, scenario: { title: 'My story' } });
    expect(noticesOf(page)).toEqual([`This run cannot be shown as slides. ${reason}`]);
  }

  test('opens in the Playground, on a first visit and from a page', async () => {
    const question = { text: ' ', answers: ['A', 'B'].map((text) => ({ text, right: true, because: '' })), until: '' };
    const link = await storyWith({ story: [{ moment: start, note: '', question }] });
    expectPlayground(await openLink(link), 'It has no caption and no complete question.');

    const page = await startTestStore((environment) => (environment.hash = 'learn'));
    page.environment.navigateToHash(link.replace('#', ''));
    await hasOpened(page);
    expectPlayground(page, 'It has no caption and no complete question.');
  });

  test('names the limit of scenario files that it exceeds', async () => {
    const commands = Array.from(
      { length: 10_000 },
      (_, i) => ({ at: i + 1, eventsAtTime: 0, ...parsedCommand('healAll', {}) }) as RunCommand,
    );
    const run = { ...defaultRun(1, 3), commands };
    const link = await storyWith({ run, end: { events: 10_003, now: 10_000 } });
    const limit = '“steps” can have at most 10000 items, but it has 10002.';
    const page = await openLink(link);
    expectPlayground(page, `It doesn’t fit in a scenario file. ${limit}`);
    await page.actions.openScenarioAsLesson();
    expect(noticesOf(page).at(-1)).toBe(
      `This run cannot be shown as slides. It doesn’t fit in a scenario file. ${limit}`,
    );
    const { code, err } = await callCli('render', link, '-o', '-');
    expect([code, err]).toEqual([2, expect.stringContaining(`it doesn’t fit in a scenario file. ${limit}`)]);
  });

  test.each([
    [59, []],
    [61, ['This run cannot be shown as slides. It is too long to be replayed up to its last caption.']],
  ])('loses no caption after %i minutes', async (minutes, notices) => {
    const end = { events: 3, now: minutes * MINUTE };
    const story = [start, end].map((moment) => ({ moment, note: 'Look.', question: null }));
    const page = await openLink(await storyWith({ run: { ...defaultRun(1, 3), clock: 'manual' }, end, story }));
    expect(noticesOf(page)).toEqual(notices);
    expect(slideTextsOf(page)).toEqual(notices.length > 0 ? undefined : ['Look.', 'Look.']);
  });
});

describe('Share', () => {
  const PIECES = [
    ...'\0\b\t\n\r\v\f\u001b\u007f\u0085\u00a0\u200b\u200d\u2028\u2029\u202e\u2066\ufeff\uffff😀א #|:"“\\<&*_`[',
    ...['\ud800', '\udc00', '\r\n', '\n\n', ': ', 'S1', 'x=1', 'Raft. ', '```raft', '\u2028```raft\u2028', '␛0041'],
  ];
  const piecesUpTo = (maxLength: number): fc.Arbitrary<string> =>
    fc.array(fc.constantFrom(...PIECES), { maxLength }).map((pieces) => pieces.join(''));
  const text = fc.oneof(
    { weight: 5, arbitrary: piecesUpTo(6) },
    { weight: 1, arbitrary: piecesUpTo(3).map((part) => `${part}x`.repeat(STORY_LIMITS.note)) },
  );
  const answers = fc.array(fc.record({ text, right: fc.boolean(), because: text }), { minLength: 2, maxLength: 3 });
  const step = fc.record({
    key: fc.oneof(fc.constantFrom('x', '-', '.', '1', 'S1', '__proto__'), piecesUpTo(2)),
    value: piecesUpTo(3),
    note: text,
    headline: text,
    question: fc.option(fc.record({ text, answers, until: fc.constantFrom('', 'end') }), { freq: 2 }),
  });
  const story = fc.record({
    // Without names, the author starts in the list of steps instead of the text editor.
    names: fc.constantFrom('', '', 'אב גד הו', '0 1 2', 'node-1 node-2 node-3'),
    isLive: fc.boolean(),
    title: text,
    branchName: text,
    bookmark: text,
    steps: fc.array(step, { minLength: 1, maxLength: 3 }),
  });

  test('writes links that open and are drawn, for random stories with awkward text', () =>
    fc.assert(
      fc.property(story, async ({ names, isLive, title, branchName, bookmark, steps }) => {
        const author = await startTestStore();
        const { actions, state } = author;
        await settle(names ? actions.openScenarioText(`servers: ${names}`) : actions.startSteps());
        await take(author, { name: 'elect', args: { server: 1 } }, 'The first caption.');
        if (isLive) actions.setStepByStep(false);
        for (const { key, value, ...caption } of steps) {
          const rejection = await actions.command('write', { key, value });
          await settle(rejection === '' || actions.command('write', {}));
          actions.editCaption(caption);
        }
        actions.setScenarioTitle(title);
        actions.addBookmark(bookmark);
        await settle(actions.seekMoment({ events: state().serverCount, now: 0 }));
        actions.setStepByStep(false);
        await settle(actions.command('crash', { server: 3 }));
        await settle(actions.renameBranch(state().branch, branchName));
        await settle(actions.showBranch(state().branches[0]!.id));
        const file = readScenario(await exported(actions.fetchScenarioText(runTitle(state()))));
        expect(file.ok ? undefined : file.problems[0]).toBeUndefined();

        const { hash } = await exported(actions.fetchLink('start', ['bookmarks', 'branches']));
        const recipient = await openLink(hash);
        expect(noticesOf(recipient)).toEqual([]);
        await drawnStory(hash);
        const linked = parseValidScenario(await storyTextOf(await readSource(hash)));
        const notes = linked.steps.flatMap(({ note }) => note || []);
        expect(notes).toHaveLength(1 + [...steps, ...state().bookmarks].filter(({ note }) => note !== '').length);
        expect(slideTextsOf(recipient)).toEqual(expect.arrayContaining(notes));
        expect(state().branches).toHaveLength(2);
      }),
      { seed: 1, numRuns: sampledCaseCount(40), endOnFailure: true },
    ));

  test.each([
    [100, { ok: true }],
    [101, { ok: false, problem: expect.stringContaining('more than 200000 characters') }],
  ])('offers only a link that opens, for %i captions of the greatest length', async (count, link) => {
    const { actions } = await startTestStore();
    const steps = Array.from({ length: count }, () => ({ note: 'x'.repeat(STORY_LIMITS.note) }));
    await actions.openScenarioText(JSON.stringify({ raftarium: 1, title: 'Long', steps }));
    expect(await actions.fetchLink('start')).toMatchObject(link);
  });
});
