/** Builds the rows of a quorum grid, one for each group of servers that must agree to a decision. */
import { type QuorumRow, quorumRows, quorumSentence, serversText } from '../../../narration/index.ts';
import type { Configuration } from '../../../raft/core/types.ts';
import type { QuorumGridRow } from './QuorumGrid.tsx';

const quorumRowText = {
  groups: { all: 'Voters', old: 'C_old', new: 'C_new' },
  of: (agreed: number, members: number) => `${agreed} of ${members}`,
  agreed: 'majority',
  needs: (quorumSize: number) => `needs ${quorumSize}`,
} as const;

/**
 * Returns one row, or during joint consensus a row each for C_old and C_new, which need separate majorities (JC-1).
 */
export const quorumGridRows = (
  configuration: Configuration,
  agreed: readonly number[],
  term: number,
): readonly QuorumGridRow[] => quorumRows(configuration, agreed).map((row) => ({ ...rowOf(row), term }));

function rowOf(row: QuorumRow): Omit<QuorumGridRow, 'term'> {
  const { group, members, agreed, needed: quorumSize } = row;
  const hasQuorum = agreed.length >= quorumSize;
  return {
    name: quorumRowText.groups[group],
    note: serversText(members),
    members,
    agreed,
    count: quorumRowText.of(agreed.length, members.length),
    verdict: hasQuorum ? quorumRowText.agreed : quorumRowText.needs(quorumSize),
    ...(hasQuorum && { tone: 'safe' }),
    sentence: quorumSentence(row),
  };
}
