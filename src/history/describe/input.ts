/** What reached whom: the event's own input, before anything that follows from it. */
import { receiversOf } from '../../raft/core/configuration.ts';
import type { Term } from '../../raft/core/types.ts';
import { clientOfMessage, messageKind } from '../../sim/network/message-kind.ts';
import type { Happening } from './happening.ts';
import { CLIENT, EventMark, type SimEvent } from '../../sim/state/types.ts';
import { clientHappenings } from './clients/client.ts';
import { quorumGroupOf, groupField } from './core/quorum-groups.ts';
import { messageHappenings } from './message.ts';

export function ofInput(event: SimEvent): Happening[] {
  const { kind, envelope, timer, marks, lost, operation, before, after } = event;
  if (operation !== null || envelope?.to === CLIENT) return clientHappenings(event);
  if (before === null || after === null || lost !== null) return [];
  if ((marks & EventMark.waits) !== 0) {
    if (envelope === null) return [{ what: 'waits', from: CLIENT, message: 'write' }];
    return [{ what: 'waits', from: envelope.from, message: messageKind(envelope), ...clientOfMessage(envelope) }];
  }
  if (kind === 'boot') return [{ what: 'boots' }];
  if (finishesWrite(event)) return [{ what: 'writesDisk', last: event.written }];
  if (timer !== null) return OF_TIMER[timer](event);
  return envelope === null ? [] : messageHappenings(event, envelope, before, after);
}

/** By itself or by hand; a write of term and vote alone may leave an empty log behind it. */
function finishesWrite({ kind, written, command, refusal }: SimEvent): boolean {
  return kind === 'written' || written > 0 || (command?.name === 'completeWrite' && refusal === null);
}

const OF_TIMER = { election: ofElectionTimer, heartbeat: ofHeartbeatTimer, silence: ofSilenceTimer } as const;

function ofElectionTimer(event: SimEvent): Happening[] {
  const { before, after, at, since, fired } = event;
  const was = before!.persistent.currentTerm;
  const term = after!.persistent.currentTerm;
  const { name } = before!.volatile.role;
  const waited = at - since;
  if (name === 'leader') return ofLeadersTimer(event, term);
  const starts = term > was;
  if (!fired.some(({ rule }) => rule === 'PV-1'))
    return starts ? [{ what: 'startsElection', term, waited, again: name === 'candidate' }] : [];
  const asks: Happening = { what: 'asksFirst', term: was + 1, waited, was: name };
  // Alone in its cluster it need not wait for an answer.
  return starts ? [asks, { what: 'startsElection', term, waited: 0, again: false, preVoted: true }] : [asks];
}

/** CQ-1, LT-4: a leader's election timer starts no election. */
function ofLeadersTimer(event: SimEvent, term: Term): Happening[] {
  return event.fired.flatMap(({ rule, verdict, facts }): Happening[] => {
    const { heard = 0, needed = 0, transferee = 0 } = facts;
    if (rule === 'LT-4') return [{ what: 'leadsOn', to: transferee }];
    if (rule !== 'CQ-1') return [];
    const group = quorumGroupOf(event, facts);
    const without = group.counted.includes(event.server) ? {} : { without: true as const };
    const count = { heard, needed, ...groupField(group), ...without };
    return [verdict === 'acted' ? { what: 'checksQuorum', ...count } : { what: 'resigns', ...count, term }];
  });
}

function ofSilenceTimer({ before, at, since, fired }: SimEvent): Happening[] {
  const { leaderId: leader, role } = before!.volatile;
  // A leader's own measures how long servers take to catch up (MC-7).
  if (role.name === 'leader') return [];
  return fired.map(({ rule }) => ({ what: 'missesLeader', leader, waited: at - since, rule }));
}

/** `entries`: how many the follower that lacks most was sent, or would have been but for the limit of one message. */
function ofHeartbeatTimer({ after, options }: SimEvent): Happening[] {
  const { persistent, volatile, id } = after!;
  const { role } = volatile;
  if (role.name !== 'leader') return [];
  const others = receiversOf(after!, role, options).filter((server) => server !== id);
  const sent = others.map((server) => role.sentIndex[server]! - role.nextIndex[server]! + 1);
  const beat = { what: 'sendsHeartbeats', term: persistent.currentTerm, entries: Math.max(0, ...sent) } as const;
  return [others.length === 0 ? { ...beat, alone: true } : beat];
}
