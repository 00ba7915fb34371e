import { expect, test } from 'vitest';
import { createSavedScenarios } from './saved-scenarios.ts';

function storageOf(kept: Map<string, string>) {
  return {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => void kept.set(key, value),
    removeItem: (key: string) => void kept.delete(key),
  };
}
const saving = (kept = new Map<string, string>()) => createSavedScenarios(() => storageOf(kept));
const forbidden = createSavedScenarios(() => {
  throw new Error('forbidden');
});

test('scenarios are kept by name, and changed by name', async () => {
  const { saveScenario, fetchSavedScenarios, renameSavedScenario, removeSavedScenario } = saving();
  expect(await saveScenario(' B ', 'b')).toBe('');
  expect(await saveScenario('A', 'a')).toBe('');
  expect(await saveScenario('B', 'b2')).toBe('');
  expect(await fetchSavedScenarios()).toEqual([
    { name: 'A', text: 'a' },
    { name: 'B', text: 'b2' },
  ]);
  expect(await renameSavedScenario('A', 'B')).toBe('A saved scenario named “B” already exists.');
  expect(await renameSavedScenario('A', 'C')).toBe('');
  expect(await renameSavedScenario('A', 'D')).toBe('The saved scenario “A” no longer exists.');
  expect(await removeSavedScenario('B')).toBe('');
  expect(await fetchSavedScenarios()).toEqual([{ name: 'C', text: 'a' }]);
});

test('a scenario that is added takes the place of none', async () => {
  const { addScenario, fetchSavedScenarios } = saving();
  const long = 'x'.repeat(80);
  for (const title of ['Figure 8', 'Figure 8', 'Figure 8', long, long]) await addScenario(title, title);
  expect((await fetchSavedScenarios()).map(({ name }) => name)).toEqual([
    'Figure 8',
    'Figure 8 (2)',
    'Figure 8 (3)',
    `${'x'.repeat(76)} (2)`,
    long,
  ]);
  expect((await forbidden.addScenario('A', 'a')).problem).toMatch(/Download the scenario file/);
});

test('what another tab has saved under a name since stays beside it', async () => {
  const kept = new Map<string, string>();
  const [here, there] = [saving(kept), saving(kept)];
  await here.saveScenario('A', 'old');
  await there.fetchSavedScenarios();
  await there.saveScenario('A', 'there');
  await there.saveScenario('B', 'b');
  await here.saveScenario('A', 'here');
  expect(await there.fetchSavedScenarios()).toEqual([
    { name: 'A', text: 'here' },
    { name: 'A (2)', text: 'there' },
    { name: 'B', text: 'b' },
  ]);
});

test('a name is neither empty nor endless', async () => {
  expect(await saving().saveScenario('  ', 'x')).toBe('Enter a name for the scenario.');
  expect(await saving().saveScenario('x'.repeat(81), 'x')).toBe('The name can be at most 80 characters long.');
});

test('a draft lasts until it is empty', async () => {
  const { saveDraft, fetchDraft } = saving();
  expect(await saveDraft('{')).toBe('');
  expect(await fetchDraft()).toBe('{');
  await saveDraft('');
  expect(await fetchDraft()).toBe('');
});

test('storage that fails is said, and nothing is thrown', async () => {
  const sentence = 'Browser storage is full or unavailable. Download the scenario file to keep your work.';
  expect(await forbidden.saveScenario('A', 'a')).toBe(sentence);
  expect(await forbidden.saveDraft('a')).toBe(sentence);
  expect(await forbidden.fetchSavedScenarios()).toEqual([]);
  expect(await forbidden.fetchDraft()).toBe('');
});

test.each(['{', '{}', '[1]', '[{"name":1}]'])('what cannot be read is put aside: %s', async (text) => {
  const kept = new Map([['raftarium.scenarios', text]]);
  const { fetchSavedScenarios, saveScenario } = saving(kept);
  expect(await fetchSavedScenarios()).toEqual([]);
  await saveScenario('A', 'a');
  expect(await fetchSavedScenarios()).toEqual([{ name: 'A', text: 'a' }]);
  expect(kept.get('raftarium.scenarios.unreadable')).toBe(text);
});
