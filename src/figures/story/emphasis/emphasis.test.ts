import { describe, expect, test } from 'vitest';
import { rowText } from '../../output/alternative-text.ts';
import { rowTextsOf, scenarioSourceOf, storyOfLines } from '../../testing/stories.ts';
import { labelText } from '../labels/arrows.ts';
import { conflictIn } from '../tell.ts';

const LED = ['servers: 3', 'options: no noop', 'elect S1'];

const arrowsOf = (...lines: readonly string[]): readonly string[] =>
  storyOfLines(...lines).sequence.rows.flatMap(({ subject }) =>
    subject?.kind === 'arrow' && subject.part !== 'arrival'
      ? `${subject.from} ${subject.to} ${labelText(subject)}`
      : [],
  );

test.each([
  [['write', 'replicate'], false],
  [['delete x', 'replicate'], false],
  [['increment x'], true],
  [['read x'], true],
  [['write', 'retry C1'], true],
  [['write', 'replicate losing client responses'], true],
])('after %j, it is %s that the clients are shown', (steps, showsClients) =>
  expect(storyOfLines(...LED, ...steps).sequence.parties.includes(-1)).toBe(showsClients),
);

test('the request that opens a session is left out', () =>
  expect(arrowsOf('servers: 3', 'options: sessions', 'elect S1', 'increment x')).toEqual([
    '-1 1 Increment x(serial 1)',
  ]));

test('a client whose write gets no response doesn’t know its outcome', () => {
  const lines = [...LED, 'read x by C2', 'isolate S1', 'write by C1', 'crash S2', 'crash S3', 'run for 5 s'];
  expect(rowTextsOf(...lines).filter((row) => row.startsWith('C1: '))).toEqual(['C1: outcome unknown.']);
});

describe('in a run without steps', () => {
  const fileOf = (cluster: object, ...steps: readonly object[]): string =>
    JSON.stringify({
      raftarium: 1,
      title: 'A story',
      cluster: { servers: 3, clock: 'manual', noop: false, ...cluster },
      steps,
    });

  test.each([
    ['S2 gets the RequestVote.', ['1 2 RequestVote(term 1)']],
    ['The RequestVote of S1 reaches S3.', ['1 3 RequestVote(term 1)']],
    ['The acknowledgment of S3 arrives.', ['3 1 Success(term 1)']],
    ['S1 sends RequestVote to S2 and S3.', []],
    ['S2 votes.', []],
  ])('the note “%s” has the arrows %j', (note, arrows) =>
    expect(arrowsOf(fileOf({}, { do: 'timeout S1' }, { do: 'deliverAll', note }))).toEqual(arrows),
  );

  test('an overtaken message is an arrow only if it deletes entries', () => {
    const writes = ['C1', 'C2'].flatMap((client) => [
      { do: 'write', target: 'S1', client },
      { do: 'deliver', message: { type: 'ClientRequest', from: client, to: 'S1' } },
    ]);
    // The second AppendEntries to S2 is m13.
    const overtaking = [
      { do: 'deliver', message: 'm13' },
      { do: 'deliverAll', note: 'Done.' },
    ];
    const steps = [{ do: 'elect', server: 'S1' }, { do: 'deliverAll' }, ...writes, ...overtaking];
    expect(arrowsOf(fileOf({}, ...steps))).toEqual([]);
    expect(arrowsOf(fileOf({ unsafe: ['truncatesAlways'] }, ...steps))).toContain('1 2 AppendEntries(term 1, entry 1)');
  });
});

test('a commitIndex that falls is shown with the leaderCommit that lowers it', () => {
  const steps = ['write', 'delay from S1 to S2', 'replicate', 'replicate', 'deliver delayed from S1 to S2'];
  const { rows } = storyOfLines('rule off: lowersCommitIndex', ...LED, ...steps).sequence;
  expect(rowText(rows.at(-1)!)).toMatch(/leaderCommit 0, arrives\. S2: .*commitIndex falls to 0/);
});

test('a leader says why it doesn’t execute a retry, and one that does execute it has a ring', () => {
  const steps = ['increment x', 'replicate losing client responses', 'retry C1', 'replicate'];
  expect(rowTextsOf('servers: 3', 'options: sessions', 'elect S1', ...steps).at(-2)).toContain(
    'S1: entry 4: duplicate, not executed',
  );
  const { rows } = storyOfLines(...LED, ...steps).sequence;
  const ringed = rows.flatMap(({ marks }) => marks.filter(({ conflictIndex }) => conflictIndex !== undefined));
  expect(ringed).toMatchObject([{ party: 1, tags: expect.arrayContaining([['conflict', 'executed again']]) }]);
});

test('the violation of a repeated write is about its second entry', () => {
  const steps = ['write y=1', 'replicate', 'increment x', 'replicate losing client responses', 'retry C1', 'replicate'];
  const { history } = scenarioSourceOf([...LED, ...steps].join('\n'));
  expect(conflictIn(history, history.end.events)).toMatchObject({ property: 'Linearizability', index: 3 });
});

test('a repeated AppendEntries that only advances commitIndex has its leaderCommit', () => {
  const steps = ['write', 'write', 'deliver from S1 to S2', 'drop from S2 to S1', 'replicate to S3'];
  const arrows = arrowsOf(...LED, ...steps, 'heartbeat S1 without delivering', 'deliver from S1 to S2');
  expect(arrows.at(-1)).toBe('1 2 AppendEntries(term 1, entries 1–2, leaderCommit 2)');
});

test('duplicates that are skipped in one band share a note', () => {
  const steps = ['increment x', 'replicate losing client responses', 'retry C1', 'retry C1', 'replicate'];
  expect(rowTextsOf('servers: 3', 'options: sessions', 'elect S1', ...steps).join()).toContain(
    'S1: entries 4, 5: duplicate, not executed',
  );
});
