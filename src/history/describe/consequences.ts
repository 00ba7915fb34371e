/** What followed in the same event, read off the states before and after: roles, terms, commitment. */
import { type Entry, entryAt, termAt } from '../../raft/core/log.ts';
import type { Index, Server } from '../../raft/core/types.ts';
import { clientCommandText } from '../../sim/state/state-machine.ts';
import type { Happening } from './happening.ts';
import type { SimEvent } from '../../sim/state/types.ts';
import { quorumGroupOf } from './core/quorum-groups.ts';
import { membersHappenings } from './membership/changes.ts';
import { sessionHappenings } from './clients/sessions.ts';

export function consequences(event: SimEvent): Happening[] {
  const { before, uncompacted, after, refusal, command } = event;
  // A restart is told as such: that it has forgotten what it knew is no step of the protocol.
  if (before === null || after === null || refusal !== null || command?.name === 'restart') return [];
  // What it did with entries that a snapshot then took away.
  const acted = uncompacted ?? after;
  return [
    ...membersHappenings(event, before, acted),
    ...roleAndTerm(event, before, acted),
    ...handover(event),
    ...commitment(event, before, acted),
    ...compaction(event, after),
    ...applications(event, before, acted),
  ];
}

/** At most so many entries are named one by one when a server that was away applies all it missed. */
const MOST_APPLICATIONS = 8;

function roleAndTerm(event: SimEvent, before: Server, after: Server): Happening[] {
  const { envelope, fired } = event;
  const found: Happening[] = [];
  const { currentTerm: term } = after.persistent;
  const was = before.volatile.role.name;
  if (envelope !== null && term > before.persistent.currentTerm) {
    // After a majority of pre-votes, or because the leader wants it (LT-3), a message ends in an election of its own.
    const begins = fired.some(({ rule }) => rule === 'EL-1');
    const why = envelope.body.type === 'TimeoutNowRequest' ? { asked: envelope.from } : { preVoted: true as const };
    found.push(
      begins
        ? { what: 'startsElection', term, waited: 0, again: false, ...why }
        : { what: 'adoptsTerm', term, from: envelope.from, was },
    );
  }
  const { role } = after.volatile;
  if (role.name === 'leader' && was !== 'leader') {
    const won = fired.find(({ rule, verdict }) => rule === 'EL-3' && verdict === 'acted');
    const { of, group } = quorumGroupOf(event, won?.facts ?? {});
    const both = group === undefined ? {} : { both: true as const };
    found.push({ what: 'becomesLeader', term, votes: won?.facts['votes'] ?? 0, of, ...both });
  }
  return found;
}

/** LT-1, LT-3: a transfer begins; where the successor's log is level already, it is told so at once. */
function handover({ fired, command }: SimEvent): Happening[] {
  if (command?.name !== 'transfer') return [];
  const to = Number(command.args['to']);
  const begun: Happening = { what: 'handsOver', to };
  return fired.some(({ rule }) => rule === 'LT-3') ? [begun, { what: 'letsLead', to }] : [begun];
}

/** SN-1: on its way, or asked for by the reader. */
function compaction({ fired }: SimEvent, after: Server): Happening[] {
  const compacted = fired.some(({ rule, verdict }) => rule === 'SN-1' && verdict === 'acted');
  return compacted ? [{ what: 'compacts', last: after.persistent.log.base.index }] : [];
}

/** What comes with a snapshot has been committed and applied elsewhere: up to there nothing is told of it (SN-8). */
const installedTo = ({ fired }: SimEvent): Index =>
  fired.find(({ rule }) => rule === 'SN-8')?.facts['lastIncludedIndex'] ?? 0;

function commitment(event: SimEvent, before: Server, after: Server): Happening[] {
  const { envelope, fired } = event;
  const first = Math.max(before.volatile.commitIndex, installedTo(event)) + 1;
  const last = after.volatile.commitIndex;
  const { role, leaderId } = after.volatile;
  const counts = fired.filter(({ rule }) => rule === 'CM-1');
  const counted = (counts.find(({ verdict }) => verdict === 'acted') ?? counts[0])?.facts;
  // A leader may step down with the very commit that ends its time (MC-9).
  const led = before.volatile.role.name === 'leader' && counted !== undefined;
  if (last >= first) {
    if (role.name !== 'leader' && !led)
      return [{ what: 'learnsCommit', first, last, leader: envelope?.from ?? leaderId }];
    const term = termAt(after.persistent.log, last);
    const { of, group } = quorumGroupOf(event, counted ?? {}, last);
    const both = group === undefined ? {} : { both: true as const };
    return [{ what: 'commits', first, last, copies: counted?.['copies'] ?? 0, of, term, ...both }];
  }
  if (counted?.['currentTerm'] === undefined) return [];
  const { index, term: entryTerm, copies } = counted as { index: number; term: number; copies: number };
  return [{ what: 'mustNotCommit', index, term: entryTerm, copies }];
}

function applications(event: SimEvent, before: Server, after: Server): Happening[] {
  const last = after.volatile.lastApplied;
  const known = Math.max(before.volatile.lastApplied, installedTo(event));
  const first = Math.max(known + 1, last - MOST_APPLICATIONS + 1);
  const found = sessionHappenings(event, after.persistent.log, known + 1, last);
  for (let index = first; index <= last; index++) {
    if (
      found.some(
        (h) => (h.what === 'skipsCommand' && h.index === index) || (h.what === 'opensSession' && h.session === index),
      )
    )
      continue;
    const entry = entryAt(after.persistent.log, index);
    const { payload } = entry ?? {};
    const members = payload?.kind === 'configuration' ? { members: payload.configuration } : {};
    found.push({ what: 'applies', index, command: textOf(entry), ...members });
  }
  return found;
}

const textOf = (entry: Entry | undefined): string =>
  entry?.payload.kind === 'command' ? clientCommandText(entry.payload.command) : '';
