import { describe, expect, test } from 'vitest';
import {
  startsWithTerms,
  startsWithWholeTerms,
  splitAtMatches,
  isSamePhrase,
  containsAllTerms,
  searchTermsOf,
} from './text-search.ts';

test('a text is cut where words stand, whatever their case, and loses nothing', () => {
  const pieces = splitAtMatches('A majority, a Majority.', searchTermsOf('majority'));
  expect(pieces.map(({ text, hit }) => (hit ? `[${text}]` : text)).join('')).toBe('A [majority], a [Majority].');
});

test('what means something to a pattern is looked for as it was typed', () => {
  const pieces = splitAtMatches('enough (or so).', searchTermsOf('(or .'));
  expect(pieces.filter(({ hit }) => hit).map(({ text }) => text)).toEqual(['(or', '.']);
});

describe('a word is found', () => {
  test.each([
    ['quorums', 'A quorum decides.'],
    ['majority', 'Any two majorities overlap.'],
    ['majorities', 'A majority decides.'],
    ['crashes', 'A crash.'],
    ['leases', 'A lease ends.'],
    ['index', 'commitIndex is not on disk'],
    ['UP-TO-DATE', 'a log as up to date as its own'],
    ['up to date', 'a log as up-to-date as its own'],
    ["leader's", 'a leader’s log'],
    ['5.4', '§5.4.2'],
    ['major', 'A majority.'],
  ])('%o in %o', (typed, text) => expect(containsAllTerms([text], searchTermsOf(typed))).toBe(true));
  test.each([
    ['lease', 'Release the message.'],
    ['cap', 'A landscape.'],
    ['CM-2', 'CM-1'],
    ['vote majority', 'A vote.'],
  ])('%o not in %o', (typed, text) => expect(containsAllTerms([text], searchTermsOf(typed))).toBe(false));
});

test('a name is the same however it is written, and no other', () => {
  expect(isSamePhrase('Split vote', searchTermsOf('split-votes'))).toBe(true);
  expect(isSamePhrase('Split vote', searchTermsOf('split'))).toBe(false);
  expect(startsWithTerms('Split vote', searchTermsOf('split vo'))).toBe(true);
  expect(startsWithTerms('Split vote', searchTermsOf('vote'))).toBe(false);
  expect(startsWithWholeTerms('Split vote', searchTermsOf('split'))).toBe(true);
  expect(startsWithWholeTerms('Split vote', searchTermsOf('spl'))).toBe(false);
});
