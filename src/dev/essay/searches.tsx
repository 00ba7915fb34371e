/** What the essay says about the checker's searches. `claims.test.ts` repeats each of them. */
import type { ReactNode } from 'react';
import { STUCK_BOUNDS, withFix } from '../../content/essay/moves.ts';
import { FINAL_BOUNDS } from '../../content/essay/rules.ts';
import { SECTIONS } from '../../content/essay/sections.ts';
import type { Fix, Section } from '../../content/essay/types.ts';
import { limitsText, MESSAGE_LIMIT } from '../../ui/views/essay/text.ts';

export const situationsText = ({ stateCount }: Fix): string => `${stateCount.toLocaleString('en-US')} situations`;

function resultOf(fix: Fix): string {
  const situations = situationsText(fix);
  switch (fix.verdict) {
    case 'holds':
      return `The checker tried ${situations}, and found no attack`;
    case 'stuck':
      return `With that server down, the checker tried ${situations}, and found no ticket`;
    case 'safeButStuck':
      return `The checker found no double sale. But with that server down, it tried ${situations}, and found no ticket`;
    case 'broken':
      return fix.disabledRules
        ? `The checker tried ${situations} to break this fix. The attack works even with all of Raft’s other rules`
        : `The checker found an attack after trying ${situations}. The fix prevents none of its moves`;
  }
}

export const SearchResult = ({ fix }: { readonly fix: Fix }): ReactNode => (
  <p>
    {resultOf(fix)}
    {fix.verdict !== 'broken' && (
      <>
        {' '}
        <a href="#limits" data-action="showLimits">
          within its limits
        </a>
      </>
    )}
    .
  </p>
);

function limitsOf({ board, fixes }: Section, index: number): string {
  const fromNewCluster = ({ searchBounds }: Fix): string =>
    `from a new cluster, up to ${limitsText({ bounds: searchBounds! })}, with no crash`;
  const fix = fixes.find(({ verdict }) => verdict === 'holds')!;
  const parts = [
    fix.searchBounds ? fromNewCluster(fix) : `the board’s moves, up to ${limitsText(withFix(board, index, fix))}`,
  ];
  if (fix.encore?.board.bounds.crashes) parts.push('also with one restart, once votes are saved');
  const safeFix = fixes.find(({ verdict }) => verdict === 'safeButStuck');
  if (safeFix) parts.push(`for “Safe, but stuck”, ${fromNewCluster(safeFix)}`);
  return parts.join('; ');
}

export const SearchLimits = (): ReactNode => (
  <details className="limits">
    <summary>The checker’s limits</summary>
    <div id="limits">
      <p>
        {`A situation is one state of the three servers. The checker tries every order of events, but only in short runs, so finding no attack is evidence, not proof. The searches below found none. ${MESSAGE_LIMIT}`}
      </p>
      <ul>
        {SECTIONS.map((section, i) => (
          <li key={section.id}>
            <b>{`Rule ${i + 1}:`}</b> {`${limitsOf(section, i)}.`}
          </li>
        ))}
        <li>
          <b>A stuck fix:</b> {`from the crash, up to ${limitsText({ bounds: { ...STUCK_BOUNDS, crashes: 0 } })}.`}
        </li>
        <li>
          <b>All six rules:</b> {`from a new cluster, up to ${limitsText({ bounds: FINAL_BOUNDS })}.`}
        </li>
      </ul>
      <p>
        The searches of the fixes ran in advance. The attack that plays is a clear one, not always the first that was
        found.
      </p>
      <button type="button" data-action="goBack">
        Back to the text
      </button>
    </div>
  </details>
);
