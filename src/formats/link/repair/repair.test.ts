import { describe, expect, test } from 'vitest';
import { scaledCaseCount } from '#dev/testing/cases.ts';
import { createRandomSource, pickRandom, type RandomSource } from '#sim/random-runs/random-source.ts';
import { readScenario } from '../../scenario/index.ts';
import { readLink, writeRunLink } from '../index.ts';
import { LINK_CHANGES, type LinkChange, pickChanges } from '../testing/link-changes.ts';
import { randomUserHistory, toSharedRun } from '../testing/random-sessions.ts';
import { repairLink } from './repair.ts';
import { trimStoryEnd } from './story-end.ts';

const SITE = 'https://example.org/raft/';
/** A Live run that version 1.5 shared. */
const RUN = '#1AABdTsF2LcuxDcAgDETRXahd-M7GhlkQBSyRjI9Qot896Q8IxET_Smq62qN4AaQjlIvrA4Itvfe6WWTciRFS0WjEnAc';
const RUNS = await Promise.all(
  [1, 2, 3, 4, 5, 6].map((seed) => writeRunLink(toSharedRun(randomUserHistory(seed, 3 * seed)))),
);
const READABLE_LINKS = ['#figure-8', '#split-vote?at=0.079.1&select=S1', '#cluster?seed=31&servers=3'];
const STEPS_LINKS = [
  '#steps/elect+S1/write/crash+S1',
  '#steps/servers:+n_1+n_2/elect+n_1:+Who+(n_1)?/write+x=3/crash+n_2',
];
const SLIDES = ['', '?slide=1', '?slide=3', '?slide=all', '?slide=1&event=41'];

const describeChanges = (changes: readonly LinkChange[], url: string): string =>
  `${changes.map(({ name }) => name).join(', ')}: ${JSON.stringify(url)}`;

const applyAll = (changes: readonly LinkChange[], url: string, random: RandomSource): string =>
  changes.reduce((changed, { apply }) => apply(changed, random), url);

/** A story is compared by what it means, because a final period, for example, stays in its text. */
async function contentsOf(link: string): Promise<unknown> {
  const parsed = await readLink(link);
  return parsed.kind === 'steps' ? { ...parsed, text: readScenario(parsed.text) } : parsed;
}

describe('200 changed links', () => {
  const singleChanges = LINK_CHANGES.flat();

  test(
    'open the same run at the same slide, and so does the link that the app passes on',
    { tags: ['slow'] },
    async () => {
      const random = createRandomSource(1);
      for (let i = 0; i < scaledCaseCount(200); i++) {
        const links = [RUNS, READABLE_LINKS, STEPS_LINKS][i % 3]!;
        const link = pickRandom(links, random) + pickRandom(SLIDES, random);
        const isAllowed = ({ needs }: LinkChange): boolean =>
          needs === undefined || links === RUNS || (needs === 'noStory' && links === READABLE_LINKS);
        // Each kind of link first gets each change by itself.
        const single = singleChanges[Math.floor(i / 3)];
        const changes = single && isAllowed(single) ? [single] : pickChanges(isAllowed, random);
        const url = applyAll(changes, SITE + link, random);
        const expected = await contentsOf(link);
        expect(expected).not.toMatchObject({ kind: 'unreadable' });
        expect(expected).not.toMatchObject({ text: { ok: false } });
        expect(await contentsOf(url), describeChanges(changes, url)).toEqual(expected);
        expect(await contentsOf((await repairLink(url)).hash), describeChanges(changes, url)).toEqual(expected);
      }
    },
  );

  test('are refused if their run is cut short', async () => {
    const random = createRandomSource(2);
    for (let i = 0; i < scaledCaseCount(200); i++) {
      const run = pickRandom(RUNS, random);
      const missingCount = 1 + random(i % 2 === 0 ? 2 : run.length - 7);
      const changes = pickChanges(() => true, random);
      const url = applyAll(changes, SITE + run.slice(0, -missingCount) + pickRandom(SLIDES, random), random);
      expect(await readLink(url), describeChanges(changes, url)).toMatchObject({
        kind: 'unreadable',
        problem: expect.stringMatching(/truncated|corrupted/),
      });
    }
  });
});

test.each([
  '?slide=2&event=41?utm_source=news',
  '?slide=2?utm_source=news&event=41',
  '?utm_source=news&slide=2&event=41',
  '?slide=3D2&event=3D41',
  '?slide=3D3D2&event=3D3D41',
  '%3Fsl=\nide%3D2%26event%3D41&data=3D05',
  '%3Fslide%3D2%26e=\nvent%3D41',
  '?sli=de=3D2&event=3D4=1',
  '?slide= =3D2&ev= ent=3D41',
  '?slide=\n2&event=41\nThanks',
  '?sl ide=2&event=41%207',
  '?slide=2&event=41%E3%80%82',
])('a run followed by %j keeps its slide and its event', async (ending) => {
  expect(await repairLink(RUN + ending)).toMatchObject({ hash: `${RUN.slice(1)}?slide=2&event=41` });
});

test.each([
  ['an escaped backslash', RUN.replace('_', '%5C_')],
  ['two layers of Markdown escapes', RUN.replace('_', '\\\\\\_')],
  ['a backslash that a browser made a slash', RUN.replace('_', '/_')],
  ['a soft line break without its line break', RUN.replace('Smq', 'S=mq')],
  ['a soft line break that was encoded again', RUN.replace('Smq', 'S=3D\nmq')],
])('a run opens with %s', async (_, link) => {
  expect(await readLink(link)).toEqual({ ...(await readLink(RUN)), kind: 'run' });
});

test.each([
  ['a backslash in place of a character', RUN.replace('_', '\\')],
  ['an = in place of a character', RUN.replace('Smq', 'S=q')],
  ['a value whose last line is missing', '#figure-8?at=3D0.0='],
])('a link with %s is refused', async (_, link) => {
  expect(await readLink(link)).toMatchObject({ kind: 'unreadable' });
});

test('a caption’s end is never a candidate for removal, which would download the parser', () => {
  expect(trimStoryEnd('elect S1\nwrite: Why (not)?')).toBe('elect S1\nwrite: Why (not)?');
});

test('a redirect’s own parameters don’t hide the punctuation after a link', async () => {
  const url = `https://mail.example/?url=${encodeURIComponent(`${SITE}#cluster?seed=7).`)}&data=05`;
  expect(await readLink(url)).toEqual({ kind: 'cluster', seed: 7 });
});

describe('a #steps/ link', () => {
  test.each([
    ['write+x="a+b").', 'write x="a b"'],
    ['write+x="a"%22', 'write x="a"'],
    ['partition+{S1+S2}+{S3+S4+S5}).', 'partition {S1 S2} {S3 S4 S5}'],
    ['write+x=1?utm_campaign=a+b).', 'write x=1'],
    ['write?utm_source=news', 'write'],
    ['write/show:+logs).', 'write\nshow: logs'],
    ['elect%2520S1:+Why?', 'elect S1: Why?'],
    ['write/).', 'write\n'],
    ['elect%2BS1/write', 'elect S1\nwrite'],
    ['elect%2520S1/write', 'elect S1\nwrite'],
    ['elect+S1:+a%2Fb+%2B+50%25+a\\_b/write).', 'elect S1: a/b + 50% a\\_b\nwrite'],
    ['write+x=3D1/crash+S1?utm_source=3Dnews', 'write x=1\ncrash S1'],
    ['write+x=3D1/cra=\r\nsh+S1', 'write x=1\ncrash S1'],
  ])('%j is repaired', async (steps, text) =>
    expect(await readLink(`#steps/${steps}`)).toEqual({ kind: 'steps', text }),
  );

  test.each([
    ['write+x=3D1?slide=3D2', 'write x=1'],
    ['write+x=3D1/cra=sh+S1?slide=3D2', 'write x=1\ncrash S1'],
    ['write:+Why?slide=2?utm_source=news', 'write: Why'],
    ['write?slide=2%20and%20then', 'write'],
  ])('%j keeps its slide', async (steps, text) =>
    expect(await readLink(`#steps/${steps}`)).toEqual({ kind: 'steps', text, slide: 2 }),
  );

  test.each([
    'elect S1: S1 wins (again).',
    'elect S1: Mail writes =3D and \\_ and &amp; here',
    'elect S1: See ?utm_source=news',
    'elect S1: Try ?slide=2 now',
    'elect S1: Try ?slide=2nd',
    'write x=3D1',
    'write x=1!',
  ])('keeps the valid story %j', async (text) => {
    expect(readScenario(text).ok).toBe(true);
    expect(await readLink(`#steps/${text.replaceAll(' ', '+')}`)).toEqual({ kind: 'steps', text });
  });

  test.each([
    'write x=1&y=2',
    'elect S1?view=logs',
    'time out S1\ndeliver S1 ->',
    'time out S1\ndeliver S1->',
    'write x=',
    'elect S1: Why?utm_source=news\nexplode S1',
    'explode S1\ncrash S1).',
  ])('keeps the author’s mistake in %j, for the editor to report', async (text) => {
    expect(readScenario(text).ok).toBe(false);
    expect(await readLink(`#steps/${text.replaceAll(' ', '+').replaceAll('\n', '/')}`)).toEqual({
      kind: 'steps',
      text,
    });
  });

  test('is refused if only the cleanup of other links would make it one, because that drops text', async () => {
    expect(await readLink('#%73teps/write%20x=2')).toMatchObject({ kind: 'unreadable' });
  });
});

test.each([
  ['?slide=2\nI think so', '?slide=2'],
  ['?slide=all\r\n\r\nThanks', '?slide=all'],
  ['?slide=1\n2 questions', '?slide=1'],
  ['?slide=2&event=41\n2 things', '?slide=2&event=41'],
  ['?slide=2\r\n&event=4\r\n1', '?slide=2&event=41'],
])('a line break in %j leaves %s', async (received, sent) => {
  for (const link of [RUNS[0]!, '#figure-8'])
    expect(await readLink(link + received)).toEqual(await readLink(link + sent));
});

describe('a link that a reply has wrapped and quoted', () => {
  const link = `${RUN}?slide=1&event=41`;
  const wrapped = (url: string, width: number, separator: string): string =>
    url.match(new RegExp(`.{1,${width}}`, 'g'))!.join(separator);

  test.each(['\r\n> ', '\n>> ', '\n> > ', '> ', '%3E%20', '%20%3E%20'])(
    'opens with %j at any width',
    async (separator) => {
      const expected = await readLink(link);
      for (let width = 20; width < link.length; width++)
        expect(await readLink(wrapped(link, width, separator)), `${width}`).toEqual(expected);
    },
  );

  test('is refused if a line is missing', async () =>
    expect(await readLink(wrapped(link, 30, '\n> ').replace(/\n.*/, ''))).toMatchObject({ kind: 'unreadable' }));

  test('keeps its slide if the next quoted line starts with a number', async () =>
    expect(await readLink(`${wrapped(link, 30, '\n> ')}\n> 2 servers crash`)).toEqual(await readLink(link)));
});
