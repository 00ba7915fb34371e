/** Label text for what a server believes about the others, and for how the compared branch differs. */
import { formatSpan } from '../../../../narration/index.ts';
import { otherBranchText } from '../../../../narration/navigation/differences.ts';
import { believedText } from '../../../../narration/state/knowledge.ts';
import { plainText } from '../../../../narration/core/parts.ts';
import type { BranchComparisonResult, ServerKnowledge } from '../../../store/index.ts';
import { stageText } from '../text.ts';

/** A server's believed role and when it was last heard from. Each is a list of alternative texts, longest first. */
export interface ServerBelief {
  readonly role: readonly string[];
  readonly line: readonly string[];
}

const NEVER = -1;
const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

export function beliefsOf(knowledge: ServerKnowledge, now: number): ReadonlyMap<number, ServerBelief> {
  return new Map(
    knowledge.others.map((heard) => {
      const believed = capitalize(plainText(believedText(heard)));
      if (heard.event === NEVER) return [heard.server, { role: [believed, stageText.unknownRole], line: [] }];
      const ago = formatSpan(Math.max(0, now - heard.at));
      return [
        heard.server,
        {
          role: [
            stageText.accordingTo(believed, knowledge.server),
            believed,
            ...stageText.believedRole(heard.role, heard.term),
          ],
          line: stageText.heard(ago),
        },
      ];
    }),
  );
}

/** Describes each server's first difference, which is its most significant one. */
export function firstDifferencesOf(comparison: BranchComparisonResult): ReadonlyMap<number, string> {
  const lines = new Map<number, string>();
  for (const { what, servers, b } of comparison.differences)
    for (const server of servers) if (!lines.has(server)) lines.set(server, otherBranchText(comparison.b, what, b));
  return lines;
}
