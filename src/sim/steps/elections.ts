/** The steps that make a server time out and ask for votes. */
import { allVotersIn, configurationOf, isVoterIn } from '#raft/core/configuration.ts';
import { NOBODY, type Role, type ServerId, type Term, Vote } from '#raft/core/types.ts';
import { grantingVotersIn } from '#raft/core/votes.ts';
import { newestLeader } from '../analysis/configuration.ts';
import { hasResizedQuorum } from '../analysis/quorum-status.ts';
import { advanceTo } from '../event-loop.ts';
import { nodeOf } from '../state/world.ts';
import { plural, quorumTerm, serverNames } from '../util/english.ts';
import { MAX_ELECTION_ATTEMPTS, type StepArgs } from './definitions.ts';
import { denialText } from './denial-text.ts';
import {
  dropUnlessDelayed,
  exchange,
  finishDiskWrites,
  issue,
  reachableFrom,
  requireRecipients,
  requireRunning,
  type StepDraft,
  StepFailure,
  waitingMessages,
} from './draft.ts';

const roleOf = ({ world }: StepDraft, id: ServerId): Role => nodeOf(world, id).server.volatile.role;
const termOf = ({ world }: StepDraft, id: ServerId): Term => nodeOf(world, id).server.persistent.currentTerm;

export function elect(draft: StepDraft, args: StepArgs<'elect'>): void {
  const { server, via } = args;
  // An author can't know who wins while the cluster runs by itself.
  if (draft.followsRun && newestLeader(draft.world)?.id === server) return;
  const voters = askVoters(draft, { ...args, attempts: MAX_ELECTION_ATTEMPTS }, 'mustWin');
  if (roleOf(draft, server).name !== 'leader') {
    if (draft.winners.has(server))
      throw new StepFailure(
        `S${server} wins term ${termOf(draft, server)}, but steps down immediately, because it is not a voter.`,
      );
    const quorum = quorumTerm(hasResizedQuorum(draft.world.options));
    const otherReason = via.length > 0 ? `these voters are not a ${quorum}` : `it can’t reach a ${quorum}`;
    const refusals = describeRefusals(draft, server, voters);
    throw new StepFailure(
      refusals ? `S${server} can’t win. ${refusals}` : `S${server} can’t win, because ${otherReason}.`,
    );
  }
  dropVoteMessages(draft, server);
}

const dropVoteMessages = (draft: StepDraft, server: ServerId): void =>
  dropUnlessDelayed(draft, ({ from, to, body }) => (from === server || to === server) && body.type.includes('Vote'));

/** Delivers the requests of an election that has started, and their replies. No time passes, and the server may lose. */
export function finishElection(draft: StepDraft, server: ServerId): void {
  const { world } = draft;
  const voters = allVotersIn(configurationOf(nodeOf(world, server).server, world.options));
  requestVotes(draft, server, reachableFrom(draft, server, voters));
  if (roleOf(draft, server).name === 'leader') dropVoteMessages(draft, server);
}

export const campaign = (draft: StepDraft, args: StepArgs<'campaign'>): void => void askVoters(draft, args, 'mayLose');

/** One sentence for each reason why voters didn't vote for the candidate. */
function describeRefusals(draft: StepDraft, candidate: ServerId, voters: readonly ServerId[]): string {
  const refusers = voters.filter((id) => ballotOf(draft, candidate, id) !== Vote.granted);
  const reasons = new Set(refusers.map((id) => draft.denials.get(id)));
  const sentences = [...reasons].map((reason) => {
    const servers = refusers.filter((id) => draft.denials.get(id) === reason);
    const names = serverNames(servers);
    return reason === undefined
      ? `It gets no vote from ${serverNames(servers, 'or')}.`
      : `${names} ${plural(servers.length, 'doesn’t', 'don’t')} vote for it, because ${denialText(reason, servers.length)}.`;
  });
  return sentences.join(' ');
}

function ballotOf(draft: StepDraft, candidate: ServerId, voter: ServerId): Vote {
  const role = roleOf(draft, candidate);
  if (!('votes' in role)) return Vote.none;
  return grantingVotersIn(role.votes).includes(voter) ? Vote.granted : (role.votes[voter] ?? Vote.none);
}

/** Returns the servers that were asked. */
function askVoters(
  draft: StepDraft,
  { server, via, attempts }: StepArgs<'campaign'>,
  aim: 'mustWin' | 'mayLose',
): readonly ServerId[] {
  const { world } = draft;
  requireRunning(draft, server);
  requireRecipients(draft, server, via);
  if (roleOf(draft, server).name === 'leader') {
    throw new StepFailure(
      newestLeader(world)?.id === server
        ? `S${server} is already the leader.`
        : `S${server} is still the leader of term ${termOf(draft, server)}. It can be elected again after it steps down.`,
    );
  }
  const configuration = configurationOf(nodeOf(world, server).server, world.options);
  const voters = via.length > 0 ? via : reachableFrom(draft, server, allVotersIn(configuration));
  const hasVoteMessages = waitingMessages(draft).some(
    ({ from, to, body }) =>
      body.type.includes('Vote') &&
      (body.type.endsWith('Request') ? from === server && voters.includes(to) : to === server && voters.includes(from)),
  );
  // A voter may grant in a new round what it denied before this step.
  const reconsidersDenials =
    (aim === 'mustWin' || roleOf(draft, server).name === 'preCandidate') &&
    voters.some((id) => ballotOf(draft, server, id) === Vote.denied);
  for (let attempt = 1; attempt <= attempts; attempt++) {
    waitOutMinTimeouts(draft, [server, ...voters]);
    const continuesElection = attempt === 1 && 'votes' in roleOf(draft, server) && (attempts > 1 || hasVoteMessages);
    const term = termOf(draft, server) + (continuesElection && roleOf(draft, server).name === 'candidate' ? 0 : 1);
    const blockedVoters = voters.filter((id) => {
      const { currentTerm, votedFor } = nodeOf(world, id).server.persistent;
      return currentTerm > term || (currentTerm === term && votedFor !== NOBODY && votedFor !== server);
    });
    if (!continuesElection) issue(draft, 'timeout', { server });
    if (roleOf(draft, server).name === 'follower' && !isVoterIn(configuration, server))
      throw new StepFailure(`S${server} doesn’t start elections, because it is not a voter in its own configuration.`);
    const lacksReplies = requestVotes(draft, server, voters);
    // With a rule off, a server may vote again.
    const isBlocked = blockedVoters.some((id) => ballotOf(draft, server, id) !== Vote.granted);
    const triesAgain = isBlocked || (continuesElection && (lacksReplies || reconsidersDenials));
    if (roleOf(draft, server).name === 'leader' || !triesAgain) break;
  }
  return voters;
}

/** Returns whether the server is still waiting for the reply of one of the voters. */
function requestVotes(draft: StepDraft, server: ServerId, voters: readonly ServerId[]): boolean {
  for (const rpc of ['PreVote', 'RequestVote']) {
    finishDiskWrites(draft, server);
    const newest = (from: ServerId, to: ServerId, type: string) =>
      waitingMessages(draft).findLast(
        (message) => message.from === from && message.to === to && message.body.type === type,
      ) ?? [];
    // The user may have delivered a request, and left its reply waiting.
    const earlierReplies = voters.flatMap((voter) => newest(voter, server, `${rpc}Response`));
    for (const { id } of earlierReplies) issue(draft, 'deliver', { message: id });
    finishDiskWrites(draft, server);
    exchange(
      draft,
      voters.flatMap((voter) => newest(server, voter, `${rpc}Request`)),
    );
  }
  const role = roleOf(draft, server);
  return 'votes' in role && voters.some((voter) => role.votes[voter] === Vote.none);
}

/**
 * Lets the time pass until these servers' minimum election timeouts have expired. A leader's lease relies on no server
 * voting earlier, so firing the timers without that would allow stale reads that Raft doesn't.
 */
export function waitOutMinTimeouts(draft: StepDraft, servers: readonly ServerId[]): void {
  for (const server of servers) {
    const { deadline } = nodeOf(draft.world, server).minElectionTimer;
    // A leader uses this timer for a catch-up round.
    if (deadline === Infinity || roleOf(draft, server).name === 'leader') continue;
    advanceTo(draft.world, Math.max(draft.world.now, deadline));
    issue(draft, 'expireMinTimeout', { server });
  }
}
