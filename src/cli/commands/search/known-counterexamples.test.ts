import { afterAll, expect, test } from 'vitest';
import { sweptSearches } from '#dev/testing/release/swept-content.ts';
import { getRuleNecessity } from '#model-checker/index.ts';
import { DISABLED_RULE_IDS } from '#raft/disabled-rules/index.ts';
import { callCli, createTempFolder } from '../../testing/session.ts';

const SAFETY = 'Can a safety property be violated?';
const STALE_READ = 'Can a client read a stale value?';
const folder = createTempFolder();
afterAll(() => folder.remove());

const search = (start: string, ...args: readonly string[]) => callCli('search', ...start.split(' '), ...args);

test('finds a violation that needs a delayed message', async () => {
  const { code, out } = await search('--servers 3 --unsafe countsLateVotes', '--cannot', SAFETY);
  expect([code, out]).toEqual([1, expect.stringContaining('Yes. The shortest run takes 6 steps.')]);
});

test('offers a counterexample that the bounds exclude, with a link to its violation', async () => {
  const { code, out } = await search('--servers 3 --unsafe countsLateVotes --in-flight 0', '--cannot', SAFETY);
  expect([code, out]).toEqual([3, expect.stringMatching(/A counterexample exists.*6 steps.*--rule countsLateVotes/s)]);
  expect((await search(/http\S+/.exec(out)![0], '--can', SAFETY)).out).toContain('This is already true');
});

test.each(sweptSearches(DISABLED_RULE_IDS.filter((rule) => getRuleNecessity(rule).kind === 'search')))(
  'the default search of a new cluster answers yes with %s',
  { tags: ['slow'] },
  async (rule) => {
    const necessity = getRuleNecessity(rule);
    if (necessity.kind !== 'search') throw new Error('The rule needs a search.');
    const { run, query } = necessity.problem;
    const { servers, checkQuorum } = run.options;
    const start = checkQuorum
      ? [folder.writeFile('start.raft', `servers: ${servers}\noptions: checkQuorum, no noop\n`)]
      : ['--servers', String(servers)];
    const question = query.kind === 'staleRead' ? STALE_READ : SAFETY;
    const { code, out } = await callCli('search', ...start, '--unsafe', rule, '--can', question, '--jobs', '1');
    expect([code, out]).toEqual([0, expect.stringContaining('\nYes. ')]);
  },
);

test.each([
  ['--servers 3 --unsafe countsLateVotes', 'Can a committed entry be lost?'],
  ['--servers 3 --unsafe countsLateVotes', 'Can there be two leaders in the same term?'],
  ['--servers 3 --unsafe countsLateVotes', 'Can {"holds": ["electionSafety"]} be false?'],
  ['--servers 3 --unsafe countsLateVotes', 'Can {"breaks": ["logMatching"]} be true?'],
  ['--servers 3 --unsafe countsRemovedLeader', 'Can Leader Completeness be violated?'],
  ['--servers 3 --unsafe truncatesAlways', STALE_READ],
  ['--servers 3 --unsafe fixedTimeouts,installsOlder,switchesDirectly', SAFETY],
])('%s: the default search answers yes to “%s”', { tags: ['slow'] }, async (start, question) => {
  expect(await search(start, '--can', question, '--jobs', '1')).toMatchObject({ code: 0, err: '' });
});

test.each([
  ['--servers 3 --unsafe countsDuplicateVotes', SAFETY, 'five-server cluster'],
  ['--servers 3 --unsafe forgetsVoteOnStepDown', 'Can a committed entry be lost?', 'with CheckQuorum'],
  ['--servers 3 --unsafe votesTwice,needsEveryone --steps 3', SAFETY, 'With only the one-vote-per-term rule'],
  ['--servers 3 --unsafe votesTwice --steps 3', 'Can a safety property be violated while S1 is down?', '4 steps'],
  ['--servers 3 --unsafe installsOlder --steps 3', 'Can State Machine Safety be violated?', '--rule installsOlder'],
  ['--servers 3 --unsafe readsUnconfirmed', SAFETY, 'a client can read a stale value'],
  ['--servers 3 --unsafe countsUnwrittenCopy', SAFETY, 'disk is slow'],
  ['--servers 3 --unsafe votesAfterRestart', STALE_READ, 'A lease read'],
  ['--servers 3 --steps 3', 'Can a client read a stale value from a leader’s local state?', 'With all rules on'],
])('%s: “%s” has no answer, but a counterexample', { tags: ['slow'] }, async (start, question, text) => {
  const { code, out } = await search(start, '--cannot', question);
  expect([code, out]).toEqual([3, expect.stringMatching(new RegExp(`A counterexample exists.*${text}`, 's'))]);
});

test.each([
  ['--servers 3', SAFETY],
  ['--servers 3', STALE_READ],
  ['--servers 3 --unsafe fixedTimeouts', SAFETY],
  ['--servers 3 --unsafe votesForAnyLog', 'Can Election Safety be violated?'],
  ['--servers 3 --unsafe countsUnwrittenCopy', 'Can Election Safety be violated?'],
  ['--servers 3 --unsafe readsUnconfirmed', 'Can a committed entry be lost?'],
])('%s: the answer to “%s” is no', { tags: ['slow'] }, async (start, question) => {
  const { code, out } = await search(start, '--cannot', question);
  expect([code, out]).toEqual([0, expect.stringContaining('\nNo, not within these bounds')]);
});
