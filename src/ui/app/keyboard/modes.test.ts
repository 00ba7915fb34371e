import { describe, expect, test } from 'vitest';
import type { NetworkState } from '../../store/index.ts';
import { scene } from '../../testing/scene.ts';
import { modeLineText, pressInMode, type KeyboardMode } from './modes.ts';

const connectedCluster: { size: number; network: NetworkState } = { size: 5, network: { ...scene.network, cuts: [] } };

/** Presses the keys in order. Returns the final mode and the commands that the keys produced. */
function type(mode: KeyboardMode, chords: readonly string[], cluster = connectedCluster) {
  const commands = [];
  for (const chord of chords) {
    const next = pressInMode(mode, chord, cluster);
    if (!next) throw new Error(`${chord} means nothing to ${mode.kind}`);
    mode = next.mode;
    if (next.command) commands.push(next.command);
  }
  return { mode, commands };
}

const cut: KeyboardMode = { kind: 'cut', oneWay: false, from: 0 };
const partition: KeyboardMode = { kind: 'partition', side: [] };
const delay: KeyboardMode = { kind: 'delay', message: 7, digits: '' };

describe('cutting a link', () => {
  test('two server numbers cut the link between those servers', () =>
    expect(type(cut, ['2', '4'])).toEqual({
      mode: { kind: 'none' },
      commands: [{ name: 'cut', args: { a: 2, b: 4 } }],
    }));
  test('one-way mode cuts only the direction from the first server to the second', () =>
    expect(type({ ...cut, oneWay: true }, ['2', '4']).commands).toEqual([
      { name: 'cutOneWay', args: { from: 2, to: 4 } },
    ]));
  test('heals a link that is already cut in both directions', () =>
    expect(type(cut, ['1', '3'], { size: 5, network: scene.network }).commands).toEqual([
      { name: 'healLink', args: { a: 1, b: 3 } },
    ]));
  test('the same number twice starts over', () => expect(type(cut, ['2', '2']).mode).toEqual(cut));
  test('ignores the number of a server that does not exist', () =>
    expect(type(cut, ['2', '9']).mode).toEqual({ ...cut, from: 2 }));
  test('Esc cancels the mode', () => expect(type(cut, ['2', 'Esc'])).toEqual({ mode: { kind: 'none' }, commands: [] }));
  test('other keys are left to the normal shortcuts', () =>
    expect(pressInMode(cut, 'Space', connectedCluster)).toBeNull());
});

describe('partitioning the network', () => {
  test('numbers toggle the servers on one side, and Enter applies the partition', () =>
    expect(type(partition, ['4', '1', '3', '4', 'Enter']).commands).toEqual([
      {
        name: 'partition',
        args: {
          sides: [
            [1, 3],
            [2, 4, 5],
          ],
        },
      },
    ]));
  test.each([[[]], [['1', '2', '3', '4', '5']]])('needs a server on each side: %j', (numbers) =>
    expect(modeLineText(type(partition, [...numbers, 'Enter']).mode)).toBe(
      'A partition needs at least one server on each side.',
    ),
  );
});

describe('transferring leadership', () => {
  const transfer: KeyboardMode = { kind: 'transfer', server: 1 };
  test('a server number chooses the transfer target', () =>
    expect(type(transfer, ['3'])).toEqual({
      mode: { kind: 'none' },
      commands: [{ name: 'transfer', args: { server: 1, to: 3 } }],
    }));
  test.each(['1', '9', '0'])('ignores %s, which is not a valid target', (digit) =>
    expect(type(transfer, [digit])).toEqual({ mode: transfer, commands: [] }),
  );
});

describe('delaying a message', () => {
  test('digits set the delay in milliseconds, and Enter applies it', () =>
    expect(type(delay, ['8', '5', 'Backspace', '0', 'Enter']).commands).toEqual([
      { name: 'delay', args: { message: 7, by: 80_000 } },
    ]));
  test('the prompt asks for the delay and shows the digits typed so far', () => {
    expect(modeLineText(delay)).toMatch(/type the delay in milliseconds/);
    expect(modeLineText(type(delay, ['8', '0']).mode)).toMatch(/by 80 ms/);
  });
});

test('a status message does not consume the next key', () =>
  expect(pressInMode({ kind: 'status', text: 'x' }, '1', connectedCluster)).toBeNull());
