/** @module-tag slow */
import { describe, expect, test } from 'vitest';
import { plainText } from '../../../narration/core/parts.ts';
import { sentencesOf, spokenSentence } from '../../../narration/events/event-sentence.ts';
import { headlineOf } from '../../../narration/state/headline.ts';
import { describeEvent } from '../../../history/index.ts';
import {
  type CommandName,
  createWorld,
  defaultRun,
  executeCommand,
  forkWorld,
  takeEvent,
  type World,
} from '../../../sim/index.ts';
import { pageViewOf } from '../testing/page-view.ts';

// Checks the narration of frames in real runs with all kinds of faults. Each claim in a headline must be true of the current
// state and of what follows from it.

/** A random number generator of the test's own: faults shall differ from the world's draws. */
function dice(seed: number): (below: number) => number {
  let state = seed * 2654435761 + 1;
  return (below) => {
    state = (Math.imul(state ^ (state >>> 15), 0x2c1b3c6d) + 0x9e3779b9) >>> 0;
    return (state >>> 8) % below;
  };
}

function disturb(world: World, roll: (below: number) => number): void {
  const size = world.nodes.length;
  const some = () => 1 + roll(size);
  const other = (id: number) => 1 + ((id - 1 + 1 + roll(Math.max(1, size - 1))) % size);
  const a = some();
  const acts: [CommandName, Parameters<typeof executeCommand>[2]][] = [
    ['crash', { server: a }],
    ['crash', { server: a }],
    ['restart', { server: a }],
    ['restart', { server: a }],
    ['pause', { server: a }],
    ['resume', { server: a }],
    ['timeout', { server: a }],
    ['timeout', { server: a }],
    ['cut', { a, b: other(a) }],
    ['cutOneWay', { from: a, to: other(a) }],
    ['partition', { sides: [[a]] }],
    ['healAll', {}],
    ['write', { op: 'set', key: 'x', value: '1', target: 0 }],
  ];
  executeCommand(world, ...acts[roll(acts.length)]!);
}

const won = (world: World): Set<number> => {
  const terms = new Set<number>();
  for (const { server } of world.nodes)
    if (server.volatile.role.name === 'leader') terms.add(server.persistent.currentTerm);
  return terms;
};

/** The terms that get a leader if nobody touches the run for so long. */
function winsUntouched(world: World, events: number): Set<number> {
  const future = forkWorld(world);
  const terms = new Set<number>();
  for (let i = 0; i < events; i++) {
    if (takeEvent(future) === null) break;
    for (const term of won(future)) terms.add(term);
  }
  return terms;
}

describe.each([1, 2, 3, 4, 5, 7])('with %i servers', (size) => {
  test.each([0, 1, 2, 3, 4, 5, 6, 7])('the headline is true at every event, seed %i', (seed) => {
    const run = defaultRun(seed, size);
    const dials = { ...run.options.dials, loss: 20 * (seed % 3), diskLatency: seed % 2 === 0 ? 4000 : 0 };
    const world = createWorld({ ...run, options: { ...run.options, dials } });
    const roll = dice(seed * 31 + size);
    for (let boots = 0; boots < size; boots++) takeEvent(world);
    const led = new Map<number, number>();
    const seen = new Set<string>();
    for (let i = 0; i < 600; i++) {
      if (roll(6) === 0) disturb(world, roll);
      else if (takeEvent(world) === null) disturb(world, roll);
      for (const { id, server } of world.nodes)
        if (server.volatile.role.name === 'leader') led.set(server.persistent.currentTerm, id);

      const { text, support } = headlineOf(pageViewOf(world));
      const before = won(world);
      const number = Number(/term (\d+)/.exec(text)?.[1] ?? -1);
      if (text.startsWith('Split vote')) expect(led.has(number), text).toBe(false);
      if (/no server can win/i.test(support) && !seen.has(text + world.nodes.map((n) => n.status).join())) {
        seen.add(text + world.nodes.map((n) => n.status).join());
        for (const term of winsUntouched(world, 400)) expect(before, text).toContain(term);
      }
      if (/can’t win/.test(text) && !seen.has(text)) {
        seen.add(text);
        const id = Number(/S(\d+)/.exec(text)![1]);
        expect(led.get(number), text).not.toBe(id);
        const future = forkWorld(world);
        for (let k = 0; k < 400 && takeEvent(future) !== null; k++) {
          const { server } = future.nodes[id - 1]!;
          if (server.volatile.role.name === 'leader') expect(server.persistent.currentTerm, text).not.toBe(number);
        }
      }
    }
  });
});

test('every event of a disturbed run has a well-formed sentence', () => {
  const world = createWorld(defaultRun(9));
  const roll = dice(9);
  const told = new Set<string>();
  for (let i = 0; i < 4000; i++) {
    const event = roll(8) === 0 ? executeCommand(world, ...randomCommand(roll)) : takeEvent(world);
    if (event === null) continue;
    for (const sentence of sentencesOf(describeEvent(event))) {
      const text = plainText(spokenSentence(sentence));
      told.add(text.replace(/\d+/g, '#'));
      expect(text).not.toMatch(/undefined|NaN|S0|!|Infinity/);
    }
  }
  expect(told.size).toBeGreaterThan(40);
});

function randomCommand(roll: (below: number) => number): [CommandName, Parameters<typeof executeCommand>[2]] {
  const server = 1 + roll(5);
  const message = 1 + roll(3000);
  const all: [CommandName, Parameters<typeof executeCommand>[2]][] = [
    ['crash', { server }],
    ['restart', { server }],
    ['pause', { server }],
    ['resume', { server }],
    ['timeout', { server }],
    ['heartbeat', { server }],
    ['cutOneWay', { from: server, to: 1 + (server % 5) }],
    ['healAll', {}],
    ['drop', { message }],
    ['delay', { message, by: 80_000 }],
    ['write', { op: 'increment', key: 'n', target: 0 }],
    ['write', { op: 'set', key: 'x', value: '7', target: server }],
    ['setDial', { dial: 'loss', value: 100 }],
  ];
  return all[roll(all.length)]!;
}
