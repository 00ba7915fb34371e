import { describe, expect, test, vi } from 'vitest';
import { SECOND } from '../../../sim/util/time.ts';
import { type TestStore, startTestStore } from '../testing/test-store.ts';
import { FakeStorage, flushPromises } from '../testing/environment.ts';

// The page's moves through time, with the real handler behind it: what is asked, and where it leaves the reader.

/** A few seconds are known, and the clock stands at their end. */
async function paused(prepare: Parameters<typeof startTestStore>[0] = () => {}): Promise<TestStore> {
  const scene = await startTestStore(prepare);
  scene.actions.setSpeed(1);
  await scene.environment.pass(3000);
  scene.actions.pause();
  await scene.environment.picture();
  return scene;
}
const asked = ({ environment }: TestStore, type: string) =>
  environment.worker.requests.filter((request) => request.type === type);

describe('seeking', () => {
  test('one seek is under way, and of those that wait the latest wins', async () => {
    const scene = await paused();
    const { state, actions, live } = scene;
    for (const at of [2, 1.5, 1, 0.5]) actions.seek(at * SECOND);
    await flushPromises();
    expect(asked(scene, 'seek')).toMatchObject([{ to: { at: 2 * SECOND } }, { to: { at: SECOND / 2 } }]);
    expect(state()).toMatchObject({ clock: SECOND / 2, playing: false });
    expect(live.playhead).toBe(SECOND / 2);
  });

  test('it pauses, and what lies ahead stays known: playing goes over it and then on', async () => {
    const scene = await paused();
    const { state, actions, environment } = scene;
    const { end, events } = state();
    actions.play();
    actions.seek(SECOND);
    await flushPromises();
    expect(state()).toMatchObject({ playing: false, clock: SECOND, end });
    expect(state().events).toBeLessThan(events);
    actions.play();
    await environment.pass(1000);
    expect(state().clock).toBeLessThan(end.now);
    expect(state().end).toEqual(end);
    await environment.pass(2000);
    expect(state().clock).toBeGreaterThan(end.now);
  });

  test('play that is pressed before the answer goes on from where the seek leads', async () => {
    const { state, actions, environment } = await paused();
    actions.seek(SECOND);
    actions.play();
    await environment.pass(200);
    expect(state().clock).toBeGreaterThan(SECOND);
    expect(state().clock).toBeLessThan(1.5 * SECOND);
  });

  test('the start, the end, a nudge either way, and a nudge beyond the end', async () => {
    const { state, actions } = await paused();
    const { end } = state();
    actions.goToStart();
    await flushPromises();
    expect(state()).toMatchObject({ clock: 0, events: 0 });
    actions.nudge(-5000);
    await flushPromises();
    expect(state().clock).toBe(0);
    actions.nudge(7000);
    actions.nudge(7000);
    await flushPromises();
    expect(state().clock).toBe(14_000);
    actions.goToEnd();
    await flushPromises();
    expect(state()).toMatchObject({ clock: end.now, events: end.events });
    actions.nudge(100_000);
    await flushPromises();
    expect(state()).toMatchObject({ clock: end.now + 100_000, playing: false });
  });

  test('an event is gone to and selected, and so is the moment before it', async () => {
    const { state, actions } = await paused();
    actions.seekEvent(60);
    await flushPromises();
    expect(state()).toMatchObject({ events: 61, selection: { kind: 'event', event: 60 } });
    actions.seekEvent(60, 'before');
    await flushPromises();
    expect(state().events).toBe(60);
    expect((await actions.fetchEvent(60))?.id).toBe(60);
    expect((await actions.fetchEvent(1e9))?.id).toBeUndefined();
  });

  test('the list of events ends at the present, also under the hand of whoever is at it', async () => {
    const { state, actions } = await paused();
    actions.setPanelTab('events');
    actions.setEventFilter('all', 0);
    await flushPromises();
    actions.showOlderEvents();
    await flushPromises();
    const { rows } = state().eventList;
    actions.freezeEventList(true);
    actions.seekEvent(rows[30]!.id);
    await flushPromises();
    expect(state().eventList.rows).toEqual(rows.slice(30));
    expect(state().eventList).toMatchObject({ total: state().events, waiting: 0 });
    actions.seek(SECOND);
    await flushPromises();
    expect(state().eventList.rows[0]!.id).toBe(state().events - 1);
    actions.freezeEventList(false);
    actions.goToEnd();
    await flushPromises();
    expect(state().eventList.rows[0]!.id).toBe(rows[0]!.id);
  });
});

describe('single steps', () => {
  test('back and forward cancel each other, and an event that is selected moves along', async () => {
    const { state, actions } = await paused();
    actions.seekEvent(60);
    await flushPromises();
    const { servers, messages, clock } = state();
    actions.stepBack();
    await flushPromises();
    expect(state()).toMatchObject({ events: 60, selection: { kind: 'event', event: 59 } });
    // The texts for the live region are loaded on first use.
    await vi.dynamicImportSettled();
    expect(state().announcements.polite).toMatch(/^Moved back to /);
    actions.step();
    await flushPromises();
    expect(state()).toMatchObject({ events: 61, clock, selection: { kind: 'event', event: 60 }, messages });
    const told = (all: typeof servers) => all.slice(1).map((server) => ({ ...server, revision: 0 }));
    expect(told(state().servers)).toEqual(told(servers));
  });

  test('before the start there is nothing, and that is said', async () => {
    const { state, actions } = await paused();
    actions.goToStart();
    actions.stepBack();
    await flushPromises();
    actions.stepBack();
    await flushPromises();
    expect(state().notices.at(-1)!.text).toMatch(/start of the run/);
  });
});

describe('searching', () => {
  test('the next and the last event of the kinds that the reader chose', async () => {
    const { state, actions, store } = await paused();
    actions.setInterests(['role']);
    actions.goToStart();
    await flushPromises();
    const stops: number[] = [];
    store.subscribe((now, before) => {
      if (now.search === null && before.search !== null) stops.push(now.events);
    });
    for (const go of [actions.nextKeyEvent, actions.nextKeyEvent, actions.previousKeyEvent]) {
      go();
      await flushPromises();
    }
    expect(stops[1]).toBeGreaterThan(stops[0]!);
    expect(stops[2]).toBe(stops[0]);
    expect(state().selection).toEqual({ kind: 'event', event: stops[0]! - 1 });
    expect((await actions.fetchEvent(stops[0]! - 1))!.marks & 1).toBe(1);
    actions.previousKeyEvent();
    await flushPromises();
    expect(state().notices.at(-1)!.text).toMatch(/no earlier key events/);
    expect(state().events).toBe(stops[0]);
  });

  test('the next message, and what is selected besides events stays selected', async () => {
    const { state, actions } = await paused();
    actions.select({ kind: 'server', server: 3 });
    actions.previousMessage();
    await flushPromises();
    expect((await actions.fetchEvent(state().events - 1))!.kind).toBe('deliver');
    expect(state().selection).toEqual({ kind: 'server', server: 3 });
  });

  test('until a condition holds: the event is selected; and what does not come is told', async () => {
    const scene = await paused((s) => (s.hash = 'cluster?seed=1&servers=3'));
    const { state, actions, store } = scene;
    const labels: string[] = [];
    store.subscribe(({ search }) => search && labels.push(search.label));
    actions.goToStart();
    await flushPromises();
    actions.runUntil('leaderElected', {});
    await vi.waitFor(() => expect(state().selection.kind).toBe('event'), { timeout: 10_000 });
    expect(labels[0]).toMatch(/^Run until .* is elected leader/);
    const { events } = state();
    expect(state()).toMatchObject({ playing: false, selection: { kind: 'event', event: events - 1 } });
    expect(state().servers.some((server) => server?.role === 'leader')).toBe(true);
    // An hour is looked through in slices; here the last of them is close.
    const answer = scene.environment.worker.serve!;
    const untils: number[] = [];
    scene.environment.worker.serve = (request) => {
      if (request.type !== 'runUntil') return answer(request);
      untils.push(request.until);
      return answer({ ...request, until: state().end.now + SECOND });
    };
    const { end } = state();
    actions.runUntil('twoLeaders', {});
    await vi.waitFor(() =>
      expect(state().notices.at(-1)?.text).toMatch(/^The condition .* was not met within 60 min of simulated time/),
    );
    expect(untils[0]).toBe(end.now + 3600 * SECOND);
    for (const [name, args] of [
      ['theCowsComeHome', {}],
      ['leaderElected', { server: 77 }],
    ] as const) {
      const before = state().notices;
      actions.runUntil(name, args);
      await vi.waitFor(() => expect(state().notices).not.toBe(before));
      expect(state().notices.at(-1)).toMatchObject({ tone: 'problem' });
    }
  });

  test('a search goes on in slices, is seen to, and stops where it is when it is given up', async () => {
    const scene = await paused();
    const { state, actions, environment } = scene;
    const answer = environment.worker.serve!;
    let slices = 0;
    environment.worker.serve = (request) => {
      if (request.type !== 'findEvent') return answer(request);
      if (++slices === 3) actions.cancelSearch();
      return answer({ ...request, budgetMs: 0 });
    };
    const { clock } = state();
    actions.setInterests(['violation']);
    actions.nextKeyEvent();
    await flushPromises();
    await flushPromises();
    expect(slices).toBe(3);
    expect(state()).toMatchObject({ search: null, playing: false });
    expect(state().clock).toBeGreaterThan(clock);
    expect(state().notices).toEqual([]);
  });

  test('a search in vain says so and leaves everything as it was, so that the next act opens no branch', async () => {
    const { state, actions, environment } = await paused();
    const { clock, events, end } = state();
    actions.setInterests(['violation']);
    actions.nextKeyEvent();
    await flushPromises();
    expect(state().notices.at(-1)!.text).toMatch(/^No key events occur in the next 60 s/);
    expect(state()).toMatchObject({ search: null, clock, events, end, selection: { kind: 'none' } });
    expect(await actions.command('crash', { server: 1 })).toBe('');
    expect(state()).toMatchObject({ branch: 1, clock });
    expect(state().branches).toHaveLength(1);
    actions.play();
    await environment.pass(500);
    expect(state().clock).toBeGreaterThan(clock);
  });

  test('goes on to a time beyond what is known, wherever the present is', async () => {
    const { state, actions } = await paused();
    const to = state().end.now + 2 * SECOND;
    actions.goToStart();
    await flushPromises();
    actions.runTo(to);
    await vi.waitFor(() => expect(state()).toMatchObject({ clock: to, search: null, playing: false }));
    expect(state().end).toMatchObject({ now: to, events: state().events });
  });

  test.each(['play', 'step', 'goToStart', 'undo'] as const)('%s gives a search up', async (act) => {
    const { state, actions, environment } = await paused();
    environment.worker.serve = null;
    actions.runUntil('leaderElected', {});
    await vi.waitFor(() => expect(state().search).not.toBeNull());
    actions[act]();
    expect(state().search).toBeNull();
  });
});

describe('the manual clock', () => {
  test('stands still at the end of what is known, and plays what is known before it', async () => {
    const { state, actions, environment } = await paused();
    expect(await actions.command('setClock', { clock: 'manual' })).toBe('');
    await flushPromises();
    expect(state().manual).toBe(true);
    actions.play();
    expect(state().playing).toBe(false);
    expect(state().notices.at(-1)!.text).toMatch(/manual/);
    actions.takeRandomEvent();
    await vi.waitFor(() => expect(state().run!.commands).toHaveLength(2));
    actions.seek(SECOND);
    await flushPromises();
    expect(state().manual).toBe(false);
    actions.play();
    await environment.pass(200);
    expect(state().clock).toBeGreaterThan(SECOND);
    const { end } = state();
    await environment.pass(4000);
    expect(state()).toMatchObject({ playing: false, manual: true, clock: end.now, events: end.events });
  });

  test('tells a search that it waits for a choice, from the past as well', async () => {
    const { state, actions } = await paused();
    await actions.command('setClock', { clock: 'manual' });
    actions.setInterests(['violation']);
    const searches = [actions.nextKeyEvent, actions.nextMessage, () => actions.runUntil('twoLeaders', {})];
    for (const search of [...searches, () => (actions.seek(SECOND), actions.nextKeyEvent())]) {
      const { notices } = state();
      search();
      await vi.waitFor(() => expect(state().notices).not.toBe(notices));
      expect(state().notices.at(-1)!.text).toMatch(/^With the manual clock, nothing happens/);
    }
  });

  test('asks once what can happen next, whoever wants to know, and again at another moment', async () => {
    const scene = await paused();
    const { actions } = scene;
    await actions.command('setClock', { clock: 'manual' });
    const before = asked(scene, 'getNextEventChoices').length;
    const [one, other] = await Promise.all([actions.fetchNextEventChoices(), actions.fetchNextEventChoices()]);
    expect(other).toBe(one);
    expect(await actions.fetchNextEventChoices()).toBe(one);
    expect(asked(scene, 'getNextEventChoices')).toHaveLength(before + 1);
    await actions.command(one![0]!.acts[0]!.name, one![0]!.acts[0]!.args);
    expect(await actions.fetchNextEventChoices()).not.toEqual(one);
    actions.stepBack();
    await flushPromises();
    expect(await actions.fetchNextEventChoices()).toEqual(one);
  });

  test('says how many things can happen next, also to a server alone', async () => {
    const { state, actions } = await paused((s) => (s.hash = 'cluster?seed=1&servers=1'));
    await actions.command('setClock', { clock: 'manual' });
    const { length } = (await actions.fetchNextEventChoices())!;
    expect(state().headline.text).toBe(length === 1 ? 'Your move: 1 event can happen next' : `${length}`);
  });

  test.each(['paper', 'etcd'] as const)(
    'says how many things can happen next, wherever one goes, as in %s',
    async (preset) => {
      const { state, actions } = await paused();
      await actions.command('setPreset', { preset });
      await actions.command('setDial', { dial: 'diskLatency', value: 5000 });
      await actions.command('setClock', { clock: 'manual' });
      const counts = new Set<string>();
      for (let i = 0; i < 40; i++) {
        if (i === 15) await actions.command('crash', { server: 4 });
        if (i === 20) await actions.command('pause', { server: 5 });
        const { length } = state().run!.commands;
        actions.takeRandomEvent();
        await vi.waitFor(() => expect(state().run!.commands.length).toBeGreaterThan(length));
        const { length: count } = (await actions.fetchNextEventChoices())!;
        expect(state().headline.text).toBe(`Your move: ${count} events can happen next`);
        counts.add(state().headline.text);
      }
      expect(counts.size).toBeGreaterThan(3);
    },
  );
});

test('interests and the view of the dock outlive the page', async () => {
  const storage = new FakeStorage();
  const { actions } = await startTestStore((s) => (s.store = storage));
  actions.setInterests(['commit', 'apply']);
  actions.setDock('spaceTime');
  const { state } = await startTestStore((s) => (s.store = storage));
  expect(state()).toMatchObject({ interests: ['commit', 'apply'], dock: 'spaceTime' });
});

test('the run waits below a page, and goes on when the reader comes back to it', async () => {
  const { actions, state } = await startTestStore();
  actions.play();
  actions.setPage('library');
  expect(state().playing).toBe(false);
  actions.setPage('lessons');
  actions.setPage('run');
  expect(state().playing).toBe(true);
  actions.pause();
  actions.setPage('library');
  actions.setPage('run');
  expect(state().playing).toBe(false);
});
