import { expect, test } from 'vitest';
import { readQuestion } from './read-question.ts';
import { questionText } from './words.ts';

const understood = (text: string) => {
  const read = readQuestion(text);
  return read.ok ? questionText(read.question) : read.problem;
};

test.each([
  ['\uFEFF  ENTRY 12 gets lost\r\n', 'Can entry 12 still be lost?'],
  ['lose index 2 of term 3', 'Can entry 2 of term 3 still be lost?'],
  ['committed entries are lost', 'Can a committed entry be lost?'],
  ['server 2 becomes leader', 'Can S2 still win an election?'],
  ['can s3 ever lead without entry 2?', 'Can S3 still win an election without entry 2?'],
  ['a term has two leaders', 'Can Election safety be broken?'],
  ['not leaderAppendOnly', 'Can Leader append-only be broken?'],
  ['stale read by readIndex', 'Can a client read an old value by ReadIndex?'],
  ['S2 apply entry 3', 'Can it happen that S2 applies index 3?'],
  ['split vote', 'Can it happen that a candidate starts over?'],
  ['S1 crash', 'Can it happen that S1 crashes?'],
  ['S3 win without entry 2 without S1 crashing', 'Can S3 still win an election without entry 2 before S1 crashes?'],
])('%j is read as “%s”, and so is that', (text, question) => {
  expect([understood(text), understood(question)]).toEqual([question, question]);
});

test('an expectation is JSON, perhaps after “not”', () => {
  expect(understood('NOT {“leader”: "S3"}')).toBe('Can {"leader":"S3"} fail?');
  expect(understood('{leader: S3}')).toContain('not JSON');
});

test.each([
  ['entyr 4 be lost', 'Did you mean “entry 4 be lost”'],
  ['S3 not win', 'Anything can fail to happen'],
  ['S1 and S2 win', 'does not know'],
  ['entry -2 be lost', 'does not know'],
  ['entry 1 2 be lost', 'does not know'],
  ['', 'does not know'],
])('%j is not guessed at', (text, problem) => expect(understood(text)).toContain(problem));
