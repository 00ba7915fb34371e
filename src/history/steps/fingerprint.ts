/** Identifies what a step did, so that an edit can tell whether the step still does the same. */
import { lastIndex } from '#raft/core/log.ts';
import { EventMark, type SimEvent, type Violation } from '#sim/state/types.ts';
import { toArray } from '#sim/util/append-only-list.ts';
import { textHash } from '#sim/util/random.ts';
import type { History } from '../record/history.ts';
import type { Moment } from '../record/moment.ts';
import { eventsBetween } from '../record/replay.ts';

export interface StepFingerprint {
  /** Independent of any wording, and of the times and ids that an earlier edit shifts. */
  readonly hash: number;
  readonly violatedChecks: readonly Violation['check'][];
}

export function fingerprintOf(history: History, start: Moment, end: Moment): StepFingerprint {
  const events = eventsBetween(history, start, end);
  const violations = events.some(({ marks }) => marks & EventMark.violation)
    ? toArray(history.end.violations).flatMap(({ event, check }) =>
        start.events <= event && event < end.events ? check : [],
      )
    : [];
  const facts = events.map(({ kind, server, envelope, lossReason, operation, before, after }) => [
    [kind, server, envelope?.body.type, envelope?.from, lossReason, operation?.outcome, operation?.result],
    stateOf(before),
    stateOf(after),
  ]);
  return { hash: textHash(JSON.stringify([facts, violations])), violatedChecks: [...new Set(violations)] };
}

function stateOf(server: SimEvent['after']): readonly unknown[] {
  if (server === null) return [];
  const { currentTerm, votedFor, log } = server.persistent;
  const { role, commitIndex } = server.volatile;
  return [role.name, currentTerm, votedFor, commitIndex, lastIndex(log), log.entries.at(-1)];
}
