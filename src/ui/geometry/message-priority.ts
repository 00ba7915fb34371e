/** Which messages get words: at most six at once, votes first, then appends, refusals, the rest (design §4.2). */
import { sort } from 'd3';

const MOST_LABELS = 6;

interface LabelCandidate {
  readonly kind: string;
  readonly deliverAt: number;
}

/** Most telling first. */
export const byLabelPriority = <M extends LabelCandidate>(messages: readonly M[]): readonly M[] =>
  sort(messages, labelPriorityOf, ({ deliverAt }) => deliverAt);

/** Lower is more telling. */
export const labelPriorityOf = ({ kind }: { readonly kind: string }): number => rank[kind] ?? 9;

const rank: Readonly<Record<string, number>> = {
  voteRequest: 0,
  voteGranted: 0,
  voteRefused: 0,
  preVoteRequest: 0,
  preVoteGranted: 0,
  preVoteRefused: 0,
  timeoutNow: 0,
  readIndexRequest: 1,
  readIndexGranted: 1,
  readIndexRefused: 1,
  mismatch: 1,
  oldTerm: 1,
  append: 1,
  snapshot: 1,
  clientRequest: 2,
  clientAnswer: 2,
  stored: 3,
  snapshotPart: 3,
  heartbeat: 4,
};

/** Ids of the messages to label. Of one sender's equal messages only the first is labelled: one word says it for all. */
export function chooseLabeledMessages(
  messages: readonly {
    readonly id: number;
    readonly from: number;
    readonly kind: string;
    readonly deliverAt: number;
  }[],
): ReadonlySet<number> {
  const seen = new Set<string>();
  const first = messages.filter(({ from, kind }) => {
    const key = `${from} ${kind}`;
    if (seen.has(key)) return false;
    seen.add(key);
    return true;
  });
  return new Set(
    byLabelPriority(first)
      .slice(0, MOST_LABELS)
      .map(({ id }) => id),
  );
}
