import { expect, test } from 'vitest';
import { COMMANDS, defaultRun, parseCommand } from '../../../sim/index.ts';
import { BASE_SETTINGS, BASE_OPTIONS, OMITTED_ARGS, COMMAND_LETTERS, COMMAND_LAYOUTS, KEYWORDS } from './codes.ts';

const namesOf = (params: readonly { readonly name: string }[]) => params.map(({ name }) => name).sort();

test('every shape is of a command, and says or leaves out each of its parameters', () => {
  for (const [command, ...params] of COMMAND_LAYOUTS) {
    const { params: declared } = COMMANDS.find(({ id }) => id === command)!;
    const leftOut = Object.keys(OMITTED_ARGS[command] ?? {}).filter((name) => !params.includes(name));
    expect([command, ...[...params, ...leftOut].sort()]).toEqual([command, ...namesOf(declared)]);
  }
});

test('what is left out is something that the command takes', () => {
  for (const [name, given] of Object.entries(OMITTED_ARGS)) {
    const { params } = COMMANDS.find(({ id }) => id === name)!;
    const some = { server: 1, message: 1, key: 'x', value: '1', voters: [1] };
    const args = Object.fromEntries(namesOf(params).map((param) => [param, given[param] ?? some[param as 'key']]));
    expect(parseCommand({ name, args })).toMatchObject({ ok: true });
  }
});

test('there is a letter for each shape, and no shape, letter or word stands there twice', () => {
  expect(COMMAND_LETTERS.length).toBeGreaterThanOrEqual(COMMAND_LAYOUTS.length);
  for (const list of [[...COMMAND_LETTERS], KEYWORDS, COMMAND_LAYOUTS.map((shape) => shape.join(' '))]) {
    expect(new Set(list).size).toBe(list.length);
  }
});

// A difference would not be wrong, links would only be longer; and what has been removed must stay readable.
test('links tell differences from what runs begin with today', () => {
  const { servers: _, dials, ...options } = defaultRun(1).options;
  expect(BASE_OPTIONS).toEqual(options);
  expect(BASE_SETTINGS).toEqual(dials);
});
