import { describe, expect, test } from 'vitest';
import { UNREADABLE_SUFFIX, createDeviceStorage } from './device-storage.ts';
import { type FakeStorage, FakeEnvironment } from '../testing/environment.ts';

const isText = (value: unknown) => (typeof value === 'string' ? value : null);

function scene() {
  const environment = new FakeEnvironment();
  const said: string[] = [];
  const device = createDeviceStorage({
    environment,
    notices: { show: (_, text) => said.push(text) },
  });
  return { environment, storage: environment.store as FakeStorage, said, device };
}

describe('the storage of this device', () => {
  test('gives back what it was given', () => {
    const { device, said } = scene();
    expect(device.load('a', isText)).toBeNull();
    device.save('a', 'text');
    expect(device.load('a', isText)).toBe('text');
    device.remove('a');
    expect(device.load('a', isText)).toBeNull();
    expect(said).toEqual([]);
  });

  test.each(['', '{"cut', '42', 'null'])('puts %j aside, where it can still be found, and says so', (text) => {
    const { device, storage, said } = scene();
    storage.setItem('raftarium.a', text);
    expect(device.load('a', isText)).toBeNull();
    expect(storage.getItem('raftarium.a')).toBeNull();
    expect(storage.getItem(`raftarium.a${UNREADABLE_SUFFIX}`)).toBe(text);
    expect(said).toHaveLength(1);
    expect(said[0]).toContain(`raftarium.a${UNREADABLE_SUFFIX}`);
  });

  test('a list keeps what another tab has added', () => {
    const { device, storage } = scene();
    device.save('done', ['figure-8']);
    storage.setItem('raftarium.done', '["figure-8","split-vote"]');
    expect(device.save('done', ['figure-8', 'figure-7'])).toBe(true);
    expect(storage.getItem('raftarium.done')).toBe('["figure-8","split-vote","figure-7"]');
  });

  test('forbidden or full storage is said once and stops nothing', () => {
    const { device, environment, said } = scene();
    environment.store = null;
    expect(device.load('a', isText)).toBeNull();
    expect(device.save('a', 1)).toBe(false);
    device.remove('a');
    expect(said).toHaveLength(1);
  });
});
