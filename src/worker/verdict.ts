/** The verdict on the clients' answers in frames. The checker itself comes later, with `client-history.ts`. */
import { clientsToCheck } from '../sim/answers/audience.ts';
import type { ClientVerdict } from '../sim/answers/types.ts';
import { alike } from '../sim/tail.ts';
import { present } from '../sim/index.ts';
import type { Frame } from './protocol.ts';
import type { Showing } from './showing.ts';

export function verdictOf({ branches, check }: Showing): ClientVerdict {
  const history = present(branches);
  const clients = clientsToCheck(history);
  return clients === 0 ? { kind: 'unchecked', clients } : { ...(check?.(history) ?? { kind: 'checking' }), clients };
}

/** Null if the page knows it. Changes what it has been told. */
export function newVerdict(showing: Showing): Frame['verdict'] {
  const verdict = verdictOf(showing);
  if (alike(showing.told.verdict, verdict)) return null;
  showing.told.verdict = verdict;
  return verdict;
}
