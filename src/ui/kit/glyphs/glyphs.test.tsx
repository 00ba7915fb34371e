import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import {
  FaultGlyph,
  MessageGlyph,
  outlinePath,
  RoleGlyph,
  TermBullet,
  TermPatterns,
  type RoleOutline,
} from './index.ts';

test('the three outlines have the same structure, so that one morphs into another', () => {
  const structure = (outline: RoleOutline) => outlinePath(outline, 33).replace(/-?[\d.]+/g, 'n');
  expect(structure('diamond')).toBe(structure('circle'));
  expect(structure('crown')).toBe(structure('circle'));
});

test('outlines start at twelve o’clock', () => {
  expect(outlinePath('circle', 10)).toMatch(/^M0,-10/);
  expect(outlinePath('diamond', 10)).toMatch(/^M0,-13.6/);
});

test('every message has a glyph of its own', () => {
  const kinds = [
    ...['voteRequest', 'voteGranted', 'voteRefused', 'heartbeat', 'append', 'stored', 'mismatch'],
    ...['preVoteRequest', 'preVoteGranted', 'preVoteRefused', 'snapshot', 'snapshotPart', 'timeoutNow'],
    ...['clientRequest', 'clientAnswer'],
  ] as const;
  const drawings = kinds.map((kind) =>
    renderToStaticMarkup(<MessageGlyph kind={kind as 'append'} term={4} count={2} />).replace(
      /data-(kind|term)="\w+"/g,
      '',
    ),
  );
  expect(new Set(drawings).size).toBe(kinds.length);
});

test('who only asks about a vote is dashed, and so is what it asks: no term has begun', () => {
  const dashed = 'stroke-dasharray';
  const asked = ['preVoteRequest', 'preVoteGranted', 'preVoteRefused'] as const;
  for (const kind of asked) expect(renderToStaticMarkup(<MessageGlyph kind={kind} term={4} />)).toContain(dashed);
  expect(renderToStaticMarkup(<MessageGlyph kind="voteRefused" term={4} />)).not.toContain(dashed);
  expect(renderToStaticMarkup(<RoleGlyph role="preCandidate" status="up" term={3} />)).toContain(dashed);
  expect(renderToStaticMarkup(<RoleGlyph role="candidate" status="up" term={3} />)).not.toContain(dashed);
});

test('a learner has a dotted ring, and who is no member is drawn paler; a leader is a leader all the same', () => {
  const draw = (role: 'follower' | 'leader', standing?: 'learner' | 'none') =>
    renderToStaticMarkup(<RoleGlyph role={role} standing={standing} status="up" term={3} />);
  expect(draw('follower', 'learner')).toContain('stroke-dasharray');
  expect(new Set([draw('follower'), draw('follower', 'learner'), draw('follower', 'none')]).size).toBe(3);
  expect(draw('leader', 'none')).toBe(draw('leader'));
});

test('an append says how many entries it carries', () => {
  expect(renderToStaticMarkup(<MessageGlyph kind="append" term={4} count={3} />)).toContain('+3');
});

test('a bullet shows its number, and more rims for later rounds where there is room for them', () => {
  const rects = (term: number, size: number) =>
    renderToStaticMarkup(<TermBullet term={term} size={size} />).split('<rect').length - 1;
  expect([4, 9, 17, 25].map((term) => rects(term, 34))).toEqual([1, 2, 3, 3]);
  expect([4, 9, 17, 25].map((term) => rects(term, 22))).toEqual([1, 1, 1, 1]);
  expect(renderToStaticMarkup(<TermBullet term={12} />)).toContain('>12<');
});

test('the number of a term is never smaller than 13 px, and its bullet as wide as it needs', () => {
  for (const size of [20, 22, 24, 26, 34, 46]) {
    const widths = [7, 17, 117, 1017, 10_017].map((term) => {
      const html = renderToStaticMarkup(<TermBullet term={term} size={size} />);
      const [number, fill] = [/font-size="([\d.]+)"/, /.*<rect[^>]* width="([\d.]+)"/].map((one) => one.exec(html)![1]);
      expect(Number(number)).toBeGreaterThanOrEqual(13);
      expect(Number(fill)).toBeGreaterThan(String(term).length * 0.62 * Number(number));
      return Number(/<svg[^>]* width="([\d.]+)"/.exec(html)![1]);
    });
    expect(widths[0]).toBe(size);
    expect(widths).toEqual(widths.toSorted((a, b) => a - b));
  }
});

test('a glyph with a label is a picture with a name, one without is decoration', () => {
  expect(renderToStaticMarkup(<FaultGlyph kind="crash" label="crash" />)).toContain('role="img" aria-label="crash"');
  expect(renderToStaticMarkup(<RoleGlyph role="leader" status="up" term={1} />)).toContain('aria-hidden="true"');
});

test('a server that is down is crossed out whatever it was', () => {
  const down = (role: 'leader' | 'follower') => renderToStaticMarkup(<RoleGlyph role={role} status="down" term={1} />);
  expect(down('leader')).toBe(down('follower'));
});

test('there is a pattern for each term and a hatching for faults and for pauses', () => {
  const html = renderToStaticMarkup(<TermPatterns />);
  for (const id of ['term-pattern-1', 'term-pattern-8', 'hatch-danger', 'hatch']) expect(html).toContain(`id="${id}"`);
});
