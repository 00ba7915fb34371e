/** Recognizes followers that get the entries that they lacked. */
import { lastIndex, termAt } from '#raft/core/log.ts';
import type { ServerId } from '#raft/core/types.ts';
import { commitsAt } from '#sim/state/commits.ts';
import { EventMark, type RunCommand, type SimEvent } from '#sim/state/types.ts';
import { nodeOf } from '#sim/state/world.ts';
import { lastCommand } from '../explain/lookup/commands.ts';
import { lastEventWhere } from '../explain/lookup/events.ts';
import type { History } from '../record/history.ts';
import { HEALING_COMMANDS, newsOfEvent, spanOf } from './ranking.ts';
import { type CatchUp, type EventNews, outranks } from './types.ts';

const extendsFollowersLog = ({ envelope, before, after, marks }: SimEvent): boolean =>
  envelope !== null &&
  'leaderId' in envelope.body &&
  after !== null &&
  (marks & EventMark.truncate) === 0 &&
  lastIndex(after.persistent.log) > lastIndex(before!.persistent.log);

/** Returns the followers that stored entries or installed a snapshot in the events, as news of the last of them. */
export function catchUpNews(history: History, events: readonly SimEvent[]): EventNews | null {
  const changes = events.filter(extendsFollowersLog);
  const last = changes.at(-1);
  if (last === undefined) return null;
  const leader = last.envelope!.from;
  const leaderEvent =
    events.findLast(({ server, after }) => server === leader && after !== null) ??
    lastEventWhere(history, last.id, EventMark.append | EventMark.truncate, leader, () => true);
  const leaderLog = (leaderEvent?.after ?? nodeOf(history.world, leader).server).persistent.log;
  function catchUpOf(follower: ServerId): CatchUp {
    const own = changes.filter(({ server }) => server === follower);
    const { log } = own.at(-1)!.after!.persistent;
    const snapshot = own.findLast(({ envelope }) => envelope!.body.type === 'InstallSnapshotRequest');
    const snapshotIndex = snapshot?.after!.persistent.log.base.index ?? 0;
    const firstIndex = Math.max(snapshotIndex, lastIndex(own[0]!.before!.persistent.log)) + 1;
    return {
      follower,
      snapshotIndex,
      stored: firstIndex > lastIndex(log) ? null : spanOf(log, firstIndex, lastIndex(log)),
      isUpToDate: termAt(log, lastIndex(leaderLog)) === termAt(leaderLog, lastIndex(leaderLog)),
    };
  }
  const followers = [...new Set(changes.map(({ server }) => server))].sort((a, b) => a - b);
  return { ...newsOfEvent(history, last), sender: leader, catchUps: followers.map(catchUpOf) };
}

/** Returns the news of a server that was away, if it gets committed entries that it missed. */
export function catchUpAfterAbsence(history: History, event: SimEvent): EventNews | null {
  const { ghostState } = history.world;
  if (ghostState === null || !extendsFollowersLog(event)) return null;
  const [commit] = commitsAt(ghostState, lastIndex(event.before!.persistent.log) + 1);
  if (commit === undefined || commit.event > event.envelope!.sendEventId) return null;
  const repair = lastCommand(history, event.id, (command) => mayBringBack(command, event.server));
  if (repair === null || repair.id < commit.event) return null;
  const news = catchUpNews(history, [event])!;
  return outranks('catchUp', news.kind) ? { ...news, kind: 'catchUp' } : null;
}

const mayBringBack = ({ name, args }: RunCommand, server: ServerId): boolean =>
  name === 'partition' || (HEALING_COMMANDS.includes(name) && (!('server' in args) || args.server === server));
