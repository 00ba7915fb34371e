import { expect, test } from 'vitest';
import { colorTermOfMessage, termRimCount, termColorSlot } from './term-colors.ts';

test('gives term 0 no color, and cycles through eight colors for other terms', () => {
  expect([0, 1, 7, 8, 9, 16, 17, 4711].map(termColorSlot)).toEqual([0, 1, 7, 8, 1, 8, 1, 7]);
});

// A rim is a ring around a term's colored bullet, which tells apart terms that share a color.
test('adds a rim each time the colors repeat, up to two rims', () => {
  expect([0, 1, 8, 9, 16, 17, 24, 25, 400].map(termRimCount)).toEqual([0, 0, 0, 1, 1, 2, 2, 2, 2]);
});

test('colors a pre-vote by the current term, not by the proposed term', () => {
  expect(['preVoteRequest', 'preVoteGranted'].map((kind) => colorTermOfMessage(kind, 4))).toEqual([3, 3]);
  // A denied pre-vote carries the voter's own term.
  expect(['preVoteRefused', 'voteRequest'].map((kind) => colorTermOfMessage(kind, 4))).toEqual([4, 4]);
});
