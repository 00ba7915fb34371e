import { expect, test } from 'vitest';
import { STORY_LIMITS } from '../../formats/scenario/file/limits.ts';
import { scenarioSourceOf, storyOfLines } from '../testing/stories.ts';
import { tellEndings } from './endings.ts';
import { tellRulePair } from './rule-pair.ts';

const LED = ['servers: 3', 'options: no noop', 'elect S1'];

test('a delayed message is in each panel until the one in which it arrives', () => {
  const { panels } = storyOfLines(
    ...LED,
    'write',
    'delay from S1 to S2: A.',
    'crash S3: B.',
    'deliver delayed from S1 to S2: C.',
    'restart S3: D.',
  );
  expect(panels.map(({ messages }) => messages.map(({ part }) => part).join())).toEqual([
    'departure',
    'departure',
    'arrival',
    '',
  ]);
});

test('a panel has the last six messages, and counts the others', () => {
  const drops = [2, 3, 4, 5, 6, 7, 8, 9].map((id) => `drop from S1 to S${id}`);
  const [panel] = storyOfLines('servers: 9', 'time out S1', ...drops, 'crash S1: Lost.').panels;
  expect([panel!.messages.map(({ to }) => to), panel!.remarks]).toEqual([[4, 5, 6, 7, 8, 9], ['and 2 more']]);
});

test('a panel marks the servers and the index of its violation', () => {
  const steps = ['write', 'replicate', 'write', 'replicate to S2', 'elect S3 with S2: Elected.'];
  const { servers, violation } = storyOfLines('rule off: votesForAnyLog', ...LED, ...steps).panels.at(-1)!;
  expect(violation!.headline).toBe('Leader Completeness is violated');
  expect(servers[2]!.conflictIndex).toBe(2);
  expect(servers[1]!.conflictIndex).toBeUndefined();
});

test('of several broken properties, a figure states State Machine Safety, and otherwise the first', () => {
  const headlineAfter = (...steps: readonly string[]): readonly string[] =>
    storyOfLines(
      'servers: 3',
      'options: no noop',
      'rule off: votesTwice',
      'elect S1 with S2',
      'elect S3 with S2',
      ...steps,
    ).panels.flatMap(({ violation }) => violation?.headline ?? []);
  const writes = ['write x=1 at S1', 'write x=2 at S3'];
  expect(headlineAfter(...writes)).toEqual(['Election Safety is violated']);
  expect(headlineAfter(...writes, 'replicate from S1 to S2', 'replicate from S3 to S2')).toEqual([
    'State Machine Safety is violated',
  ]);
});

test('a step with only a question has the question as its caption, and no automatic panel before its answer', () => {
  const ask = { question: 'Who wins?', answers: [{ text: 'S2', right: true }, { text: 'S3' }] };
  const steps = [
    { do: 'elect S1', ask },
    { do: 'write' },
    { do: 'replicate' },
    { do: 'crash S1' },
    { do: 'elect S2', note: 'S2 wins.' },
  ];
  const file = { raftarium: 1, title: 'A story', cluster: { servers: 3, clock: 'steps' }, panels: 'automatic', steps };
  expect(storyOfLines(JSON.stringify(file)).panels.map(({ caption }) => caption)).toEqual(['Who wins?', 'S2 wins.']);
});

test('a generated caption that is too long loses its beginning', () => {
  const writes = Array.from({ length: 20 }, () => ['write', 'replicate']).flat();
  const { caption } = storyOfLines(...LED, 'crash S3: Down.', ...writes).panels.at(-1)!;
  expect(caption.length).toBeLessThanOrEqual(STORY_LIMITS.note);
  expect(caption).toMatch(/the write x=20 succeeds\.$/);
  expect(caption).not.toContain('x=1 as entry 1');
});

test('the shared steps have the ring of an ending’s violation', () => {
  const shared = [
    'servers: 3',
    'options: no noop',
    'rule off: votesForAnyLog',
    'elect S1',
    'write',
    'replicate to S2: Shared.',
  ];
  const told = tellEndings(
    scenarioSourceOf([...shared, 'ending', 'crash S3', 'ending', 'elect S3 with S2'].join('\n')),
  );
  const rows = told.ok ? told.story.fork!.parts[0]!.sequence.rows : [];
  expect(rows.some(({ section, marks }) => section === 0 && marks.some(({ isConflict }) => isConflict))).toBe(true);
});

test('a rule pair keeps a rule on that a step turns off, and counts the steps up to the violation', () => {
  const lines = ['servers: 3', 'elect S1 with S2', 'turn off rule votesTwice', 'elect S3 with S2', 'write'];
  const { subtitle, halves } = tellRulePair(scenarioSourceOf(lines.join('\n')));
  expect(subtitle).toBe('The same 3 steps, without and with the one-vote-per-term rule.');
  expect(halves.map(({ verdict }) => verdict.isViolation)).toEqual([true, false]);
});
