/** The verdict on the clients' answers in frames. The checker itself comes later, with `methods/client-history.ts`. */
import { countClientsToCheck } from '../../../history/linearizability-check/client-count.ts';
import type { ClientVerdict } from '../../../history/client-verdict.ts';
import { deepEqual } from '../../../sim/util/append-only-list.ts';
import { shownHistory } from '../../../history/index.ts';
import type { Frame } from '../frame/types.ts';
import type { SimulationSession } from './session.ts';

export function currentVerdict({ branches, check }: SimulationSession): ClientVerdict {
  const history = shownHistory(branches);
  const clients = countClientsToCheck(history);
  return clients === 0 ? { kind: 'unchecked', clients } : { ...(check?.(history) ?? { kind: 'checking' }), clients };
}

/** Null if the page knows it. Changes what it has been told. */
export function takeChangedVerdict(session: SimulationSession): Frame['verdict'] {
  const verdict = currentVerdict(session);
  if (deepEqual(session.sent.verdict, verdict)) return null;
  session.sent.verdict = verdict;
  return verdict;
}
