import { expect, test } from 'vitest';
import { colorTermOfMessage, termRimCount, termColorSlot } from './term-colors.ts';

test('term 0 has no colour, the others take the eight in turn', () => {
  expect([0, 1, 7, 8, 9, 16, 17, 4711].map(termColorSlot)).toEqual([0, 1, 7, 8, 1, 8, 1, 7]);
});

test('the rim tells the round of eight, up to the third', () => {
  expect([0, 1, 8, 9, 16, 17, 24, 25, 400].map(termRimCount)).toEqual([0, 0, 0, 1, 1, 2, 2, 2, 2]);
});

test('a pre-vote belongs to the term that goes on, not to the one that it asks about', () => {
  expect(['preVoteRequest', 'preVoteGranted'].map((kind) => colorTermOfMessage(kind, 4))).toEqual([3, 3]);
  // A refusal names the voter's own term.
  expect(['preVoteRefused', 'voteRequest'].map((kind) => colorTermOfMessage(kind, 4))).toEqual([4, 4]);
});
