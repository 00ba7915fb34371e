/**
 * What numbers in links stand for. Links are for ever, so these lists only grow at their ends: nothing in them is moved,
 * changed or taken out, whatever becomes of the commands. What has no code travels by its name, and is only longer.
 */
import type { ArgValue } from '../../../sim/commands/params.ts';
import type { CommandName } from '../../../sim/index.ts';

/** A command, and those of its parameters whose values a link has, in this order. */
export type CommandLayout = readonly [command: CommandName, ...params: readonly string[]];

/** What parameters are that a shape leaves out. */
export const OMITTED_ARGS: Readonly<Record<string, Readonly<Record<string, ArgValue>>>> = {
  addServer: { as: 'voter', leader: 0 },
  changeMembers: { learners: [], leader: 0 },
  compact: { upTo: 0 },
  delay: { by: 80_000 },
  demote: { leader: 0 },
  promote: { leader: 0 },
  read: { way: 'usual', client: 1 },
  removeServer: { leader: 0 },
  replaceServer: { leader: 0 },
  restart: { lose: 'none' },
  write: { op: 'set', target: 0, client: 1 },
};

/** The position gives the letter. A command may have several shapes, one of which has all of its parameters. */
export const COMMAND_LAYOUTS: readonly CommandLayout[] = [
  ['crash', 'server'],
  ['restart', 'server'],
  ['pause', 'server'],
  ['resume', 'server'],
  ['timeout', 'server'],
  ['heartbeat', 'server'],
  ['completeWrite', 'server'],
  ['write', 'key', 'value'],
  ['cut', 'a', 'b'],
  ['cutOneWay', 'from', 'to'],
  ['healLink', 'a', 'b'],
  ['healOneWay', 'from', 'to'],
  ['partition', 'sides'],
  ['healAll'],
  ['deliver', 'message'],
  ['drop', 'message'],
  ['delay', 'message'],
  ['duplicate', 'message'],
  ['hold', 'message'],
  ['release', 'message'],
  ['setDial', 'dial', 'value'],
  ['setClock', 'clock'],
  ['write', 'op', 'key', 'value', 'target'],
  ['restart', 'server', 'lose'],
  ['setRule', 'rule', 'state'],
  ['delay', 'message', 'by'],
  ['compact', 'server'],
  ['compact', 'server', 'upTo'],
  ['transfer', 'server', 'to'],
  ['setOption', 'option', 'state'],
  ['setPreset', 'preset'],
  ['checkQuorum', 'server'],
  ['silence', 'server'],
  ['addServer'],
  ['addServer', 'as', 'leader'],
  ['removeServer', 'server'],
  ['removeServer', 'server', 'leader'],
  ['promote', 'server'],
  ['promote', 'server', 'leader'],
  ['demote', 'server'],
  ['demote', 'server', 'leader'],
  ['replaceServer', 'server'],
  ['replaceServer', 'server', 'leader'],
  ['changeMembers', 'voters'],
  ['changeMembers', 'voters', 'learners', 'leader'],
  ['write', 'op', 'key', 'value', 'target', 'client'],
  ['read', 'key', 'target'],
  ['read', 'key', 'way', 'target', 'client'],
];

/** The letter of a shape is at the same position. */
export const COMMAND_LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Words that options and choices are made of. The position is the code; what is not listed travels as it is. */
export const KEYWORDS: readonly string[] = [
  'set',
  'delete',
  'increment',
  'manual',
  'auto',
  'noop',
  'fastBacktrack',
  'maxEntries',
  'latency',
  'jitter',
  'loss',
  'duplication',
  'electionTimeoutMin',
  'electionTimeoutMax',
  'heartbeatInterval',
  'diskLatency',
  'timerJitter',
  'unsafe',
  'none',
  'vote',
  'term',
  'logtail',
  'all',
  'on',
  'off',
  'writeJitter',
  'askWithin',
  'preVote',
  'checkQuorum',
  'stickiness',
  'writeRate',
  'compactAfter',
  'paper',
  'etcd',
  'hashicorp',
  'voter',
  'learner',
  'membersAtApply',
  'usual',
  'any',
  'leader',
  'log',
  'readIndex',
  'lease',
  'follower',
  'reads',
  'sessions',
  'leases',
  'clients',
  'readRate',
  'retries',
];

/** The options that a link tells differences from: what `defaultRun` gave when the first link was made. */
export const BASE_OPTIONS: Readonly<Record<string, unknown>> = { noop: true, fastBacktrack: true, maxEntries: 64 };

/** Likewise the dials. */
export const BASE_SETTINGS: Readonly<Record<string, unknown>> = {
  latency: 5000,
  jitter: 5000,
  loss: 0,
  duplication: 0,
  electionTimeoutMin: 150_000,
  electionTimeoutMax: 300_000,
  heartbeatInterval: 75_000,
  diskLatency: 0,
  timerJitter: 0,
};
