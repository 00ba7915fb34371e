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

test('gives the three role outlines the same path structure, so that they can morph into each other', () => {
  const structure = (outline: RoleOutline) => outlinePath(outline, 33).replace(/-?[\d.]+/g, 'n');
  expect(structure('diamond')).toBe(structure('circle'));
  expect(structure('crown')).toBe(structure('circle'));
});

test('starts each outline at the top', () => {
  expect(outlinePath('circle', 10)).toMatch(/^M0,-10/);
  expect(outlinePath('diamond', 10)).toMatch(/^M0,-13.6/);
});

test('draws a distinct glyph for each kind of message', () => {
  const kinds = [
    ...[
      'requestVote',
      'voteGranted',
      'voteDenied',
      'heartbeat',
      'appendEntries',
      'appendEntriesSuccess',
      'appendEntriesRejected',
    ],
    ...['preVoteRequest', 'preVoteGranted', 'preVoteDenied', 'snapshot', 'snapshotChunkReply', 'timeoutNow'],
    ...['clientRequest', 'clientAnswer'],
  ] as const;
  const drawings = kinds.map((kind) =>
    renderToStaticMarkup(<MessageGlyph kind={kind as 'appendEntries'} term={4} entryCount={2} />).replace(
      /data-(kind|term)="\w+"/g,
      '',
    ),
  );
  expect(new Set(drawings).size).toBe(kinds.length);
});

test('draws pre-candidates and PreVote messages with dashed lines', () => {
  const dashAttribute = 'stroke-dasharray';
  const preVoteKinds = ['preVoteRequest', 'preVoteGranted', 'preVoteDenied'] as const;
  for (const kind of preVoteKinds)
    expect(renderToStaticMarkup(<MessageGlyph kind={kind} term={4} />)).toContain(dashAttribute);
  expect(renderToStaticMarkup(<MessageGlyph kind="voteDenied" term={4} />)).not.toContain(dashAttribute);
  expect(renderToStaticMarkup(<RoleGlyph role="preCandidate" status="up" term={3} />)).toContain(dashAttribute);
  expect(renderToStaticMarkup(<RoleGlyph role="candidate" status="up" term={3} />)).not.toContain(dashAttribute);
});

test('distinguishes learners and non-members from voters, but draws every leader the same way', () => {
  const draw = (role: 'follower' | 'leader', standing?: 'learner' | 'none') =>
    renderToStaticMarkup(<RoleGlyph role={role} membership={standing} status="up" term={3} />);
  expect(draw('follower', 'learner')).toContain('stroke-dasharray');
  expect(new Set([draw('follower'), draw('follower', 'learner'), draw('follower', 'none')]).size).toBe(3);
  expect(draw('leader', 'none')).toBe(draw('leader'));
});

test('shows the number of entries in an AppendEntries glyph', () => {
  expect(renderToStaticMarkup(<MessageGlyph kind="appendEntries" term={4} entryCount={3} />)).toContain('+3');
});

test('shows a term’s number, and adds rims for higher terms if the bullet is large enough', () => {
  const countRects = (term: number, size: number) =>
    renderToStaticMarkup(<TermBullet term={term} size={size} />).split('<rect').length - 1;
  expect([4, 9, 17, 25].map((term) => countRects(term, 34))).toEqual([1, 2, 3, 3]);
  expect([4, 9, 17, 25].map((term) => countRects(term, 22))).toEqual([1, 1, 1, 1]);
  expect(renderToStaticMarkup(<TermBullet term={12} />)).toContain('>12<');
});

test('widens a bullet instead of shrinking its number below 13 px', () => {
  for (const size of [20, 22, 24, 26, 34, 46]) {
    const widths = [7, 17, 117, 1017, 10_017].map((term) => {
      const html = renderToStaticMarkup(<TermBullet term={term} size={size} />);
      const [fontSize, fillWidth] = [/font-size="([\d.]+)"/, /.*<rect[^>]* width="([\d.]+)"/].map(
        (pattern) => pattern.exec(html)![1],
      );
      expect(Number(fontSize)).toBeGreaterThanOrEqual(13);
      expect(Number(fillWidth)).toBeGreaterThan(String(term).length * 0.62 * Number(fontSize));
      return Number(/<svg[^>]* width="([\d.]+)"/.exec(html)![1]);
    });
    expect(widths[0]).toBe(size);
    expect(widths).toEqual(widths.toSorted((a, b) => a - b));
  }
});

test('exposes a glyph to screen readers only if it has a label', () => {
  expect(renderToStaticMarkup(<FaultGlyph kind="crash" label="crash" />)).toContain('role="img" aria-label="crash"');
  expect(renderToStaticMarkup(<RoleGlyph role="leader" status="up" term={1} />)).toContain('aria-hidden="true"');
});

test('draws a crashed server the same way regardless of its role', () => {
  const drawCrashed = (role: 'leader' | 'follower') =>
    renderToStaticMarkup(<RoleGlyph role={role} status="down" term={1} />);
  expect(drawCrashed('leader')).toBe(drawCrashed('follower'));
});

test('defines the term patterns, and the hatch patterns for faults and pauses', () => {
  const html = renderToStaticMarkup(<TermPatterns />);
  for (const id of ['term-pattern-1', 'term-pattern-8', 'hatch-danger', 'hatch']) expect(html).toContain(`id="${id}"`);
});
