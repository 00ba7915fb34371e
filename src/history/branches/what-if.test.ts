import { expect, test } from 'vitest';
import { MS } from '../../sim/util/time.ts';
import {
  issueOnBranch,
  advance,
  branchInfos,
  canRedo,
  canUndo,
  createBranches,
  createHistory,
  endMoment,
  type History,
  issueCommand,
  serializeBranches,
  MAX_BRANCHES,
  shownHistory,
  redo,
  seekTime,
  showBranch,
  undo,
} from '../index.ts';
import { defaultRun, messagesInFlight, type Run, stateHash } from '../../sim/index.ts';
import { replayWith } from './what-if.ts';
import { restoreBranches } from './restore.ts';

const never = () => false;
const handRun: Run = { ...defaultRun(1, 3), clock: 'manual' };
const offRun: Run = { ...handRun, options: { ...handRun.options, unsafe: ['votesTwice', 'commitsByCount'] } };

function hand(run: Run) {
  const history = createHistory(run);
  advance(history, 0);
  const act: typeof issueCommand = (_, name, args) => {
    advance(history, history.world.now + MS);
    return issueCommand(history, name, args);
  };
  const deliver = (from: number, to: number) => {
    const message = messagesInFlight(history.world).find((one) => one.from === from && one.to === to)!;
    act(history, 'deliver', { message: message.id });
  };
  return { history, act, deliver };
}

/** S2 votes for both candidates of term 1, so that both lead it. `before`: what is done first. */
function twoLeaders(run: Run, before: (act: typeof issueCommand, history: History) => void = () => undefined): History {
  const { history, act, deliver } = hand(run);
  issueCommand(history, 'timeout', { server: 1 });
  issueCommand(history, 'timeout', { server: 3 });
  before(act, history);
  deliver(1, 2);
  deliver(2, 1);
  deliver(3, 2);
  deliver(2, 3);
  return history;
}

const namesOf = (history: History) =>
  history.end.run.commands.map(
    ({ name, args, at, after }) => `${name} ${Object.values(args).join(' ')} ${at}.${after}`,
  );

test('off from the start: the branch switches it on first, then the same is done, and nothing breaks', () => {
  const history = twoLeaders(offRun);
  expect(history.world.violations.length).toBe(1);
  const branches = createBranches(history);
  seekTime(history, 2 * MS);
  expect(replayWith(branches, 'votesTwice', never)).toEqual({ ok: true });
  const line = shownHistory(branches);
  expect(line.world.unsafe).toEqual(['commitsByCount']);
  expect(line.end.violations.length).toBe(0);
  expect(line.world.now).toBe(2 * MS);
  expect(endMoment(line).now).toBe(endMoment(history).now);
  // What was done in the instant of the switch comes one event later; all else stands where it stood.
  const [first, second, third, ...others] = namesOf(line);
  expect([first, second, third]).toEqual(['setRule votesTwice on 0.3', 'timeout 1 0.4', 'timeout 3 0.5']);
  expect(others).toEqual(namesOf(history).slice(2));
  expect(branchInfos(branches)[1]).toMatchObject({
    id: 2,
    parent: 1,
    fork: { events: 3, now: 0 },
    firstCommand: { name: 'setRule' },
  });
});

test('switched off on the way: the branch parts there, and does not', () => {
  const history = twoLeaders(handRun, (act, line) => {
    act(line, 'setRule', { rule: 'votesTwice', state: 'off' });
    // In the very same instant.
    issueCommand(line, 'crash', { server: 2 });
    issueCommand(line, 'restart', { server: 2 });
  });
  expect(history.world.violations.length).toBe(1);
  const branches = createBranches(history);
  expect(replayWith(branches, 'votesTwice', never)).toEqual({ ok: true });
  const line = shownHistory(branches);
  expect(line.end.violations.length).toBe(0);
  expect(namesOf(line)).toEqual(
    namesOf(history)
      .filter((name) => !name.startsWith('setRule'))
      .map((name) =>
        name.endsWith(`${MS}.1`) || name.endsWith(`${MS}.2`) ? name.replace(/\d$/, (d) => `${+d - 1}`) : name,
      ),
  );
  expect(branchInfos(branches)[1]).toMatchObject({ fork: { events: 5, now: MS }, firstCommand: null });
});

/** S3 is cut off for two seconds. */
function awayAndBack(change: readonly (readonly [ms: number, state: 'on' | 'off'])[]): History {
  const history = createHistory(defaultRun(2, 3));
  const acts = [
    [400, 'partition', { sides: [[1, 2], [3]] }],
    [2400, 'healAll', {}],
    ...change.map(([ms, state]) => [ms, 'setOption', { option: 'preVote', state }] as const),
  ] as const;
  for (const [ms, name, args] of [...acts].sort((a, b) => a[0] - b[0])) {
    advance(history, ms * MS);
    issueCommand(history, name, args);
  }
  advance(history, 3000 * MS);
  return history;
}
const termsAtEnd = (history: History) => history.end.nodes.map(({ server }) => server.persistent.currentTerm);

test('an option: the same is done with it on, from the start, or from where it was switched off', () => {
  const history = awayAndBack([]);
  expect(Math.min(...termsAtEnd(history))).toBeGreaterThan(5);
  const branches = createBranches(history);
  expect(replayWith(branches, 'preVote', never)).toEqual({ ok: true });
  expect(termsAtEnd(shownHistory(branches))).toEqual([1, 1, 1]);
  expect(branchInfos(branches)[1]!.firstCommand).toMatchObject({
    name: 'setOption',
    args: { option: 'preVote', state: 'on' },
  });
  expect(canUndo(branches)).toEqual({ kind: 'replay', turnedOn: 'preVote' });

  const left = createBranches(
    awayAndBack([
      [100, 'on'],
      [300, 'off'],
    ]),
  );
  expect(replayWith(left, 'preVote', never)).toEqual({ ok: true });
  expect(branchInfos(left)[1]).toMatchObject({ fork: { now: 300 * MS }, firstCommand: null });
  expect(termsAtEnd(shownHistory(left))).toEqual([1, 1, 1]);
  expect(replayWith(left, 'preVote', never)).toEqual({ ok: false, problem: 'isOn' });
});

test('such a branch can be kept and had again', () => {
  const branches = createBranches(twoLeaders(offRun));
  replayWith(branches, 'votesTwice', never);
  const again = restoreBranches(offRun, serializeBranches(branches), never)!.branches;
  expect(stateHash(shownHistory(again).end)).toBe(stateHash(shownHistory(branches).end));
});

test.each(['manual', 'auto'] as const)('undo takes the whole replay back, redo has it again: %s clock', (clock) => {
  const history = clock === 'manual' ? twoLeaders(offRun) : createHistory({ ...offRun, clock });
  if (clock === 'auto') {
    advance(history, 900 * MS);
    issueCommand(history, 'crash', { server: 2 });
    advance(history, 1500 * MS);
  }
  const branches = createBranches(history);
  seekTime(history, clock === 'manual' ? 3 * MS : 1000 * MS);
  const told = () => [
    stateHash(shownHistory(branches).world),
    branches.shown,
    branchInfos(branches).map(({ id }) => id),
  ];
  const before = told();
  replayWith(branches, 'votesTwice', never);
  seekTime(shownHistory(branches), 2 * MS);
  const replayed = told();
  expect(canUndo(branches)).toEqual({ kind: 'replay', turnedOn: 'votesTwice' });
  expect([undo(branches), told()]).toEqual([true, before]);
  expect(canRedo(branches)).toEqual({ kind: 'replay', turnedOn: 'votesTwice' });
  expect([redo(branches), told()]).toEqual([true, replayed]);
  expect(canRedo(branches)).toBe(null);
});

test('what was done in a replay is taken back before it, and a branch that came from it stays', () => {
  const branches = createBranches(twoLeaders(offRun));
  replayWith(branches, 'votesTwice', never);
  issueOnBranch(branches, 'crash', { server: 2 });
  expect(canUndo(branches)).toMatchObject({ kind: 'command', command: { name: 'crash' } });
  undo(branches);
  expect(canUndo(branches)).toMatchObject({ kind: 'replay' });
  seekTime(shownHistory(branches), 2 * MS);
  issueOnBranch(branches, 'crash', { server: 3 });
  issueOnBranch(branches, 'crash', { server: 1 });
  undo(branches);
  showBranch(branches, 2);
  undo(branches);
  expect(branches.shown).toBe(1);
  expect(branchInfos(branches).map(({ id, parent }) => [id, parent])).toEqual([
    [1, 0],
    [2, 1],
    [3, 2],
  ]);
});

test('where the rule is on, or there are too many branches, it says so', () => {
  const branches = createBranches(twoLeaders(handRun, () => undefined));
  expect(replayWith(branches, 'votesTwice', never)).toEqual({ ok: false, problem: 'isOn' });
  const many = createBranches(twoLeaders(offRun));
  many.list = Array.from({ length: MAX_BRANCHES }, (_, i) => ({ ...many.list[0]!, id: i + 1 }));
  expect(replayWith(many, 'votesTwice', never)).toEqual({ ok: false, problem: 'tooManyBranches' });
});
