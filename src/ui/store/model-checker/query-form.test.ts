import { expect, test, vi } from 'vitest';
import { startTestStore } from '../testing/test-store.ts';
import { createFakeModelCheckerWorkers } from '../testing/model-checker-workers.ts';
import { createModelCheckResults } from './results.ts';
import { createQueryForm, toModelCheckQuery } from './query-form.ts';
import { createModelCheckerClient } from './client.ts';
import { createFoundRuns } from './found-runs.ts';

const until = (is: () => unknown) => vi.waitUntil(is, { timeout: 60_000, interval: 1 });
const SMALL = { start: { kind: 'small' } } as const;

async function open(hash = 'cluster?seed=1&servers=3') {
  const scene = await startTestStore((environment) => Object.assign(environment, { hash, reducedMotion: true }));
  const workers = createFakeModelCheckerWorkers();
  const answers = createModelCheckResults(workers.start);
  const asking = createQueryForm(scene, createModelCheckerClient(workers.start), answers);
  const all = () => answers.useModelCheckResults.getState().answers;
  const newest = () => all()[0]!;
  async function found() {
    await until(() => newest().phase !== 'searching');
    expect(newest().problem).toBe('');
    return { start: newest().query.start, run: newest().found!, title: 'Can it?' };
  }
  async function toEnd() {
    await scene.player.move({ type: 'seek', to: { kind: 'end' } });
    return scene.state();
  }
  return { ...scene, ...createFoundRuns(scene), workers, answers, asking, all, newest, found, toEnd };
}

test('a found run is a branch that ends as its picture does, and one undo takes it back', async () => {
  const page = await open('normal-election?at=0.4');
  const before = await page.actions.fetchStateHash();
  const { id } = page.state().servers.find((server) => server?.role === 'follower')!;
  await page.asking.ask({ question: { kind: 'wins', server: id } });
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
  expect(await page.actions.fetchStateHash()).toBe(before);
});

test('a rule that is off for the search is off in the link, and stays on in the run', async () => {
  const page = await open();
  await page.asking.ask({});
  void page.asking.setRuleOff('votesTwice');
  void page.asking.setQuestion({ kind: 'breaks', property: 'electionSafety' });
  await page.asking.search();
  const found = await page.found();
  const other = await open((await page.fetchLink(found)).split('#')[1]);
  expect(other.state().violations).toEqual([]);
  expect(other.state().scenario!.story).toHaveLength(found.run.steps.length);
  expect((await other.toEnd()).violations).toMatchObject([{ check: 'electionSafety' }]);
  expect(page.state().unsafe).toEqual([]);
});

test('a run from another start takes the place of the shown one until it is undone', async () => {
  const page = await open();
  const { run } = page.state();
  await page.asking.ask({ start: { kind: 'rule', rule: 'votesTwice' } });
  await page.play(await page.found());
  expect((await page.toEnd()).violations).toHaveLength(1);
  page.actions.undo();
  await vi.waitFor(() => expect(page.state().run).toEqual(run));
});

test('bounds that the reader has set stay when the question changes', async () => {
  const { asking } = await open();
  await asking.ask({});
  asking.setBounds({ steps: 3 });
  await asking.setQuestion({ kind: 'staleRead' });
  const { bounds } = toModelCheckQuery(asking.useQueryForm.getState().form!);
  expect(bounds.steps).toBe(3);
  expect(bounds.reads).toBeGreaterThan(0);
});

test('a search that is stopped goes on where it was, and no worker outlives the page', async () => {
  const { asking, answers, newest, workers } = await open();
  await asking.ask(SMALL);
  await until(() => newest().progress.states > 0);
  expect([answers.stopAll(), answers.stopAll()]).toEqual([true, false]);
  const { id, progress } = newest();
  const worker = workers.alive().at(-1)!;
  const asked = worker.requests.length;
  await until(() => newest().progress.states > progress.states);
  expect([newest().phase, worker.requests.length]).toEqual(['stopped', asked]);
  answers.resume(id);
  await until(() => worker.requests.length > asked + 1);
  await asking.leave();
  expect([newest().phase, workers.alive()]).toEqual(['released', []]);
});

test('two searches run at most, and the same one is listed once', async () => {
  const { asking, all } = await open();
  await asking.ask(SMALL);
  for (const steps of [30, 31, 31]) {
    asking.setBounds({ steps });
    await asking.search();
  }
  expect(all().map(({ phase }) => phase)).toEqual(['searching', 'searching', 'released']);
  await asking.leave();
});

test('a worker that dies and a question that is refused are both told', async () => {
  const { asking, newest, workers } = await open();
  await asking.ask(SMALL);
  workers.alive().at(-1)!.crash();
  await until(() => newest().phase === 'failed');
  expect(newest().problem).toMatch(/memory/);
  await asking.ask({ question: { kind: 'expect', expect: { leeder: 'S1' } } });
  await until(() => newest().phase === 'failed');
  expect(newest().problem).toMatch(/leeder/);
});
