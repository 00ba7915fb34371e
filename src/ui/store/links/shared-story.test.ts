import { describe, expect, test, vi } from 'vitest';
import { readLink, type SharedRun } from '../../../formats/link/index.ts';
import { readStoredRun } from '../run/stored-run.ts';
import type { State } from '../state.ts';
import { flushPromises } from '../testing/environment.ts';
import { type TestStore, startTestStore } from '../testing/test-store.ts';

// What somebody tells and asks with a run, and what others get of it by its link alone.

const until = (holds: () => void) => vi.waitFor(holds, { timeout: 20_000 });
const open = (hash: string) => startTestStore((environment) => (environment.hash = hash.replace(/^#/, '')));
const storyIn = (state: State) => state.scenario!.story;

/** At the first question of a scenario, where its answer has not happened yet. */
async function atQuestion(name: string): Promise<TestStore> {
  const scene = await open(name);
  const asked = storyIn(scene.state()).find(({ question }) => question !== null)!;
  scene.actions.seekMoment(asked.moment);
  await until(() => expect(scene.state().events).toBe(asked.moment.events));
  return scene;
}

async function sharedBy({ actions }: TestStore, opensAt: 'question' | 'moment'): Promise<[string, SharedRun]> {
  const { hash } = (await actions.fetchLink(opensAt))!;
  const address = await readLink(hash);
  if (address.kind !== 'run') throw new Error(`The link is no run: ${hash}`);
  return [hash, address.shared];
}

describe('a question for others', () => {
  test('holds nothing that comes later, nor which answer is right, nor why', async () => {
    const teacher = await atQuestion('minority-partition');
    const { run, events } = teacher.state();
    const { question } = storyIn(teacher.state()).find((step) => step.question !== null)!;
    const [, shared] = await sharedBy(teacher, 'question');
    expect(shared.moment).toEqual(shared.end);
    expect(shared.moment.events).toBe(events);
    expect(shared.run.commands.length).toBeLessThan(run!.commands.length);
    expect(shared.run.commands).toEqual(run!.commands.slice(0, shared.run.commands.length));
    const asked = shared.story!.at(-1) as Exclude<SharedRun['story'], string | undefined>[number];
    expect(asked.question!.text).toBe(question!.text);
    expect(asked.question!.answers).toEqual(question!.answers.map(({ text }) => ({ text, right: false, because: '' })));
    expect(JSON.stringify(shared)).not.toContain(question!.answers.find(({ right }) => right)!.because);
  });

  test('is answered without a verdict, and then the run is the student’s own', async () => {
    const [hash, { moment }] = await sharedBy(await atQuestion('minority-partition'), 'question');
    const { actions, state, environment } = await open(hash);
    await until(() => expect(state().lesson?.position.phase).toBe('asking'));
    expect(state()).toMatchObject({ events: moment.events, end: moment, hold: moment, playing: false });
    await environment.pass(1000);
    expect(environment.hash).toBe(hash.slice(1));
    actions.draftAnswer({ kind: 'choice', option: 1 });
    actions.submitAnswer();
    expect(state().lesson).toMatchObject({ position: { phase: 'ended' }, grade: null });
    expect(state().progress.answers).toEqual([]);
    actions.leaveLesson();
    await until(() => expect(state()).toMatchObject({ lesson: null, hold: null }));
    await actions.command('healAll', {});
    expect(state().run!.commands.at(-1)).toMatchObject({ name: 'healAll' });
  });

  test('is there for a class that is asked, too', async () => {
    const teacher = await atQuestion('minority-partition');
    await teacher.actions.openScenarioAsLesson();
    await until(() => expect(teacher.state().lesson?.position.phase).toBe('asking'));
    const { question } = teacher.state().lesson!.lesson.steps[teacher.state().lesson!.position.step]!;
    const [, shared] = await sharedBy(teacher, 'question');
    expect(shared.story).toMatchObject([{ moment: shared.end, question: { text: question!.text } }]);
    // What is kept of the run while it is presented tells its notes, too.
    teacher.environment.leave();
    expect(teacher.storage.load('run', readStoredRun)!.scenario!.story.length).toBeGreaterThan(1);
  });
});

describe('notes and questions', () => {
  test('of a scenario of one’s own travel with its answers, and a class can be asked them', async () => {
    const author = await atQuestion('minority-partition');
    const text = await author.actions.fetchScenarioText('Mine');
    expect(await author.actions.openScenarioText(text.replace(/"title": .*/, '"title": "Mine",'))).toEqual([]);
    await flushPromises();
    const [hash, shared] = await sharedBy(author, 'moment');
    expect(shared.story).toHaveLength(storyIn(author.state()).length);
    const { actions, state } = await open(hash);
    const told = ({ moment, note, question }: ReturnType<typeof storyIn>[number]) => [moment, note, question?.answers];
    expect(state().scenario).toMatchObject({ name: '', title: 'Mine' });
    expect(storyIn(state()).map(told)).toEqual(storyIn(author.state()).map(told));
    await actions.openScenarioAsLesson();
    await until(() => expect(state().lesson?.lesson.title).toBe('Mine'));
  });

  test('of a scenario of the library are there after an act of one’s own as well', async () => {
    const author = await atQuestion('minority-partition');
    await author.actions.command('healAll', {});
    const [hash, shared] = await sharedBy(author, 'moment');
    expect(shared.story).toBe('minority-partition');
    const { state } = await open(hash);
    expect(state().scenario).toEqual(author.state().scenario);
  });
});
