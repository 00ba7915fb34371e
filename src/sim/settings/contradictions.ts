import { MS } from '../util/time.ts';
import type { Settings } from './settings.ts';

/** Returns an error message if the settings contradict each other, otherwise null. */
export function settingsProblem(settings: Pick<Settings, 'electionTimeoutMin' | 'electionTimeoutMax'>): string | null {
  const { electionTimeoutMin, electionTimeoutMax } = settings;
  if (electionTimeoutMin <= electionTimeoutMax) return null;
  return (
    `The minimum election timeout (${electionTimeoutMin / MS} ms) must not be longer than ` +
    `the maximum election timeout (${electionTimeoutMax / MS} ms).`
  );
}
