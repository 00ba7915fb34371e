import { describe, expect, test } from 'vitest';
import { defaultRun, type Run, toRunSettings } from '../index.ts';
import { describeActions } from './action-list.ts';
import { shrinkRun } from './shrink-run.ts';

const emptyRun = defaultRun(1);
const run: Run = {
  ...emptyRun,
  options: { ...emptyRun.options, settings: toRunSettings({ loss: 100, duplication: 50 }) },
  commands: Array.from({ length: 100 }, (_, i) => ({
    at: i * 1000,
    eventsAtTime: 0,
    name: 'crash',
    args: { server: 3 },
  })),
};
const hasCommandAt = ({ commands }: Run, milliseconds: number) => commands.some(({ at }) => at === milliseconds * 1000);

describe('shrinkRun', () => {
  test('keeps only the commands and settings that the failure needs', () => {
    const shrunk = shrinkRun(run, (it) => hasCommandAt(it, 7) && hasCommandAt(it, 61) && it.options.settings.loss > 0);
    expect(describeActions(shrunk)).toEqual(['0.000 s  Loss rate: 10%.', '0.007 s  Crash S3.', '0.061 s  Crash S3.']);
  });

  test('removes a command that is needed only until another one is gone', () => {
    const shrunk = shrinkRun(
      run,
      (it) => hasCommandAt(it, 50) && (hasCommandAt(it, 90) || it.options.settings.loss === 0),
    );
    expect(describeActions(shrunk)).toEqual(['0.050 s  Crash S3.']);
  });

  test('stops after the allowed number of attempts, with a run that still fails', () => {
    let attempts = 0;
    const shrunk = shrinkRun(run, (it) => ++attempts > 0 && hasCommandAt(it, 7), { maxAttempts: 3 });
    expect([attempts, hasCommandAt(shrunk, 7), shrunk.commands.length]).toEqual([3, true, 50]);
  });
});
