/** Answers that no order explains, in a headline and its supporting line. */
import type { MutantId } from '../../raft/mutants/index.ts';
import type { LinearizabilityConflict, OperationBar } from '../../history/client-verdict.ts';
import { clientCommandText } from '../../sim/state/state-machine.ts';

/** What was asked: "x=2", "n+1". */
export const requestText = ({ op, key, value }: OperationBar): string =>
  clientCommandText({ op, key, value: value ?? '' });

const LEASE_RULES: readonly MutantId[] = ['leasesWithoutLoyalty', 'votesAfterRestart'];

const seen = ({ key, value }: OperationBar): string => (value === null ? `no value for ${key}` : `${key}=${value}`);

export function conflictHeadline({ wrong, missed, newer, cause }: LinearizabilityConflict): string {
  if (cause === null) return `No order explains the answers about ${wrong.key}`;
  if (cause.kind === 'twice') return `Executed twice: C${cause.write.client}’s ${requestText(cause.write)}`;
  const stale = `Stale read: C${wrong.client} gets ${seen(wrong)}`;
  if (newer !== null) return `${stale}, but ${wrong.key} is ${newer}`;
  if (missed === null) return stale;
  return `${stale} after ${missed.op === 'get' ? `C${missed.client} got ${seen(missed)}` : requestText(missed)}`;
}

/** In the past tense, since the run may have gone on. */
export function conflictDetail({ cause }: LinearizabilityConflict): string {
  if (cause === null) return 'A single store could not have given them.';
  if (cause.kind === 'twice') return `It arrived twice, and became entries ${cause.entries.join(' and ')}.`;
  const { server, successor, missingIndex, reason } = cause;
  const isLease = reason?.kind === 'lease' || (reason?.kind === 'rule' && LEASE_RULES.includes(reason.rule));
  const how = isLease ? 'trusted its lease' : 'answered from its own store';
  const why = successor === 0 ? `had not applied entry ${missingIndex}` : `did not know that S${successor} was elected`;
  return `S${server} ${how}. It ${why}.`;
}

export const NOT_LINEARIZABLE = 'The clients’ history is not linearizable.';

export const conflictAlert = (conflict: LinearizabilityConflict): string =>
  `${conflictHeadline(conflict)}. ${conflictDetail(conflict)} ${NOT_LINEARIZABLE}`;
