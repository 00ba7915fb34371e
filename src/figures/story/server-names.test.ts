import { expect, test } from 'vitest';
import { rowTextsOf, storyOfLines } from '../testing/stories.ts';

const ABC = ['servers: A B C', 'options: no noop', 'elect A'];

test('keys and values stay as typed, even if they look like servers', () => {
  const steps = ['write S3=S2', 'replicate', 'read S3', 'delete S3', 'replicate', 'increment S3'];
  const { sequence, panels } = storyOfLines(...ABC, ...steps);
  expect(panels.at(-1)!.still.rows[0]!.entries.map(({ texts }) => texts[0])).toEqual(['S3=S2', 'del S3', 'S3+1']);
  expect(
    sequence.rows.flatMap(({ subject }) => (subject?.kind === 'arrow' ? [subject.name, ...subject.details] : [])),
  ).toEqual(['Write S3=S2', 'OK', 'Read S3', '“S3” is “S2”', 'Delete S3', 'OK', '“S3” was “S2”', 'Increment S3']);
  expect(panels.map(({ caption }) => caption).join(' ')).toContain('A appends “del S3”');
});

test.each([
  ['n1 n3 n4', 'n2', 'voters {n1, n3, n4, n2}'],
  ['n1 n2 n3', 'n4', 'voters {n1–n4}'],
  ['A B C', 'E', 'voters {A–C, E}'],
])('the servers %s and the new server %s have the tag “%s”', (servers, added, tag) => {
  const rows = rowTextsOf(
    `servers: ${servers}`,
    `start ${servers.split(' ')[0]} as leader`,
    `add ${added}`,
    'replicate',
  );
  expect(rows.at(-1)).toContain(`(add ${added}, term 1, committed), commitIndex = 2, ${tag}.`);
});

test.each([
  ['n1 n3 n2 n4', 'partition: n1, n3, n2 | n4.'],
  ['n1 n2 n3 n4', 'partition: n1–n3 | n4.'],
])('a partition of the servers %s is named “%s”', (servers, text) =>
  expect(rowTextsOf(`servers: ${servers}`, 'isolate n4')).toEqual([text]),
);
