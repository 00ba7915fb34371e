import { describe, expect, test } from 'vitest';
import { MS } from '../../../../sim/util/time.ts';
import { sceneSettings } from '../../../testing/scene.ts';
import { settingVerdicts } from './SettingRow.tsx';

describe('the verdicts on the dials', () => {
  const calm = { ...sceneSettings, latency: 5 * MS, jitter: 5 * MS };
  test('elections have time, little time or none by round trip and timeout', () => {
    expect(settingVerdicts(calm).jitter).toBe(
      'Worst round trip 20 ms, shortest election timeout 150 ms: time enough to collect votes.',
    );
    expect(settingVerdicts({ ...calm, diskLatency: 40 * MS }).jitter).toMatch(
      /^Worst round trip 100 ms.*may have to repeat/,
    );
    expect(settingVerdicts({ ...calm, latency: 150 * MS }).jitter).toMatch(
      /^Shortest round trip 300 ms, longest election timeout 300 ms: no vote/,
    );
    // Most votes come sooner than the worst, so leaders are elected.
    expect(settingVerdicts({ ...calm, jitter: 150 * MS }).jitter).toMatch(
      /^Worst round trip 310 ms.*may have to repeat/,
    );
  });
  test('nothing is said where nothing is remarkable', () =>
    expect(Object.keys(settingVerdicts(calm))).toEqual(['jitter']));
  test('leaders can lose office when heartbeats come too far apart, however long each is on its way', () => {
    expect(settingVerdicts({ ...calm, heartbeatInterval: 150 * MS }).heartbeatInterval).toMatch(/up to 155 ms apart/);
    expect(settingVerdicts({ ...calm, latency: 80 * MS }).heartbeatInterval).toBeUndefined();
  });
  test('equal timeouts split votes unless the timers jitter', () => {
    const equal = { ...calm, electionTimeoutMax: 150 * MS };
    expect(settingVerdicts(equal).electionTimeoutMax).toMatch(/split the vote/);
    expect(settingVerdicts({ ...equal, timerJitter: MS }).electionTimeoutMax).toBeUndefined();
  });
  test('loss is told in percent, and all of it as what it is', () => {
    expect(settingVerdicts({ ...calm, loss: 125 }).loss).toBe('About 12.5 % of all messages never arrive.');
    expect(settingVerdicts({ ...calm, loss: 1000 }).loss).toMatch(/no server gets the vote/);
  });
});
