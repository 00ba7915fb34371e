import { expect, test } from 'vitest';
import {
  type LogsDraft,
  exampleDrafts,
  type LogEditorForm,
  createEditorForm,
  analyzeDraft,
  resizeForm,
  createDraftRow,
} from './draft.ts';
import { analysisSummary } from './AnalysisAnnouncement.tsx';

const withLogs = (...logs: readonly string[]): LogsDraft => logs.map(createDraftRow);

test('Figure 8 (c): who can win, and what may be lost, in one breath', () => {
  expect(analysisSummary(analyzeDraft(exampleDrafts.figure8))).toBe(
    [
      'S1, S2, S3 and S5 can win an election now.',
      'In term 5, where every server has a new vote.',
      'S1 with the votes of S1, S2, S3, S4 and S5. S2 with the votes of S2, S3 and S4.',
      'S3 with the votes of S2, S3 and S4. S5 with the votes of S2, S3, S4 and S5.',
      'Safe: entry 1 of term 1. Every later leader has it.',
      'May be lost: entry 2 of term 2, on S1, S2 and S3. That is a majority, but S5 lacks it and ends in a later term.',
      'May be lost: entry 2 of term 3, on S5.',
      'May be lost: entry 3 of term 4, on S1.',
    ].join(' '),
  );
});

test('Figure 7: entries 1 to 9 of its leader are safe, and what differs goes', () => {
  const spoken = analysisSummary(analyzeDraft(exampleDrafts.figure7));
  expect(spoken).toContain('S1, S2, S4 and S5 can win');
  expect(spoken).toContain('Safe: entries 1 to 9. Every later leader has them.');
  expect(spoken).toContain('Will be removed: entries 4 to 11, on S7. Another entry 4 is safe.');
});

test('whoever is down neither asks nor votes', () => {
  const down = (...ids: readonly number[]) =>
    analysisSummary(analyzeDraft(exampleDrafts.figure8.map((row, i) => ({ ...row, down: ids.includes(i + 1) }))));
  expect(down(1, 4)).toMatch(
    /^Only S5 can win an election now\. In term 5, .* S5 with the votes of S2, S3 and S5\. Safe/,
  );
  expect(down(1, 2, 3)).toContain('Nobody can win an election now. 2 servers are up, and 3 votes are needed.');
});

test('a current term follows the logs until it is set', () => {
  const draft = withLogs('1 3', '1', '1');
  expect(analyzeDraft(draft).holders.map(({ currentTerm }) => currentTerm)).toEqual([3, 3, 3]);
  const [first, ...others] = draft;
  expect(analyzeDraft([{ ...first!, term: 2 }, ...others]).problems).toEqual([
    { kind: 'ahead', server: 1, index: 2, text: 'S1 has not reached term 3, so it cannot hold entry 2 of that term.' },
  ]);
});

test('logs that need a later term than their own have it from the start', () => {
  const { holders, answer, problems } = analyzeDraft(withLogs('1 2 2', '1 2', '1 3'));
  expect(problems).toEqual([]);
  expect(holders.map(({ currentTerm }) => currentTerm)).toEqual([4, 4, 4]);
  expect(answer?.electable).toMatchObject({ term: 5, winners: [1, 3] });
});

test('unreadable and impossible logs are marked together', () => {
  expect(analyzeDraft(withLogs('2 1', '1 a', '')).problems).toMatchObject([
    { kind: 'falls', server: 1 },
    { kind: 'text', server: 2 },
  ]);
});

test('given the leader in the first row, exactly the impossible follower logs are marked', () => {
  const judgement = analyzeDraft(
    withLogs('1 1 4 4 4 6', '1 1 2 2 4', '1 1 2 2 5 6', '1 1 7 7 7', '1 1 4 4 2', '1 1 1 1'),
  );
  expect(judgement.problems).toMatchObject([
    { kind: 'mismatch', server: 2, index: 3 },
    { kind: 'mismatch', server: 3, index: 3 },
    { kind: 'falls', server: 5, index: 5 },
  ]);
  expect(analysisSummary(judgement)).toMatch(/S1 and S2 .* S1 and S3 .* of S5/);
});

test('an entry is called safe, with no claim about whether it is committed', () => {
  const spoken = analysisSummary(analyzeDraft(withLogs('1 1 2', '1 1 1 1', '1 1 2 2', '1 1', '1 1 2')));
  expect(spoken).toContain('Safe: entries 1 to 3.');
  expect(spoken).not.toMatch(/commit/i);
});

const texts = ({ draft }: LogEditorForm) => draft.map(({ text }) => text);

test('a log comes back with its server', () => {
  const fewer = resizeForm(createEditorForm(withLogs('1', '2', '3', '4')), 3);
  expect(texts(fewer)).toEqual(['1', '2', '3']);
  expect(texts(resizeForm(fewer, 5))).toEqual(['1', '2', '3', '4', '']);
});
