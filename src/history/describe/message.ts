/** What a server made of a message. */
import { canCampaign } from '../../raft/roles/election-timer.ts';
import { lastIndex, lastTerm, termAt } from '../../raft/core/log.ts';
import type {
  AppendEntriesRequest,
  AppendEntriesResponse,
  RequestVoteRequest,
  RequestVoteResponse,
} from '../../raft/core/messages.ts';
import { waitingReadsOf } from '../../raft/clients/read-index.ts';
import type { Server, ServerId } from '../../raft/core/types.ts';
import type { ClientRequest, Envelope } from '../../sim/state/envelope.ts';
import { clientCommandText } from '../../sim/state/state-machine.ts';
import type { Happening } from './happening.ts';
import type { SimEvent } from '../../sim/state/types.ts';
import { type MessageDelivery, countsCopy, followsLeader, ignored, letsLead, rejectionBy } from './core/delivery.ts';
import { quorumGroupOf, groupField } from './core/quorum-groups.ts';
import { loyalTo, preVoteHappenings } from './availability/prevote.ts';
import { snapshotHappenings } from './snapshots/snapshots.ts';

export function messageHappenings(
  { fired, options }: SimEvent,
  { from, body }: Envelope,
  before: Server,
  after: Server,
): Happening[] {
  const here = { from, before, after, fired, options };
  switch (body.type) {
    case 'RequestVoteRequest':
      return ofVoteRequest(here, body);
    case 'RequestVoteResponse':
      return ofVoteResponse(here, body);
    case 'AppendEntriesRequest':
      return ofAppendRequest(here, body);
    case 'AppendEntriesResponse':
      return ofAppendResponse(here, body);
    case 'InstallSnapshotRequest':
    case 'InstallSnapshotResponse':
      return snapshotHappenings(here, body);
    case 'PreVoteRequest':
    case 'PreVoteResponse':
      return preVoteHappenings(here, body);
    // What follows from it says all.
    case 'TimeoutNowRequest':
      return rejectionBy(here, 'LT-3') === null ? [] : ignored(here);
    case 'ClientRequest':
      return ofClientRequest(here, body);
    case 'ReadIndexResponse':
      return waitingReadsOf(before).some(({ request, waitsFor }) => request === body.request && waitsFor === 'leader')
        ? []
        : [{ what: 'ignores', from, rule: 'RI-5', facts: {} }];
    // Told by what becomes of the read.
    case 'ReadIndexRequest':
    case 'ClientAnswer':
      return [];
  }
}

function ofVoteRequest(here: MessageDelivery, { candidateId: candidate, term }: RequestVoteRequest): Happening[] {
  const loyal = loyalTo(here, candidate, term);
  if (loyal !== null) return [loyal];
  const refusal = rejectionBy(here, 'RV-1', 'RV-2', 'RV-3');
  if (refusal !== null) return [{ what: 'refusesVote', candidate, term, rule: refusal.rule, facts: refusal.facts }];
  const { currentTerm, votedFor } = here.before.persistent;
  const again = votedFor === candidate && currentTerm === here.after.persistent.currentTerm;
  return [{ what: 'votes', candidate, term, again }];
}

function ofVoteResponse(here: MessageDelivery, { voteGranted: granted, term }: RequestVoteResponse): Happening[] {
  const { from, before, fired } = here;
  const count = fired.find(({ rule }) => rule === 'EL-3');
  const { role } = before.volatile;
  if (count === undefined || role.name !== 'candidate') return ignored(here);
  const { votes, needed } = count.facts as { votes: number; needed: number };
  const group = quorumGroupOf(here, count.facts);
  return [{ what: 'countsVote', from, granted, votes, needed, of: group.of, term, ...groupField(group) }];
}

function ofAppendRequest(
  here: MessageDelivery,
  { leaderId: leader, term, entries }: AppendEntriesRequest,
): Happening[] {
  const { before, after } = here;
  const refusal = rejectionBy(here, 'AE-1', 'AE-2');
  const followed = followsLeader(here, leader, term);
  if (refusal !== null)
    return [...followed, { what: 'refusesEntries', leader, rule: refusal.rule, facts: refusal.facts }];
  if (rejectionBy(here, 'RO-2') !== null) return ignored(here);
  // Only with a broken rule does a heartbeat change a log, or is the same log written anew.
  const changes = before.persistent.log === after.persistent.log ? [] : changesOfLog(here, leader);
  if (entries.length === 0) {
    const untimed = canCampaign(after, here.options) ? {} : { untimed: true as const };
    return [...followed, ...changes, { what: 'hearsHeartbeat', leader, term, ...untimed }];
  }
  if (changes.length > 0) return [...followed, ...changes];
  return [...followed, { what: 'hasAlready', leader, last: entries[entries.length - 1]!.index }];
}

/** The log from the first index on at which the two states differ. */
function changesOfLog({ before, after }: MessageDelivery, leader: ServerId): Happening[] {
  const was = before.persistent.log;
  const is = after.persistent.log;
  let first = Math.min(lastIndex(was), lastIndex(is)) + 1;
  while (first > 1 && termAt(was, first - 1) !== termAt(is, first - 1)) first--;
  const found: Happening[] = [];
  const terms = was.entries.slice(first - 1 - was.base.index, was.length).map(({ term }) => term);
  if (terms.length > 0) found.push({ what: 'removes', first, last: lastIndex(was), terms });
  if (lastIndex(is) >= first) found.push({ what: 'stores', leader, first, last: lastIndex(is) });
  return found;
}

function ofAppendResponse(here: MessageDelivery, { success, matchIndex }: AppendEntriesResponse): Happening[] {
  const { from, before, after } = here;
  const was = before.volatile.role;
  const is = after.volatile.role;
  if (was.name !== 'leader' || is.name !== 'leader') return ignored(here);
  if (rejectionBy(here, 'MC-8') !== null) return ignored(here);
  if (success) return [...letsLead(here), countsCopy(here, Math.max(matchIndex, is.matchIndex[from]!))];
  const nextIndex = is.nextIndex[from]!;
  if (nextIndex === was.nextIndex[from]) return ignored(here);
  return [{ what: 'stepsBack', follower: from, nextIndex, was: was.nextIndex[from]! }];
}

function ofClientRequest(here: MessageDelivery, { client, command }: ClientRequest): Happening[] {
  const { after, before } = here;
  const { role } = after.volatile;
  const { log, currentTerm: term } = after.persistent;
  if (role.name !== 'leader' || log === before.persistent.log || lastTerm(log) !== term) return [];
  return [{ what: 'takesCommand', index: lastIndex(log), command: clientCommandText(command), term, client }];
}
