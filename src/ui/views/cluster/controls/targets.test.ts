import { beforeEach, describe, expect, test, vi } from 'vitest';
import { actions } from '../../../store/index.ts';
import { makeServer, sampleServers } from '../../../testing/scene.ts';
import { isSelected, runDefaultAction, targetFromKey, targetKey } from './targets.ts';

test('a target round-trips through its key', () => {
  for (const target of [
    { kind: 'server', server: 3 },
    { kind: 'message', message: 71 },
    { kind: 'link', from: 2, to: 5 },
  ] as const)
    expect(targetFromKey(targetKey(target))).toEqual(target);
  expect(targetFromKey(undefined)).toBeNull();
});

test('isSelected compares both the kind and the id', () => {
  expect(isSelected({ kind: 'server', server: 3 }, { kind: 'server', server: 3 })).toBe(true);
  expect(isSelected({ kind: 'server', server: 3 }, { kind: 'message', message: 3 })).toBe(false);
});

describe('a double click', () => {
  beforeEach(() => void vi.spyOn(actions, 'command').mockResolvedValue(''));

  test('on a server crashes it, or restarts it if it is down', async () => {
    const target = { kind: 'server', server: 2 } as const;
    await runDefaultAction(target, sampleServers);
    expect(actions.command).toHaveBeenLastCalledWith('crash', { server: 2 });
    await runDefaultAction(target, sampleServers.with(2, makeServer(2, { status: 'down' })));
    expect(actions.command).toHaveBeenLastCalledWith('restart', { server: 2 });
  });

  test('on a message delivers it', async () => {
    await runDefaultAction({ kind: 'message', message: 77 }, sampleServers);
    expect(actions.command).toHaveBeenLastCalledWith('deliver', { message: 77 });
  });
});
