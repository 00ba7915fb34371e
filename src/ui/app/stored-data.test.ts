import { afterEach, describe, expect, test, vi } from 'vitest';
import { readPreference, savePreference } from '../components/preferences.ts';
import { createGame } from '../store/model-checker/game.ts';
import { browserEnvironment } from '../store/browser-environment.ts';
import { browserPresentationEnvironment } from '../store/presentation/environment.ts';
import { parseTalkTimer } from '../store/presentation/messages.ts';
import { readStoredRun } from '../store/run/stored-run-reader.ts';
import { FakeStorage } from '../store/testing/environment.ts';
import { type TestStore, startTestStore } from '../store/testing/test-store.ts';
import { createFakeModelCheckerWorkers } from '../store/testing/model-checker-workers.ts';
import second from './testing/releases/9dcba91c.json?raw';
import first from './testing/releases/c5dc288.json?raw';
import { loadScenarioText } from '../store/scenarios/library.ts';
import { eventually } from '../store/testing/eventually.ts';
import { toReleasedNames } from '../store/presentation/released-names.ts';

/** Everything that one release stored after a session that used each feature. No release uses IndexedDB or cookies. */
interface Release {
  /** The run that the release was showing. */
  readonly shown: { readonly digest: string; readonly clock: number; readonly events: number };
  readonly localStorage: Readonly<Record<string, string>>;
  readonly sessionStorage: Readonly<Record<string, string>>;
}

/** Opens the stored `text` of one key in the current version. */
type Check = (testStore: TestStore, text: string, release: Release) => void | Promise<void>;

const CHECKS: Readonly<Record<string, Check>> = {
  async run({ actions, state }, _, { shown: { digest, clock, events } }) {
    actions.continuePreviousRun();
    await eventually(() => expect(state()).toMatchObject({ currentTime: clock, eventCount: events }));
    expect(await actions.fetchStateHash()).toBe(digest);
    expect(state().branches.map(({ name }) => name)).toEqual(['', 'With a cut link']);
    expect(state().bookmarks.map(({ note }) => note)).toEqual(['After the crash', 'After the cut']);
    expect(state().scenario?.story).toMatchObject([
      { note: 'A leader is elected.', question: { text: 'Is the log empty?' } },
      { note: 'The write is committed.' },
    ]);
  },
  preferences({ state }, text) {
    // The first release called the timeline "tape".
    const stored = JSON.parse(text.replace('"tape"', '"timeline"')) as Record<string, unknown>;
    // These four preferences are stored under their former names.
    const { singleKeys, verbosity, interests, dock, ...sameNameInState } = stored;
    expect(state()).toMatchObject({
      ...sameNameInState,
      characterShortcutsEnabled: singleKeys,
      announcementLevel: verbosity,
      keyEventKinds: interests,
      historyView: dock,
    });
  },
  async progress({ actions, state }, text) {
    const { lessons, plans, quiz } = await actions.fetchSyllabus();
    const { progress } = state();
    expect(progress).toEqual(JSON.parse(text));
    const steps = lessons.flatMap(({ id, steps }) => steps.map((step) => `${id}/${step.id}`));
    const questions = quiz.flatMap(({ id, variants }) => variants.map((_, i) => `${id}/${i + 1}`));
    for (const [id, { step }] of Object.entries(progress.lessons)) expect(steps).toContain(`${id}/${step}`);
    for (const { question } of progress.answers) expect([...steps, ...questions]).toContain(question);
    expect(plans.map(({ id }) => id)).toContain(progress.plan);
  },
  async done({ state }, text) {
    expect(state().completedScenarios).toEqual(JSON.parse(text));
    for (const name of state().completedScenarios) expect(await loadScenarioText(name)).not.toBeNull();
  },
  async scenarios({ actions }, text) {
    const savedScenarios = await actions.fetchSavedScenarios();
    expect(savedScenarios).toEqual(JSON.parse(text));
    for (const scenario of savedScenarios) expect(await actions.testScenario(scenario.text)).toEqual([]);
  },
  draft: async ({ actions }, text) => expect(await actions.fetchDraft()).toBe(text),
  // The base URL of shared links.
  address: ({ actions }) => expect(actions.getShareBaseUrl()).toBe('https://example.org/class/'),
  async hintSeen({ actions, environment, state }) {
    actions.setSpeed(1);
    actions.play();
    await environment.advance(10_000);
    expect(state().firstVisitHint).toBe('none');
  },
  async scores(testStore, text) {
    const game = createGame(testStore.storage, createFakeModelCheckerWorkers().start);
    await game.enter();
    const { scores, levels } = game.useGame.getState();
    game.leave();
    expect(scores).toEqual(JSON.parse(text));
    expect(levels.map(({ rule }) => rule)).toEqual(expect.arrayContaining(Object.keys(scores)));
  },
  // `railWidth` is the former key of `panelWidth`.
  railWidth(_, text) {
    expect(readPreference('panelWidth')).toBe(text);
    savePreference('panelWidth', '400');
    expect(readPreference('panelWidth')).toBe('400');
  },
  panelWidth: (_, text) => expect(readPreference('panelWidth')).toBe(text),
  choicesOpen: () => expect(readPreference('choicesOpen')).toBe('true'),
  teachersNote: () => expect(readPreference('teachersNote')).toBe('folded'),
  tourOffered(_, text) {
    vi.stubGlobal('window', { localStorage: storageOf({ 'raftarium.tourOffered': text }) });
    expect(browserEnvironment.isFirstVisit()).toBe(false);
  },
  // `wall`, `talk` and `place` are a presentation's name, timer and position.
  async wall(_, text) {
    // The module remembers the first name that it reads, so each release needs a fresh copy of it.
    const freshModule = (await import(/* @vite-ignore */ `../store/presentation/environment.ts?${text}`)) as {
      browserPresentationEnvironment: typeof browserPresentationEnvironment;
    };
    expect(freshModule.browserPresentationEnvironment.presentationName()).toBe(text);
  },
  talk: (_, text) =>
    expect(toReleasedNames(parseTalkTimer(browserPresentationEnvironment.loadTalkTimer()))).toEqual(JSON.parse(text)),
  place() {
    vi.spyOn(performance, 'getEntriesByType').mockReturnValue([]);
    expect(readStoredRun(JSON.parse(browserPresentationEnvironment.takePosition()))?.run.commands).toMatchObject([
      { name: 'crash' },
    ]);
  },
};

function storageOf(items: Release['localStorage']): FakeStorage {
  const storage = new FakeStorage();
  for (const [key, text] of Object.entries(items)) storage.setItem(key, text);
  return storage;
}

afterEach(() => {
  vi.unstubAllGlobals();
});

describe.each([
  ['c5dc288', first],
  ['9dcba91c', second],
])('data stored by release %s', (_, releaseJson) => {
  const release = JSON.parse(releaseJson) as Release;

  test.each(Object.entries({ ...release.localStorage, ...release.sessionStorage }))(
    '%s can still be read',
    async (key, text) => {
      const fakeLocalStorage = storageOf(release.localStorage);
      vi.stubGlobal('localStorage', fakeLocalStorage);
      const testStore = await startTestStore((environment) => (environment.localStorage = fakeLocalStorage));
      // After the start, because resuming a presentation needs a real window.
      vi.stubGlobal('sessionStorage', storageOf(release.sessionStorage));
      await CHECKS[key.replace('raftarium.', '')]!(testStore, text, release);
      expect(testStore.state().notices.filter(({ severity }) => severity === 'problem')).toEqual([]);
    },
  );
});
