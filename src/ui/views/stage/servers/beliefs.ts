/** What a server believes of the others, and what differs in the compared branch, in the words of the stage. */
import { formatSpan } from '../../../../narration/index.ts';
import { otherBranchText } from '../../../../narration/navigation/differences.ts';
import { believedText } from '../../../../narration/state/knowledge.ts';
import { plainText } from '../../../../narration/core/parts.ts';
import type { BranchComparisonResult, ServerKnowledge } from '../../../store/index.ts';
import { stageText } from '../text.ts';

/** What a server is believed to be, and since when: the longest text of each first. */
export interface ServerBelief {
  readonly role: readonly string[];
  readonly line: readonly string[];
}

const NEVER = -1;
const capital = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

export function beliefsOf(knowledge: ServerKnowledge, now: number): ReadonlyMap<number, ServerBelief> {
  return new Map(
    knowledge.others.map((heard) => {
      const believed = capital(plainText(believedText(heard)));
      if (heard.event === NEVER) return [heard.server, { role: [believed, stageText.unknownRole], line: [] }];
      const ago = formatSpan(Math.max(0, now - heard.at));
      return [
        heard.server,
        {
          role: [
            stageText.says(believed, knowledge.server),
            believed,
            ...stageText.believedRole(heard.role, heard.term),
          ],
          line: stageText.heard(ago),
        },
      ];
    }),
  );
}

/** The first difference of each server: they come most telling first. */
export function firstDifferencesOf(comparison: BranchComparisonResult): ReadonlyMap<number, string> {
  const lines = new Map<number, string>();
  for (const { what, servers, b } of comparison.differences)
    for (const server of servers) if (!lines.has(server)) lines.set(server, otherBranchText(comparison.b, what, b));
  return lines;
}
