/** Answers questions about a history, as data. */
import type { Operation } from '../clients/operation.ts';
import { rowFor } from '../history/rows.ts';
import type { History } from '../history/history.ts';
import { deadlockOf } from '../deadlock.ts';
import { decisionIn } from '../decisions.ts';
import type { SimEvent } from '../types.ts';
import { type World, nodeOf } from '../world.ts';
import { absenceOfCommands, absenceOfCommitment, absenceOfLeader, absenceOfSending, noLeader } from './absence.ts';
import { chainOf, linkTo } from './chain.ts';
import { clashesIn } from './clashes.ts';
import { effectsOf, onTheirWay } from './effects.ts';
import { absenceOfChange, absenceOfMembers, absenceOfVote } from './members.ts';
import { absenceOfAnswer } from './no-answer.ts';
import { answeringOf, operationIn, operationOf } from './operations.ts';
import { originOf } from './origin.ts';
import { keptAway } from './snapshots.ts';
import { stalenessOf } from './stale.ts';
import type { Absence, Explanation, Link, Question } from './types.ts';

/** Why something is as it is, up to the present. What the question names need not exist: the answer is then empty. */
export function explain(history: History, question: Question): Explanation {
  const { world } = history;
  const event = isAskable(world, question) ? originOf(history, question) : null;
  const absence = isAskable(world, question) ? absenceIn(history, question, event) : null;
  return {
    question,
    now: world.now,
    event: event === null ? null : rowFor(history, event),
    causes: event === null ? [] : causesOf(history, event, absence),
    effects: event === null ? [] : effectsOf(history, event),
    onTheirWay: event === null ? [] : onTheirWay(history, event),
    absence,
    decision: event === null ? null : decisionIn(event),
    clashes: event === null ? [] : clashesIn(history, event),
  };
}

/** A snapshot matters for whoever was left behind, so its story begins there also before anything is sent. */
function causesOf(history: History, event: SimEvent, absence: Absence | null): readonly Link[] {
  const causes = chainOf(history, event);
  const apart = absence?.kind === 'packed' ? keptAway(history, event, absence.missing) : null;
  if (apart === null || causes.some(({ row }) => row.id === apart.event.id)) return causes;
  return [...causes, linkTo(history, apart)].sort((a, b) => a.row.id - b.row.id);
}

/** Whether there is such a server. */
function isAskable({ nodes }: World, question: Question): boolean {
  return !('server' in question) || nodes[question.server - 1] !== undefined;
}

function absenceIn(history: History, question: Question, event: SimEvent | null): Absence | null {
  const { world } = history;
  switch (question.about) {
    case 'entry':
      return absenceOfCommitment(history, question.server, question.index, question.term);
    case 'unsent':
      return absenceOfSending(world, question.server, question.index);
    case 'leader':
      return absenceOfLeader(world);
    case 'change':
      return absenceOfChange(world);
    case 'voter':
      return absenceOfVote(world, nodeOf(world, question.server));
    case 'members':
      return absenceOfMembers(world, nodeOf(world, question.server));
    case 'role': {
      const node = nodeOf(world, question.server);
      if (node.status !== 'up') return null;
      return /andidate$/.test(node.server.volatile.role.name) ? noLeader(world, node) : absenceOfCommands(world, node);
    }
    case 'client':
    case 'operation':
      return absenceForClient(history, operationOf(world, question), event);
    case 'event': {
      // Nothing in a single failed election shows that all later ones will fail too.
      if (event?.operation === null && deadlockOf(world) !== null) return noLeader(world);
      // A read often waits with nothing to show for it. A write has its entry, which can be asked about.
      const operation = event && operationIn(history, event);
      return absenceForClient(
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
function absenceForClient(history: History, operation: Operation | undefined, event: SimEvent | null): Absence | null {
  const answering = event && answeringOf(history, event);
  const stale = answering && stalenessOf(history, answering);
  return stale?.absence ?? (operation?.outcome === 'pending' ? absenceOfAnswer(history, operation) : null);
}
