/**
 * Shrinks a failing run to one that is easier to understand. It uses delta debugging: it removes large groups of commands
 * first and single commands last, and keeps each change after which the run still fails.
 */
import { settingsProblem } from '../settings/contradictions.ts';
import { DEFAULT_SETTINGS, type SettingId, toRunSettings } from '../settings/settings.ts';
import type { Run } from '../state/types.ts';

export interface ShrinkOptions {
  /** The most calls of `stillFails`. It counts calls instead of seconds, so the result is the same on every machine. */
  readonly maxAttempts?: number;
}

const DEFAULT_MAX_ATTEMPTS = 1000;

/**
 * Returns the smallest failing run that it finds. The remaining commands keep their times. The simulator rejects
 * a command that no longer applies, such as a restart whose crash was removed, which is harmless.
 */
export function shrinkRun(
  run: Run,
  stillFails: (candidate: Run) => boolean,
  { maxAttempts = DEFAULT_MAX_ATTEMPTS }: ShrinkOptions = {},
): Run {
  let smallest = run;
  let attempts = 0;

  function attempt(candidate: Run): boolean {
    if (attempts >= maxAttempts) return false;
    attempts++;
    if (!stillFails(candidate)) return false;
    smallest = candidate;
    return true;
  }

  /** Starts at the end, because removing a late command leaves all earlier events as they were. */
  function removeGroups(size: number): void {
    for (let end = smallest.commands.length; end > 0; end -= size) {
      const start = Math.max(0, end - size);
      attempt({ ...smallest, commands: smallest.commands.toSpliced(start, end - start) });
    }
  }

  function resetSettings(): void {
    for (const id of Object.keys(smallest.options.settings) as SettingId[]) {
      if (smallest.options.settings[id] === DEFAULT_SETTINGS[id]) continue;
      const settings = toRunSettings({ ...smallest.options.settings, [id]: DEFAULT_SETTINGS[id] });
      if (settingsProblem(settings) === null) attempt({ ...smallest, options: { ...smallest.options, settings } });
    }
  }

  // One change can make another possible, so repeat until a whole round changes nothing.
  for (let roundStart: Run | null = null; roundStart !== smallest;) {
    roundStart = smallest;
    for (let size = smallest.commands.length; size > 1; size = Math.ceil(size / 2)) removeGroups(size);
    removeGroups(1);
    resetSettings();
  }
  return smallest;
}
