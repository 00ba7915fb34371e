import { expect, test } from 'vitest';
import { tellRulePair } from '../story/rule-pair.ts';
import { rowTextsOf, scenarioSourceOf, storyOfLines } from '../testing/stories.ts';
import { alternativeTextOf } from './alternative-text.ts';

const LINES = [
  'title: Two leaders',
  'servers: A B C',
  'options: sessions',
  'rule off: votesTwice',
  'elect A with B: A wins',
  'elect C with B: Does C?',
];
const VIOLATION = 'Election Safety is violated. A and C were both elected leader in term 1.';

test('a figure’s description has its heading, its captions in order, and its violation', () =>
  expect(alternativeTextOf({ kind: 'sequence', story: storyOfLines(...LINES) })).toBe(
    `Two leaders. Rule off: one-vote-per-term rule. Client sessions on. (a) A wins. (b) Does C? ${VIOLATION}`,
  ));

test('a rule pair’s description has the verdict of each half', () => {
  const story = tellRulePair(scenarioSourceOf(LINES.join('\n')));
  expect(alternativeTextOf({ kind: 'pair', story })).toContain(
    `Without the rule: ${VIOLATION} With the rule: Election Safety holds. C wins term 2`,
  );
});

test('a row names its servers, their roles and the ends of their logs', () => {
  const steps = [
    'elect B with C',
    'write x=7: Appended.',
    'replicate to C',
    'crash C',
    'restart C losing everything',
    'time out A',
  ];
  expect(rowTextsOf('servers: A B C', 'options: no noop, preVote', ...steps)).toEqual([
    'election among B and C. B: leader in term 1. C: follower in term 1.',
    'B: appends, log ends with entry 1 (x=7, term 1), commitIndex = 0.',
    'replication among B and C. B: log ends with entry 1 (x=7, term 1, committed), commitIndex = 1. C: log ends with entry 1 (x=7, term 1, committed), commitIndex = 0.',
    'C: crashes.',
    'C: restarts, forgets term 1, loses x=7, follower in term 0, empty log, commitIndex = 0.',
    'A: times out, pre-candidate in term 0.',
  ]);
});
