/** What became of the reads that wait at a server, and of the rounds and leases that they rest on (diss. §6.4). */
import { waitingReadsOf } from '../../../raft/clients/read-index.ts';
import { countRound, hasSentTimeoutNow } from '../../../raft/replication/heartbeat-rounds.ts';
import { NOBODY, type Server, type WaitingRead } from '../../../raft/core/types.ts';
import type { NoLeaseReason } from '../client-happening.ts';
import { clientOfEnvelope } from '../../../sim/state/envelope.ts';
import type { Happening } from '../happening.ts';
import type { SimEvent } from '../../../sim/state/types.ts';
import { acted } from '../core/scene.ts';

export function readHappenings(event: SimEvent, before: Server, after: Server): Happening[] {
  return [
    ...held(event, before, after),
    ...counted(event, after),
    ...toFollowers(event, before, after),
    ...leases(event),
  ];
}

/** Reads that move on together are told as one. */
function held(event: SimEvent, before: Server, after: Server): Happening[] {
  const read = waitingReadsOf(after).findLast((one) => !waitingReadsOf(before).includes(one));
  if (read === undefined) return [];
  const { request: _, ...wait } = read;
  const client = event.envelope === null ? 0 : clientOfEnvelope(event.envelope);
  return [{ what: 'holdsRead', client, leader: after.volatile.leaderId, noLease: noLeaseIn(event), ...wait }];
}

/** Why the read that arrived in this event could not use a lease; null if it used one or did not ask for one. */
export function noLeaseIn({ fired, after }: SimEvent): NoLeaseReason | null {
  const refusal = fired.find(({ rule, verdict }) => rule.startsWith('LL-') && verdict === 'refused');
  if (refusal === undefined || after === null) return null;
  if (refusal.rule === 'LL-2') return refusal.facts['leases'] === 0 ? 'leasesOff' : 'stickinessOff';
  if (refusal.rule === 'LL-3') return 'noCommitInTerm';
  if (hasSentTimeoutNow(after)) return 'sentTimeoutNow';
  return refusal.facts['leaseUntil'] === 0 ? 'notConfirmed' : 'expired';
}

function counted(event: SimEvent, after: Server): Happening[] {
  const { envelope, options } = event;
  const read = waitingReadsOf(after).find(({ waitsFor }) => waitsFor === 'round');
  if (read === undefined || envelope?.body.type !== 'AppendEntriesResponse') return [];
  const { term, round = 0 } = envelope.body;
  if (term !== after.persistent.currentTerm || acted(event, 'RI-2') || acted(event, 'RI-3')) return [];
  const { agreed, needed } = countRound(after, read.round, options);
  return [
    {
      what: 'countsRound',
      from: envelope.from,
      round: read.round,
      lacking: needed - agreed,
      isOld: round < read.round,
    },
  ];
}

/** RI-5: a follower's question that waits no longer has been answered. */
function toFollowers(event: SimEvent, before: Server, after: Server): Happening[] {
  const ended = [...waitingReadsOf(before), ...questionIn(event)];
  for (const { request, follower } of waitingReadsOf(after)) {
    // The network may have duplicated a question. The older copy is answered first.
    const place = ended.findLastIndex((read) => read.request === request && read.follower === follower);
    if (place >= 0) ended.splice(place, 1);
  }
  return ended
    .filter(({ follower }) => follower !== NOBODY)
    .map(({ follower, waitsFor, readIndex }) => {
      const noted = waitsFor === 'round' ? readIndex : after.volatile.commitIndex;
      return { what: 'answersFollower', follower, readIndex: acted(event, 'RI-3') ? noted : null };
    });
}

function questionIn({ envelope }: SimEvent): WaitingRead[] {
  if (envelope?.body.type !== 'ReadIndexRequest') return [];
  return [{ request: envelope.body.request, follower: envelope.from, waitsFor: 'commit', readIndex: 0, round: 0 }];
}

function leases({ fired }: SimEvent): Happening[] {
  return fired.flatMap(({ rule, verdict, facts }): Happening[] => {
    if (verdict !== 'acted') return [];
    if (rule === 'LL-1') return [{ what: 'renewsLease', round: facts['round']!, until: facts['leaseUntil']! }];
    return rule === 'LL-2' ? [{ what: 'honoursLease' }] : [];
  });
}
