/** What is said of snapshots (§7). */
import type { Index, ServerId } from '../../raft/core/types.ts';
import { type HeadlineAndReason, pair } from '../core/sentence.ts';
import { type RichText, S, say } from '../core/parts.ts';

const covered = (last: Index): RichText => (last === 1 ? say`entry 1` : say`entries 1 to ${last}`);

export const snapshotWords = {
  compacts: (me: ServerId, last: Index): HeadlineAndReason =>
    pair(
      say`${S(me)} takes a snapshot of ${covered(last)}`,
      last === 1
        ? say`It has applied it. It keeps the result and drops the entry.`
        : say`It has applied them. It keeps their result and drops the entries.`,
    ),
  /** `next`: the entry that would be sent now. The follower may have it, and not have been heard. */
  sendsSnapshot: (me: ServerId, to: ServerId, next: Index, last: Index): HeadlineAndReason =>
    pair(
      say`${S(me)} sends ${S(to)} a snapshot`,
      say`Entry ${next} would come next, but ${S(me)} has dropped it. The snapshot covers ${covered(last)}.`,
    ),
  sendsPart: (me: ServerId, to: ServerId, part: number, of: number, again: boolean): HeadlineAndReason =>
    pair(
      say`${S(me)} sends ${S(to)} part ${part} of ${of} of its snapshot`,
      again ? say`${S(me)} has heard no answer to it, so it goes again.` : say`The part before it has arrived.`,
    ),
  refusesSnapshot: (me: ServerId, leader: ServerId, reason: RichText): HeadlineAndReason =>
    pair(say`${S(me)} refuses the snapshot from ${S(leader)}`, reason),
  takesPart: (me: ServerId, leader: ServerId, part: number): HeadlineAndReason =>
    pair(
      say`${S(me)} gets part ${part} of the snapshot of ${S(leader)}`,
      say`Its log stays as it is until the last part is there.`,
    ),
  installs: (me: ServerId, last: Index, removed: number): HeadlineAndReason =>
    pair(
      say`${S(me)} installs the snapshot up to entry ${last}`,
      removed === 0
        ? say`All its parts are there. The log goes on after entry ${last}.`
        : say`All its parts are there. They take the place of the old log.`,
    ),
  needsNoSnapshot: (me: ServerId, leader: ServerId, last: Index, holdsLog: boolean): HeadlineAndReason =>
    pair(
      say`${S(me)} needs no snapshot from ${S(leader)}`,
      holdsLog
        ? say`Its own log holds entry ${last}, and all that follows stays.`
        : say`Its commitIndex already covers entry ${last}.`,
    ),
};
