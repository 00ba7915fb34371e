import { expect, test } from 'vitest';
import { slideSourceOf } from '#workers/simulation/story-text/automatic-slides.ts';
import { crash, HEAL, isolate, tellLive, tellStory, textOf, type Told, write } from '../../testing/told-slides.ts';
import { tellContinuation } from './continuation-slide.ts';

function continuationOf({ history }: Told) {
  const slide = tellContinuation(slideSourceOf(history, [], undefined));
  return slide && textOf(slide);
}

test('a run that was shared before its outcome gets it, and keeps its title', () => {
  const told = tellLive([crash(1), 5]);
  expect(continuationOf(told)).toMatch(
    /^If the run continues, S\d wins the election \| S\d timed out after the leader S1 crashed/,
  );
  expect(told.title).toBe('The leader S1 crashes');
  expect(continuationOf(tellLive([isolate(1), write('1'), 600, HEAL]))).toMatch(
    /^If the run continues, S1 .*deletes x=1/,
  );
});

test('a run without a majority says what would change that, and what becomes of a client', () => {
  const reason = 'No majority: only 2 of 5 servers are up. That lasts until a fault is repaired.';
  const crashes = [crash(2), crash(3), crash(4)];
  expect(continuationOf(tellLive(crashes))).toBe(`If the run continues, no new write can be committed | ${reason}`);
  expect(continuationOf(tellLive([...crashes, write('1'), 50]))).toMatch(
    new RegExp(`^If the run continues, client C1 gives up waiting for x=1 .* ${reason}$`),
  );
});

test('leaders that keep being unseated are told only if the recording doesn’t end on that', () => {
  const removal = ['removeServer', { server: 2 }] as const;
  expect(continuationOf(tellLive([removal, 100]))).toMatch(
    /^If the run continues, leaders keep being unseated .* in the next 3 s/,
  );
  expect(continuationOf(tellLive([removal, 2500]))).toBeNull();
});

test('there is none if nothing more is decided, without an action, or for steps', () => {
  expect(continuationOf(tellLive([crash(1), 1000]))).toBeNull();
  expect(continuationOf(tellLive([crash(2)]))).toBeNull();
  expect(continuationOf(tellLive([isolate(2), 10]))).toBeNull();
  expect(continuationOf(tellLive([]))).toBeNull();
  expect(continuationOf(tellStory('elect S1', 'crash S1'))).toBeNull();
});
