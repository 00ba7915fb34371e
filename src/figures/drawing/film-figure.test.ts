import { expect, test } from 'vitest';
import { illegibleTextsIn, type Parts, readServers, wordsIn } from '../testing/drawn-still.ts';
import { filmOfLines, flatten } from '../testing/stories.ts';
import { drawFilm, type FilmFrame } from './film-figure.ts';

const partsOf = ({ sprites }: FilmFrame): Parts => sprites.map((sprite) => ({ ...sprite, kind: 'group' }));
const wordsOf = (frame: FilmFrame): string => wordsIn(partsOf(frame));
const LONG_CAPTION = 'The leader is elected. '.repeat(20);

test('a long caption stays longer, and doesn’t move the rows', () => {
  const { frames, ...size } = drawFilm(filmOfLines('elect S1: Short.', `crash S2: ${LONG_CAPTION}`), 2);
  const short = frames.findLast((frame) => wordsOf(frame).includes('Short.'))!;
  const long = frames.at(-1)!;
  expect(short.duration).toBeLessThan(3);
  expect(long.duration).toBeGreaterThan(LONG_CAPTION.split(' ').length / 5);
  const [first, second] = [short, long].map(({ sprites }) => sprites.find(({ name }) => name.startsWith('server:1'))!);
  expect(second!.y).toBe(first!.y);
  expect(illegibleTextsIn({ ...size, shapes: flatten(partsOf(long)) })).toEqual([]);
});

test('the title and the warning are always shown, and the violation only once it has happened', () => {
  const lines = ['title: Two leaders', 'servers: 3', 'rule off: votesTwice', 'elect S1 with S2: One.'];
  const { frames, ...size } = drawFilm(filmOfLines(...lines, 'elect S3 with S2: Two.'), 2);
  for (const frame of frames) expect(wordsOf(frame)).toMatch(/^Two leaders Rule off/);
  expect(frames.findIndex((frame) => wordsOf(frame).includes('Election Safety is violated'))).toBe(frames.length - 1);
  expect(illegibleTextsIn({ ...size, shapes: flatten(partsOf(frames.at(-1)!)) })).toEqual([]);
});

test('each ending is named, and starts from the shared steps', () => {
  const film = filmOfLines('elect S1: Shared.', 'ending', 'crash S1: A.', 'crash S3: B.', 'ending', 'crash S2: C.');
  const shown = drawFilm(film, 2).frames.map((frame) => {
    const down = readServers(partsOf(frame)).flatMap(({ id, status }) => (status === 'down' ? id : []));
    return `${/(Ending.*?)?\(\w\) \w+\./.exec(wordsOf(frame))![0]} [${down}]`;
  });
  expect([...new Set(shown)]).toEqual([
    '(a) Shared. []',
    'Ending 1 of 2, after (a) (b) A. []',
    'Ending 1 of 2, after (a) (b) A. [1]',
    'Ending 1 of 2, after (a) (c) B. [1]',
    'Ending 1 of 2, after (a) (c) B. [1,3]',
    'Ending 2 of 2, after (a) (d) C. []',
    'Ending 2 of 2, after (a) (d) C. [2]',
  ]);
});
