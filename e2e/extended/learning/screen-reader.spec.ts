import { ScreenReader } from '../../support/screen-reader.ts';
import { speedUpClock } from '../../support/fast-clock.ts';
import { expect, test } from '../../support/test.ts';

/** Finds the number key of the announced option that matches `words`. For "2: S1 and S2." the key is 2. */
function keyOf(said: string, words: RegExp): string {
  const options = [...said.matchAll(/(\d): ([^:]+?)(?=\s\d: |\n|$)/g)];
  const [, key] = options.find(([, , text]) => words.test(text!)) ?? [];
  expect(key, `${words} among what was offered: ${said}`).toBeDefined();
  return key!;
}

test('a whole lesson from the accessibility tree and the live regions, using only the keyboard', async ({ page }) => {
  const listener = new ScreenReader(page);
  await listener.listen();
  await speedUpClock(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('#lesson/losing-a-leader');
  const start = await listener.hears(/is the leader of term/);
  // The leader and its term are announced.
  expect(start).toMatch(/S1 is the leader of term 3/);
  const tree = await listener.tree();
  expect(tree).toMatch(/heading "Lesson \d+: Replacing an unreachable leader" \[level=1\]/);
  expect(tree).toContain('Step 1 of 8');
  expect(tree).toMatch(/button "S1, leader, term 3, /);

  /** Presses the keys and returns everything announced until `words` matches. */
  const after = async (keys: readonly string[], words: RegExp) => {
    const from = (await listener.heard()).length;
    await listener.press(...keys);
    return listener.hears(words, from);
  };

  // The event and the question are announced.
  const cut = await after(['Enter'], /Predict\./);
  expect(cut).toMatch(/You partition S1 and S2 from the rest of the cluster/);
  expect(cut).toMatch(
    /Which followers no longer have their election timers reset by heartbeats\? Select all that apply\./,
  );
  // After a wrong answer, the events are announced and the observation question follows.
  const watched = await after(['3', 'Enter'], /Events since you submitted/);
  expect(watched).toMatch(/Your answer has been submitted/);
  expect(watched).toMatch(/S2 receives a heartbeat from S1/);
  expect(watched).not.toMatch(/S[345] receives? (a )?heartbeats? from S1/);
  // After a wrong observation, the events are replayed and announced again.
  const [asked = ''] = /Which followers received[^\n]*/.exec(watched) ?? [];
  const replayed = await after([keyOf(asked, /None of them/)], /Events since you submitted/);
  expect(replayed).toMatch(/That is not what happened/);
  const verdict = await after([keyOf(asked, /Only S2/)], /Not quite|Correct/);
  expect(verdict).toMatch(/Not quite\. Your answer: S3\. Correct answer: S3, S4 and S5\. Common misconception: /);

  expect(await after(['Enter'], /timer expires first/)).toMatch(
    /S4 becomes a candidate in term 4 and votes for itself/,
  );
  await after(['Enter'], /is about to reach S5/);

  const write = await after(['Enter'], /Predict\./);
  expect(write).toMatch(/a client sends the write x=8 to S1\. What happens to x=8\?/);
  const held = await after([keyOf(write, /stored but not committed/), 'Enter'], /Events since you submitted/);
  expect(held).toMatch(/S1 appends x=8 as entry 2/);
  expect(held).toMatch(/S2 appends entry 2/);
  expect(held).toMatch(/S4 becomes the leader of term 4/);
  // A correct answer is explained immediately, and the events are still announced.
  expect(held).toMatch(/Correct\. S1 has no way of knowing/);

  await after(['Enter'], /Three of the five servers have stored x=9/);
  // A log is written in a field.
  const heal = await after(['Enter'], /Predict\./);
  expect(heal).toMatch(/Enter the term of each entry/);
  await listener.press('Tab');
  await expect(page.getByRole('textbox', { name: 'Terms of the entries in S1’s log' })).toBeFocused();
  await page.keyboard.type('3 4');
  expect(await listener.tree()).toMatch(/3 4: 2 entries/);
  const submit = page.getByRole('button', { name: 'Submit answer' });
  for (let pressed = 0; pressed < 12 && !(await submit.and(page.locator(':focus')).count()); pressed++)
    await listener.press('Tab');
  const removed = await after(['Enter'], /Events since you submitted/);
  expect(removed).toMatch(/^S1 [^\n]*deletes entry 2/m);
  expect(removed).toMatch(/Correct\. Two entries conflict/);

  expect(await after(['Enter'], /can have two leaders/)).toMatch(/Only the newer leader can get new writes committed/);
  expect(await after(['Enter'], /Lesson complete/)).toMatch(/Lesson goal: Explain what an old leader/);
  expect(await listener.tree()).toContain('heading "Lesson complete"');
});
