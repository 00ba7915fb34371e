/**
 * Wrong commands must not compile. The type check fails if a line after `@ts-expect-error` is accepted, and the assertions
 * show that the types agree with the validation at run time.
 */
import { expect, test } from 'vitest';
import { startTestStore } from '../testing/test-store.ts';

test('a misspelled command name is a type error', async () => {
  const { actions } = await startTestStore();
  // @ts-expect-error The command is called `partition`.
  expect(await actions.command('partiton', { side: [[1]] })).toMatch(/Unknown command “partiton”/);
  expect(await actions.command('partition', { sides: [[1]] })).toBe('');
});

test('an unknown, missing or mistyped argument is a type error', async () => {
  const { actions } = await startTestStore();
  // @ts-expect-error The argument is called `sides`.
  expect(await actions.command('partition', { side: [[1]] })).toMatch(/Sides must be/);
  // @ts-expect-error Each side is a list.
  expect(await actions.command('partition', { sides: [1, 2] })).toMatch(/Sides must be/);
  // @ts-expect-error `server` is required.
  expect(await actions.command('crash', {})).toMatch(/Server must be/);
  // @ts-expect-error A server is a number.
  expect(await actions.command('crash', { server: 'S1' })).toMatch(/Server must be/);
  // @ts-expect-error `crash` has no such argument.
  expect(await actions.command('crash', { server: 1, force: true })).toMatch(/unknown argument “force”/);
  // @ts-expect-error `healAll` takes no arguments.
  expect(await actions.command('healAll', { server: 1 })).toMatch(/unknown argument “server”/);
});

test('a value that is not one of the choices is a type error', async () => {
  const { actions } = await startTestStore();
  // @ts-expect-error The setting is called `latency`.
  expect(await actions.command('changeSetting', { setting: 'latenci', value: 1000 })).toMatch(
    /Setting must be .*, not “latenci”/,
  );
  // @ts-expect-error The option is called `preVote`.
  expect(await actions.command('setOption', { option: 'prevote' })).toMatch(/must be .*, not “prevote”/);
  // @ts-expect-error `setRule` takes an id such as `votesTwice`, not a Figure 2 id.
  expect(await actions.command('setRule', { rule: 'RV-3', state: 'off' })).toMatch(/must be .*, not “RV-3”/);
  // @ts-expect-error Latency is not a setting of one client.
  expect(await actions.command('changeClientSetting', { setting: 'latency', value: 1 })).toMatch(
    /must be .*, not “latency”/,
  );
});

test('arguments that have a default can be omitted', async () => {
  const { state, actions } = await startTestStore();
  actions.pause();
  expect(await actions.command('write', { value: '7' })).toBe('');
  expect(state().run!.commands.at(-1)!.args).toEqual({ op: 'set', key: 'x', value: '7', target: 0 });
});
