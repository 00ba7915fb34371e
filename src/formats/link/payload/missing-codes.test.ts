import { expect, test } from 'vitest';
import { defaultRun, parseRun, type RunCommand } from '../../../sim/index.ts';
import { decodeCommands, encodeCommands } from './commands.ts';
import { type CommandLayout, COMMAND_LAYOUTS } from './codes.ts';

// As if these two had been added after the first links.
const isNew = ([command]: CommandLayout): boolean => command === 'delay' || command === 'partition';
const shapes = COMMAND_LAYOUTS.map((shape): CommandLayout => (isNew(shape) ? ['healAll'] : shape));

test('a command that no letter stands for travels by its name, with all that it has', () => {
  const commands: RunCommand[] = [
    { at: 5, after: 0, name: 'partition', args: { sides: [[1, 2], [3]] } },
    { at: 5, after: 1, name: 'crash', args: { server: 2 } },
    { at: 900, after: 0, name: 'delay', args: { message: 7, by: 2000 } },
  ];
  expect(parseRun({ ...defaultRun(1, 3), commands }).ok).toBe(true);
  expect(decodeCommands(encodeCommands(commands, 0, shapes), 0, shapes)).toEqual(commands);
});

test('one that this version does not know says so', () => {
  const delay: RunCommand = { at: 1, after: 0, name: 'delay', args: { message: 7, by: 2000 } };
  const unknown = encodeCommands([delay], 0, shapes).replace('delay', 'relay');
  expect(() => decodeCommands(unknown, 0)).toThrow(/an unknown action/);
});
