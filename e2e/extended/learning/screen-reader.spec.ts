import { ScreenReader } from '../../support/screen-reader.ts';
import { speedUpClock } from '../../support/fast-clock.ts';
import { expect, test } from '../../support/test.ts';

/** Finds the number key of the announced option that matches `pattern`. For "2: S1 and S2." the key is 2. */
function keyOf(announced: string, pattern: RegExp): string {
  const options = [...announced.matchAll(/(\d): ([^:]+?)(?=\s\d: |\n|$)/g)];
  const [, key] = options.find(([, , text]) => pattern.test(text!)) ?? [];
  expect(key, `${pattern} matches an option in: ${announced}`).toBeDefined();
  return key!;
}

test('a whole lesson can be completed with only the keyboard, the accessibility tree and the live regions', async ({
  page,
}) => {
  const screenReader = new ScreenReader(page);
  await screenReader.listen();
  await speedUpClock(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('#lesson/losing-a-leader');
  const start = await screenReader.waitForAnnouncement(/is the leader of term/);
  // The leader and its term are announced.
  expect(start).toMatch(/S1 is the leader of term 3/);
  const tree = await screenReader.tree();
  expect(tree).toMatch(/heading "Lesson \d+: Replacing an unreachable leader" \[level=1\]/);
  expect(tree).toContain('Step 1 of 8');
  expect(tree).toMatch(/button "S1, leader, term 3, /);

  /** Presses the keys and returns everything announced until `pattern` matches. */
  const pressAndListen = async (keys: readonly string[], pattern: RegExp) => {
    const from = (await screenReader.announcements()).length;
    await screenReader.press(...keys);
    return screenReader.waitForAnnouncement(pattern, from);
  };

  // The event and the question are announced.
  const cut = await pressAndListen(['Enter'], /Predict\./);
  expect(cut).toMatch(/You partition S1 and S2 from the rest of the cluster/);
  expect(cut).toMatch(
    /Which followers no longer have their election timers reset by heartbeats\? Select all that apply\./,
  );
  // After a wrong answer, the events are announced and the observation question follows.
  const watched = await pressAndListen(['3', 'Enter'], /Events since you submitted/);
  expect(watched).toMatch(/Your answer has been submitted/);
  expect(watched).toMatch(/S2 receives a heartbeat from S1/);
  expect(watched).not.toMatch(/S[345] receives? (a )?heartbeats? from S1/);
  // After a wrong observation, the events are replayed and announced again.
  const [observationQuestion = ''] = /Which followers received[^\n]*/.exec(watched) ?? [];
  const replayed = await pressAndListen([keyOf(observationQuestion, /None of them/)], /Events since you submitted/);
  expect(replayed).toMatch(/That is not what happened/);
  const verdict = await pressAndListen([keyOf(observationQuestion, /Only S2/)], /Not quite|Correct/);
  expect(verdict).toMatch(/Not quite\. Your answer: S3\. Correct answer: S3, S4 and S5\. Common misconception: /);

  expect(await pressAndListen(['Enter'], /timer expires first/)).toMatch(
    /S4 becomes a candidate in term 4 and votes for itself/,
  );
  await pressAndListen(['Enter'], /is about to reach S5/);

  const write = await pressAndListen(['Enter'], /Predict\./);
  expect(write).toMatch(/a client sends the write x=8 to S1\. What happens to x=8\?/);
  const afterWrite = await pressAndListen(
    [keyOf(write, /stored but not committed/), 'Enter'],
    /Events since you submitted/,
  );
  expect(afterWrite).toMatch(/S1 appends x=8 as entry 2/);
  expect(afterWrite).toMatch(/S2 appends entry 2/);
  expect(afterWrite).toMatch(/S4 becomes the leader of term 4/);
  // A correct answer is explained immediately, and the events are still announced.
  expect(afterWrite).toMatch(/Correct\. S1 has no way of knowing/);

  await pressAndListen(['Enter'], /Three of the five servers have stored x=9/);
  // This question is answered by typing a log into a text field.
  const heal = await pressAndListen(['Enter'], /Predict\./);
  expect(heal).toMatch(/Enter the term of each entry/);
  await screenReader.press('Tab');
  await expect(page.getByRole('textbox', { name: 'Terms of the entries in S1’s log' })).toBeFocused();
  await page.keyboard.type('3 4');
  expect(await screenReader.tree()).toMatch(/3 4: 2 entries/);
  const submit = page.getByRole('button', { name: 'Submit answer' });
  for (let pressed = 0; pressed < 12 && !(await submit.and(page.locator(':focus')).count()); pressed++)
    await screenReader.press('Tab');
  const afterHeal = await pressAndListen(['Enter'], /Events since you submitted/);
  expect(afterHeal).toMatch(/^S1 [^\n]*deletes entry 2/m);
  expect(afterHeal).toMatch(/Correct\. Two entries conflict/);

  expect(await pressAndListen(['Enter'], /can have two leaders/)).toMatch(
    /Only the newer leader can get new writes committed/,
  );
  expect(await pressAndListen(['Enter'], /Lesson complete/)).toMatch(/Lesson goal: Explain what an old leader/);
  expect(await screenReader.tree()).toContain('heading "Lesson complete"');
});
