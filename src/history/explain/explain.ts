/** Answers questions about a history, as data. */
import type { SimOperation } from '../../sim/state/operation.ts';
import { cachedEventRow } from '../record/event-rows.ts';
import type { History } from '../record/history.ts';
import { findElectionDeadlock } from '../../sim/analysis/election-deadlock.ts';
import { quorumDecisionIn } from '../../sim/analysis/quorum-decisions.ts';
import type { SimEvent } from '../../sim/state/types.ts';
import { type World, nodeOf } from '../../sim/state/world.ts';
import {
  diagnoseTransfer,
  diagnoseCommit,
  diagnoseLeadership,
  diagnoseUnsentEntry,
  diagnoseElection,
} from './diagnosis/progress.ts';
import { causalChainOf, toCausalLink } from './causes/chain.ts';
import { findQuorumConflicts } from './causes/quorum-conflicts.ts';
import { effectsOf, messagesStillInFlight } from './causes/effects.ts';
import { diagnoseMembershipChange, diagnoseConfiguration, diagnoseNonVoter } from './diagnosis/membership.ts';
import { diagnosePendingOperation } from './diagnosis/pending-operation.ts';
import { serverResponseOf, operationIn, operationOf } from './lookup/operations.ts';
import { originOf } from './causes/origin.ts';
import { findFaultCausingLag } from './causes/snapshots.ts';
import { explainStaleRead } from './lookup/reads.ts';
import type { Diagnosis, Explanation, CausalLink, ExplanationQuery } from './types.ts';

/** Why something is as it is, up to the present. What the question names need not exist: the answer is then empty. */
export function explain(history: History, query: ExplanationQuery): Explanation {
  const { world } = history;
  const event = namesKnownServer(world, query) ? originOf(history, query) : null;
  const diagnosis = namesKnownServer(world, query) ? diagnose(history, query, event) : null;
  return {
    query,
    now: world.now,
    event: event === null ? null : cachedEventRow(history, event),
    causes: event === null ? [] : causesOf(history, event, diagnosis),
    effects: event === null ? [] : effectsOf(history, event),
    inFlight: event === null ? [] : messagesStillInFlight(history, event),
    diagnosis,
    decision: event === null ? null : quorumDecisionIn(event),
    quorumConflicts: event === null ? [] : findQuorumConflicts(history, event),
  };
}

/** A snapshot matters for whoever was left behind, so its story begins there also before anything is sent. */
function causesOf(history: History, event: SimEvent, absence: Diagnosis | null): readonly CausalLink[] {
  const causes = causalChainOf(history, event);
  const apart = absence?.kind === 'compacted' ? findFaultCausingLag(history, event, absence.missing) : null;
  if (apart === null || causes.some(({ row }) => row.id === apart.event.id)) return causes;
  return [...causes, toCausalLink(history, apart)].sort((a, b) => a.row.id - b.row.id);
}

/** Whether there is such a server. */
function namesKnownServer({ nodes }: World, question: ExplanationQuery): boolean {
  return !('server' in question) || nodes[question.server - 1] !== undefined;
}

function diagnose(history: History, question: ExplanationQuery, event: SimEvent | null): Diagnosis | null {
  const { world } = history;
  switch (question.about) {
    case 'entry':
      return diagnoseCommit(history, question.server, question.index, question.term);
    case 'unsent':
      return diagnoseUnsentEntry(world, question.server, question.index);
    case 'leader':
      return diagnoseLeadership(world);
    case 'change':
      return diagnoseMembershipChange(world);
    case 'voter':
      return diagnoseNonVoter(world, nodeOf(world, question.server));
    case 'members':
      return diagnoseConfiguration(world, nodeOf(world, question.server));
    case 'role': {
      const node = nodeOf(world, question.server);
      if (node.status !== 'up') return null;
      return /andidate$/.test(node.server.volatile.role.name)
        ? diagnoseElection(world, node)
        : diagnoseTransfer(world, node);
    }
    case 'client':
    case 'operation':
      return diagnoseClient(history, operationOf(world, question), event);
    case 'event': {
      // Nothing in a single failed election shows that all later ones will fail too.
      if (event?.operation === null && findElectionDeadlock(world) !== null) return diagnoseElection(world);
      // A read often waits with nothing to show for it. A write has its entry, which can be asked about.
      const operation = event && operationIn(history, event);
      return diagnoseClient(
        history,
        operation?.way ? operationOf(world, { operation: operation.id }) : undefined,
        event,
      );
    }
    case 'message':
      return null;
  }
}

/** What the answer in `event` should have shown; or why there is none yet. */
function diagnoseClient(
  history: History,
  operation: SimOperation | undefined,
  event: SimEvent | null,
): Diagnosis | null {
  const answering = event && serverResponseOf(history, event);
  const stale = answering && explainStaleRead(history, answering);
  return stale?.diagnosis ?? (operation?.outcome === 'pending' ? diagnosePendingOperation(history, operation) : null);
}
