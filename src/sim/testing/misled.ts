/** Lines in which clients are told something wrong. S1 leads first in each of them. */
import { advance, type CommandArgs, createHistory, defaultRun, type History, issue } from '../index.ts';
import { MS } from './lives.ts';

/** A command, or so many milliseconds. */
export type Step = readonly [name: string, args: CommandArgs] | number;

export function live(history: History, steps: readonly Step[]): History {
  for (const step of steps) {
    if (typeof step === 'number') advance(history, history.world.now + step * MS);
    else if (issue(history, ...step).refusal !== null) throw new Error(`${step[0]} is refused.`);
  }
  return history;
}

export const lineOf = (steps: readonly Step[], seed = 1): History =>
  live(createHistory(defaultRun(seed)), [1, ['timeout', { server: 1 }], 60, ...steps]);

export const set = (value: string, target: number, client = 1): Step => [
  'write',
  { op: 'set', key: 'x', value, target, ...(client > 1 && { client }) },
];
export const get = (way: string, target: number): Step => ['read', { key: 'x', way, target }];
export const dial = (id: string, value: number): Step => ['setDial', { dial: id, value }];
export const ruleOff = (rule: string): Step => ['setRule', { rule, state: 'off' }];
export const CUT_OFF: Step = [
  'partition',
  {
    sides: [
      [1, 2],
      [3, 4, 5],
    ],
  },
];

/** C2 writes at a new leader, then C1 reads at the old one. */
export const readAtOldLeader = (way: string): Step[] => [
  set('1', 1),
  60,
  CUT_OFF,
  ['timeout', { server: 3 }],
  30,
  set('2', 3, 2),
  45,
  get(way, 1),
  30,
];

/** The answer to an increment is lost, and C1 sends it again. */
export const INCREMENT_AGAIN: readonly Step[] = [
  dial('retries', 1),
  dial('clientTimeout', 100 * MS),
  set('1', 1),
  100,
  ['write', { op: 'increment', key: 'x', value: '', target: 1 }],
  12,
  ['cutClient', { servers: [1] }],
  60,
  ['cutClient', { servers: [] }],
  150,
];

/** Four clients at work on a network that loses and parts. */
export const busy = (way: string, retries: number): Step[] => [
  ['setReads', { way }],
  dial('clients', 4),
  dial('writeRate', 12),
  dial('readRate', 12),
  dial('clientTimeout', 80 * MS),
  ...(retries > 0 ? [dial('retries', retries)] : []),
  300,
  dial('loss', 150),
  900,
  CUT_OFF,
  600,
  ['healAll', {}],
  500,
];
