/** The headline and supporting line for a history that is not linearizable. */
import type { MutantId } from '../../raft/mutants/index.ts';
import type { LinearizabilityConflict, OperationBar } from '../../history/client-verdict.ts';
import { clientCommandText } from '../../sim/state/state-machine.ts';

/** Formats the operation's request: "x=2", "n+1". */
export const requestText = ({ op, key, value }: OperationBar): string =>
  clientCommandText({ op, key, value: value ?? '' });

const LEASE_RULES: readonly MutantId[] = ['leasesWithoutLoyalty', 'votesAfterRestart'];

const resultText = ({ key, value }: OperationBar): string =>
  value === null ? `no value for ${key}` : `${key}=${value}`;

export function conflictHeadline({ wrong, missed, newer, cause }: LinearizabilityConflict): string {
  if (cause === null) return `The operations on ${wrong.key} are not linearizable`;
  if (cause.kind === 'twice') return `C${cause.write.client}’s write ${requestText(cause.write)} was executed twice`;
  const stale = `Stale read: C${wrong.client} got ${resultText(wrong)}`;
  if (newer !== null) return `${stale}, but ${wrong.key} was already ${newer}`;
  if (missed === null) return stale;
  return `${stale} after ${missed.op === 'get' ? `C${missed.client} had read ${resultText(missed)}` : `the write ${requestText(missed)} had completed`}`;
}

/** Describes the cause in the past tense, because the run may have continued since. */
export function conflictDetail({ cause }: LinearizabilityConflict): string {
  if (cause === null) return 'A single copy of the data could not have returned these results.';
  if (cause.kind === 'twice')
    return `The request arrived twice and was appended as entries ${cause.entries.join(' and ')}.`;
  const { server, newLeader, missingIndex, reason } = cause;
  const isLease = reason?.kind === 'lease' || (reason?.kind === 'rule' && LEASE_RULES.includes(reason.rule));
  const how = isLease ? 'relied on its lease' : 'read from its local state';
  const why =
    newLeader === 0 ? `had not applied entry ${missingIndex}` : `did not know that S${newLeader} had been elected`;
  return `S${server} ${how} and ${why}.`;
}

export const NOT_LINEARIZABLE = 'The client history is not linearizable.';

export const conflictAlert = (conflict: LinearizabilityConflict): string =>
  `${conflictHeadline(conflict)}. ${conflictDetail(conflict)} ${NOT_LINEARIZABLE}`;
