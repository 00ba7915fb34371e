/** The verdict on the clients' answers in frames. The checker itself comes later, with `client-history.ts`. */
import { countClientsToCheck } from '../sim/answers/audience.ts';
import type { ClientVerdict } from '../sim/answers/types.ts';
import { deepEqual } from '../sim/tail.ts';
import { shownHistory } from '../sim/index.ts';
import type { Frame } from './protocol.ts';
import type { SimulationSession } from './showing.ts';

export function currentVerdict({ branches, check }: SimulationSession): ClientVerdict {
  const history = shownHistory(branches);
  const clients = countClientsToCheck(history);
  return clients === 0 ? { kind: 'unchecked', clients } : { ...(check?.(history) ?? { kind: 'checking' }), clients };
}

/** Null if the page knows it. Changes what it has been told. */
export function takeChangedVerdict(showing: SimulationSession): Frame['verdict'] {
  const verdict = currentVerdict(showing);
  if (deepEqual(showing.told.verdict, verdict)) return null;
  showing.told.verdict = verdict;
  return verdict;
}
