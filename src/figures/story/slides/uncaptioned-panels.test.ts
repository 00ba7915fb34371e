import { expect, test } from 'vitest';
import { storyOfLines } from '../../testing/stories.ts';

const captionsAfter = (...steps: readonly string[]): readonly string[] =>
  storyOfLines('servers: 2', 'options: no noop', 'elect S1: Elected.', ...steps)
    .sequence.sections.slice(1)
    .map(({ caption }) => caption);

const WRITTEN = 'S1 appends x=1 as entry 1. S2 stores x=1, S1 advances commitIndex to 1, and the write x=1 succeeds.';

test('a caption says that no log changes only if that is all it has to say', () => {
  expect(captionsAfter('replicate')).toEqual(['No log changes.']);
  expect(captionsAfter('replicate', 'replicate')).toEqual(['No log changes.']);
  expect(captionsAfter('replicate', 'write', 'replicate')).toEqual([WRITTEN]);
  expect(captionsAfter('write', 'replicate', 'replicate', 'replicate')).toEqual([
    `${WRITTEN} S2 advances commitIndex to 1.`,
  ]);
});

test('the steps before a caption’s step have no panel of their own', () =>
  expect(captionsAfter('write', 'replicate', 'crash S2', 'restart S2: Back.')).toEqual(['Back.']));

test('a fault after a write starts a new panel, and a read ends one', () => {
  const { sections } = storyOfLines('servers: 3', 'elect S1', 'replicate', 'crash S2', 'read', 'write').sequence;
  expect(sections.map(({ label, caption }) => `${label} ${caption.split(' ', 2).join(' ')}`)).toEqual([
    '(a) S1 wins',
    '(b) S2 crashes.',
    '(c) S1 appends',
  ]);
});
