/** Label text for what a server last heard about the others, and for how another branch of the run differs. */
import { formatDuration } from '../../../../narration/index.ts';
import { otherBranchText } from '../../../../narration/navigation/differences.ts';
import { lastKnownStateText } from '../../../../narration/state/knowledge.ts';
import { plainText } from '../../../../narration/core/parts.ts';
import { type BranchComparisonResult, NO_EVENT, type ServerKnowledge } from '../../../store/index.ts';
import { clusterText } from '../text.ts';

/** A server's believed role and when it was last heard from. Each is a list of alternative texts, longest first. */
export interface ServerBelief {
  readonly roleVariants: readonly string[];
  readonly statusVariants: readonly string[];
}

const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

export function beliefsOf(knowledge: ServerKnowledge, now: number): ReadonlyMap<number, ServerBelief> {
  return new Map(
    knowledge.others.map((lastContact) => {
      const beliefText = capitalize(plainText(lastKnownStateText(lastContact)));
      if (lastContact.event === NO_EVENT)
        return [lastContact.server, { roleVariants: [beliefText, clusterText.unknownRole], statusVariants: [] }];
      const elapsedText = formatDuration(Math.max(0, now - lastContact.at));
      return [
        lastContact.server,
        {
          roleVariants: [
            clusterText.accordingTo(beliefText, knowledge.server),
            beliefText,
            ...clusterText.believedRole(lastContact.role, lastContact.term),
          ],
          statusVariants: clusterText.lastHeard(elapsedText),
        },
      ];
    }),
  );
}

/**
 * Describes, for each server, how it differs in the other branch, which is `b` in the comparison. Only a server's first
 * difference is described, which is its most significant one.
 */
export function firstDifferencesOf(comparison: BranchComparisonResult): ReadonlyMap<number, string> {
  const textByServer = new Map<number, string>();
  for (const { what: field, servers, b: otherBranchValue } of comparison.differences)
    for (const server of servers)
      if (!textByServer.has(server)) textByServer.set(server, otherBranchText(comparison.b, field, otherBranchValue));
  return textByServer;
}
