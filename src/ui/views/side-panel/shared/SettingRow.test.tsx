import { describe, expect, test } from 'vitest';
import { MS } from '../../../../sim/util/time.ts';
import { sceneSettings } from '../../../testing/scene.ts';
import { settingVerdicts } from './SettingRow.tsx';

describe('the verdicts on the dials', () => {
  const calm = { ...sceneSettings, latency: 5 * MS, jitter: 5 * MS };
  test('elections have time, little time or none by round trip and timeout', () => {
    expect(settingVerdicts(calm).jitter).toBe(
      'A round trip takes at most 20 ms and the minimum election timeout is 150 ms, so candidates have enough time to collect votes.',
    );
    expect(settingVerdicts({ ...calm, diskLatency: 40 * MS }).jitter).toMatch(
      /^A round trip can take 100 ms.*may need several attempts/,
    );
    expect(settingVerdicts({ ...calm, latency: 150 * MS }).jitter).toMatch(
      /^A round trip takes at least 300 ms and the maximum election timeout is 300 ms, so candidates time out/,
    );
    // Most votes come sooner than the worst, so leaders are elected.
    expect(settingVerdicts({ ...calm, jitter: 150 * MS }).jitter).toMatch(
      /^A round trip can take 310 ms.*may need several attempts/,
    );
  });
  test('nothing is said where nothing is remarkable', () =>
    expect(Object.keys(settingVerdicts(calm))).toEqual(['jitter']));
  test('leaders can lose office when heartbeats come too far apart, however long each is on its way', () => {
    expect(settingVerdicts({ ...calm, heartbeatInterval: 150 * MS }).heartbeatInterval).toMatch(/arrive 155 ms apart/);
    expect(settingVerdicts({ ...calm, latency: 80 * MS }).heartbeatInterval).toBeUndefined();
  });
  test('equal timeouts split votes unless the timers jitter', () => {
    const equal = { ...calm, electionTimeoutMax: 150 * MS };
    expect(settingVerdicts(equal).electionTimeoutMax).toMatch(/split the vote/);
    expect(settingVerdicts({ ...equal, timerJitter: MS }).electionTimeoutMax).toBeUndefined();
  });
  test('loss is told in percent, and all of it as what it is', () => {
    expect(settingVerdicts({ ...calm, loss: 125 }).loss).toBe('About 12.5% of all messages are lost.');
    expect(settingVerdicts({ ...calm, loss: 1000 }).loss).toMatch(/no server can receive another server’s vote/);
  });
});
