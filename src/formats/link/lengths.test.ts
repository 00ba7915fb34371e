/** @module-tag slow */
import { expect, test } from 'vitest';
import { defaultRun } from '#sim/index.ts';
import { readLink, writeRunLink } from './index.ts';
import { randomBranchedRun, randomUserHistory, toSharedRun } from './testing/random-sessions.ts';

// Links must stay short. The limits leave room, because the builds of Node compress differently.
const CHAT_MESSAGE_LENGTH = 2000;
const SITE_ADDRESS_LENGTH = 200;
const VIEW_STATE = { view: 'space-time', tab: 'rules', selection: 'S3', viewAsServer: 2 } as const;
const SEEDS = Array.from({ length: 10 }, (_, i) => i + 1);

test.each([
  [1, 140],
  [20, 300],
  [200, CHAT_MESSAGE_LENGTH - SITE_ADDRESS_LENGTH],
])('a link with %i commands and a view state fits in %i characters', async (commandCount, maxLength) => {
  for (const seed of SEEDS) {
    const sharedRun = toSharedRun(randomUserHistory(seed, commandCount), VIEW_STATE, 'Monday, group 2');
    const hash = await writeRunLink(sharedRun);
    expect(hash.length).toBeLessThanOrEqual(maxLength);
    expect(await readLink(hash)).toEqual({ kind: 'run', sharedRun });
  }
});

test('a link with 20 commands, custom settings and nine servers fits in 300 characters', async () => {
  for (const seed of SEEDS) {
    const run = defaultRun(seed * 0x10001001, 9);
    // Loss is in parts per thousand, and latency is in microseconds.
    const options = {
      ...run.options,
      noop: false,
      settings: { ...run.options.settings, loss: 100, diskLatency: 2000 },
    };
    const sharedRun = toSharedRun(randomUserHistory(seed, 20, { ...run, options }));
    expect((await writeRunLink(sharedRun)).length).toBeLessThanOrEqual(300);
  }
});

test('four branches add at most 160 characters, because shared commands are stored once', async () => {
  for (const seed of SEEDS) {
    const unbranchedLink = await writeRunLink(toSharedRun(randomUserHistory(seed, 20)));
    const branchedLink = await writeRunLink(randomBranchedRun(seed, 20, 4));
    expect(branchedLink.length - unbranchedLink.length).toBeLessThanOrEqual(160);
  }
});
