/** One try to be elected, by those that the script names. */
import { hasRecentLeaderContact } from '../../../raft/roles/leader-stickiness.ts';
import type { ServerId, Term } from '../../../raft/core/types.ts';
import { type MessageId, messagesInFlight, nodeOf, type World } from '../../../sim/index.ts';
import { preventsDisruptiveServers } from '../../../sim/settings/options.ts';
import type { StepActionArgs } from '../types.ts';
import type { VerbContext, VerbParam } from './define.ts';
import { deliverMessage, finishWrites, firstProblem, messagesBetween, whyUnavailable } from './messages.ts';

/** Who campaigns, and whose votes it asks for. */
export const CANDIDACY_PARAMS: readonly VerbParam[] = [
  { name: 'server', type: 'server', label: 'Server' },
  { name: 'via', type: 'servers', label: 'Voters', mayBeEmpty: true },
];

/** Begins once all of them can take part; the answer is '' or why it failed. */
export function runCandidacy(
  stage: VerbContext,
  args: StepActionArgs,
  run: (stage: VerbContext, server: ServerId, via: readonly ServerId[]) => string,
): string {
  const server = args['server'] as ServerId;
  const via = args['via'] as readonly ServerId[];
  return ready(stage, server, via) || run(stage, server, via);
}

/** Why not all of them can take part; '' when they can. */
function ready(stage: VerbContext, server: ServerId, via: readonly ServerId[]): string {
  if (via.includes(server)) return `S${server} always votes for itself. Remove it from “via”.`;
  return firstProblem([server, ...via], (id) => whyUnavailable(stage.world, id));
}

/** With PreVote on first whether they would vote for it, and only after a majority's yes for their votes (PV-4). */
export function requestVotes(stage: VerbContext, server: ServerId, via: readonly ServerId[]): string {
  const since = stage.world.nextMessage;
  return (
    stage.command('timeout', { server }) ||
    finishWrites(stage, server) ||
    (roleOf(stage.world, server) === 'preCandidate' ? requestAll(stage, 'PreVote', server, via, since) : '') ||
    (roleOf(stage.world, server) === 'candidate' ? requestAll(stage, 'RequestVote', server, via, since) : '') ||
    holdRest(stage, server, since)
  );
}

/** All requests, then all answers: a candidate asks in parallel (EL-1). */
function requestAll(
  stage: VerbContext,
  what: 'PreVote' | 'RequestVote',
  server: ServerId,
  via: readonly ServerId[],
  since: MessageId,
): string {
  const request = (voter: ServerId) => {
    const [sent] = messagesBetween(stage.world, `${what}Request`, server, voter, since);
    return sent === undefined ? `S${server}’s ${what} request does not reach S${voter}.` : deliverMessage(stage, sent);
  };
  const answer = (voter: ServerId) => {
    const [sent] = messagesBetween(stage.world, `${what}Response`, voter, server, since);
    if (sent !== undefined) return deliverMessage(stage, sent);
    return hearsFromLeader(stage.world, voter) ? '' : `No ${what} reply from S${voter} reaches S${server}.`;
  };
  return firstProblem(via, request) || firstProblem(via, answer);
}

/** Under a running clock what the candidate sent to others, or as a leader to all, would arrive by itself. */
function holdRest(stage: VerbContext, server: ServerId, since: MessageId): string {
  if (stage.world.manual) return '';
  const rest = messagesInFlight(stage.world).filter(({ id, from, fate }) => {
    return from === server && id >= since && fate !== 'held';
  });
  return firstProblem(rest, ({ id }) => stage.command('hold', { message: id }));
}

/** It hears a leader, and so wants no other (PV-2, CQ-3). */
export const hearsFromLeader = (world: World, server: ServerId): boolean =>
  preventsDisruptiveServers(world.options) && hasRecentLeaderContact(nodeOf(world, server).server);

export const roleOf = (world: World, server: ServerId): string => nodeOf(world, server).server.volatile.role.name;
export const termOf = (world: World, server: ServerId): Term => nodeOf(world, server).server.persistent.currentTerm;
