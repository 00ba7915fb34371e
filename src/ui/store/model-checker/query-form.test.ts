import { expect, test, vi } from 'vitest';
import { startTestStore } from '../testing/test-store.ts';
import { createFakeModelCheckerWorkers } from '../testing/model-checker-workers.ts';
import { createModelCheckResults } from './results.ts';
import { createQueryForm, toModelCheckQuery } from './query-form.ts';
import { createModelCheckerClient } from './client.ts';
import { createFoundRuns } from './found-runs.ts';

const until = (condition: () => unknown) => vi.waitUntil(condition, { timeout: 60_000, interval: 1 });
const SMALL_CLUSTER_QUERY = { start: { kind: 'small' } } as const;

async function openPage(hash = 'cluster?seed=1&servers=3') {
  const testStore = await startTestStore((environment) => Object.assign(environment, { hash, reducedMotion: true }));
  const workers = createFakeModelCheckerWorkers();
  const results = createModelCheckResults(workers.start);
  const queryForm = createQueryForm(testStore, createModelCheckerClient(workers.start), results);
  const all = () => results.useModelCheckResults.getState().answers;
  const newest = () => all()[0]!;
  async function found() {
    await until(() => newest().phase !== 'searching');
    expect(newest().problem).toBe('');
    return { start: newest().query.start, run: newest().found!, title: 'Can it?' };
  }
  async function toEnd() {
    await testStore.player.move({ type: 'seek', to: { kind: 'end' } });
    return testStore.state();
  }
  return {
    ...testStore,
    ...createFoundRuns(testStore),
    workers,
    results,
    queryForm,
    all,
    newest,
    found,
    toEnd,
  };
}

test('a found run plays as a branch that ends in the state that the model checker reported, and one undo reverts it', async () => {
  const page = await openPage('normal-election?at=0.4');
  const hashBefore = await page.actions.fetchStateHash();
  const { id } = page.state().servers.find((server) => server?.role === 'follower')!;
  await page.queryForm.ask({ question: { kind: 'wins', server: id } });
  const found = await page.found();
  expect(await page.play(found)).toBe('');
  const { servers, branches, undoLabel } = await page.toEnd();
  expect(servers[id]!.role).toBe('leader');
  expect(found.run.steps.at(-1)!.after.servers).toMatchObject(
    servers.slice(1).map(({ role, currentTerm }) => ({ role, term: currentTerm })),
  );
  expect(found.run.steps.at(-1)!.messages).toMatchObject([
    { kind: 'voteRequest', from: id },
    { kind: 'voteGranted', to: id },
  ]);
  expect([branches[1]!.name, undoLabel]).toEqual(['Can it?', 'Undo load model checker run']);
  page.actions.undo();
  expect(await page.actions.fetchStateHash()).toBe(hashBefore);
});

test('a rule that is off for the search is off in the result’s link, but stays on in the current run', async () => {
  const page = await openPage();
  await page.queryForm.ask({});
  void page.queryForm.setRuleOff('votesTwice');
  void page.queryForm.setQuestion({ kind: 'breaks', property: 'electionSafety' });
  await page.queryForm.search();
  const found = await page.found();
  const linkedPage = await openPage((await page.fetchLink(found)).split('#')[1]);
  expect(linkedPage.state().violations).toEqual([]);
  expect(linkedPage.state().scenario!.story).toHaveLength(found.run.steps.length);
  expect((await linkedPage.toEnd()).violations).toMatchObject([{ check: 'electionSafety' }]);
  // `unsafe` lists the rules that are turned off.
  expect(page.state().unsafe).toEqual([]);
});

test('a found run with a different start replaces the current run until it is undone', async () => {
  const page = await openPage();
  const { run } = page.state();
  await page.queryForm.ask({ start: { kind: 'rule', rule: 'votesTwice' } });
  await page.play(await page.found());
  expect((await page.toEnd()).violations).toHaveLength(1);
  page.actions.undo();
  await vi.waitFor(() => expect(page.state().run).toEqual(run));
});

test('bounds that the user has set are kept when the question changes', async () => {
  const { queryForm } = await openPage();
  await queryForm.ask({});
  queryForm.setBounds({ steps: 3 });
  await queryForm.setQuestion({ kind: 'staleRead' });
  const { bounds } = toModelCheckQuery(queryForm.useQueryForm.getState().form!);
  expect(bounds.steps).toBe(3);
  expect(bounds.reads).toBeGreaterThan(0);
});

test('a stopped search can be resumed, and leaving the page terminates all workers', async () => {
  const { queryForm, results, newest, workers } = await openPage();
  await queryForm.ask(SMALL_CLUSTER_QUERY);
  await until(() => newest().progress.states > 0);
  expect([results.stopAll(), results.stopAll()]).toEqual([true, false]);
  const { id, progress } = newest();
  const worker = workers.alive().at(-1)!;
  const requestCount = worker.requests.length;
  await until(() => newest().progress.states > progress.states);
  expect([newest().phase, worker.requests.length]).toEqual(['stopped', requestCount]);
  results.resume(id);
  await until(() => worker.requests.length > requestCount + 1);
  await queryForm.leave();
  expect([newest().phase, workers.alive()]).toEqual(['released', []]);
});

test('at most two searches run at a time, and a repeated search is listed once', async () => {
  const { queryForm, all } = await openPage();
  await queryForm.ask(SMALL_CLUSTER_QUERY);
  for (const steps of [30, 31, 31]) {
    queryForm.setBounds({ steps });
    await queryForm.search();
  }
  expect(all().map(({ phase }) => phase)).toEqual(['searching', 'searching', 'released']);
  await queryForm.leave();
});

test('a worker crash and an invalid question both fail with an error message', async () => {
  const { queryForm, newest, workers } = await openPage();
  await queryForm.ask(SMALL_CLUSTER_QUERY);
  workers.alive().at(-1)!.crash();
  await until(() => newest().phase === 'failed');
  expect(newest().problem).toMatch(/memory/);
  await queryForm.ask({ question: { kind: 'expect', expect: { leeder: 'S1' } } });
  await until(() => newest().phase === 'failed');
  expect(newest().problem).toMatch(/leeder/);
});
