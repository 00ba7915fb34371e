/** Says why a server timed out. A fault is a cause only if it still lasts at the timeout. */
import { findLastEvent } from '#history/queries/event-search.ts';
import { afterEvents } from '#history/record/moment.ts';
import { worldAt } from '#history/record/replay.ts';
import { isForcedEarly, whyUnheard } from '#history/turning-points/follow-ups/challenges.ts';
import { commandOf } from '#history/turning-points/fold.ts';
import type { Occurrence } from '#history/turning-points/types.ts';
import type { ServerId } from '#raft/core/types.ts';
import { isConnectedToQuorum, connectedLeaders } from '#sim/analysis/connectivity.ts';
import { EventMark } from '#sim/state/types.ts';
import { isCut, nodeOf, type World } from '#sim/state/world.ts';
import { hasWonRace, raceText } from '../news/event-heading.ts';
import type { Telling } from './telling.ts';

/** What kept the heartbeats of the last leader from a server. */
export interface Silence {
  readonly leader: ServerId;
  readonly cause: 'crash' | 'stop' | 'restart' | 'stepDown' | 'lostMajority' | 'cutLink' | 'removal';
}

export const electionIn = (news: Occurrence['news'] | undefined) =>
  news?.row.outcomes.find((outcome) => outcome.what === 'startsElection');

/** Returns the parts since the last win, including it, up to the event. */
function partsOfReign({ earlier, point }: Pick<Telling, 'earlier' | 'point'>, eventId: number): readonly Occurrence[] {
  const parts = [...earlier, point].flatMap((each) => each.parts).filter(({ moment }) => moment.events <= eventId);
  const start = parts.findLastIndex(({ kind }) => kind === 'win');
  return start < 0 ? [] : parts.slice(start);
}

export function silenceAt(telling: Telling, server: ServerId, eventId: number): Silence | null {
  const reign = partsOfReign(telling, eventId);
  const leader = reign[0]?.server;
  if (leader === undefined || leader === server) return null;
  if (isForcedEarly(telling.history, eventId)) return null;
  const cause = causeOfSilence(worldAt(telling.history, afterEvents(eventId)), reign, server);
  return cause && { leader, cause };
}

function causeOfSilence(world: World, reign: readonly Occurrence[], server: ServerId): Silence['cause'] | null {
  const leader = reign[0]!.server;
  const end = reign.find(
    (part) => part.server === leader && (part.kind === 'stepDown' || commandOf(part)?.name === 'crash'),
  );
  const { status } = nodeOf(world, leader);
  if (end?.kind === 'stepDown') return 'stepDown';
  if (end) return status === 'down' ? 'crash' : 'restart';
  if (status !== 'up') return 'stop';
  const unheard = whyUnheard(world, leader, server);
  if (unheard) return unheard;
  return !isConnectedToQuorum(world, leader) && isCut(world, leader, server) ? 'lostMajority' : null;
}

/** `verb` is what the server did, such as "timed out". */
export function silenceText(server: ServerId, { leader, cause }: Silence, verb: string): string {
  const texts: Readonly<Record<Silence['cause'], string>> = {
    crash: `S${server} ${verb} after the leader S${leader} crashed.`,
    stop: `S${server} ${verb} after the leader S${leader} stopped.`,
    restart: `S${server} ${verb}, because S${leader} came back as a follower and sent no heartbeats.`,
    stepDown: `S${server} ${verb} after S${leader} stepped down.`,
    lostMajority: `S${server} ${verb} after the leader S${leader} lost contact with a majority.`,
    cutLink: `S${server} stopped hearing S${leader} over the cut link, and ${verb}.`,
    removal: `S${server} doesn’t know that it was removed. It gets no more heartbeats, so it ${verb}.`,
  };
  return texts[cause];
}

/** For a win. Returns '' for the first election. */
export function causeOfElection(telling: Telling): string {
  const { candidacy, server } = telling.point.main;
  const election = electionIn(candidacy);
  if (!candidacy || !election) return '';
  if (election.timeoutNowSender) return `S${election.timeoutNowSender} sent TimeoutNow to S${server}.`;
  const last = telling.earlier
    .flatMap(({ parts }) => parts)
    .findLast(({ kind, disabledLeader }) => kind === 'win' || kind === 'split' || disabledLeader !== undefined);
  if (last === undefined || last.moment.events > candidacy.row.id) return '';
  if (last.kind === 'split' && last.term + 1 === election.term && hasWonRace(candidacy))
    return `${raceText(candidacy)} after the split vote.`;
  if (last.kind === 'split') return `After the split vote, S${server} starts a new election.`;
  const silence = silenceAt(telling, server, candidacy.row.id);
  if (election.isRepeat && silence?.cause !== 'stepDown' && wasCutOff(telling, server, candidacy.row.id))
    return `S${server} timed out again, and this time it could reach a majority.`;
  // It was campaigning before the last leader came back.
  if (election.isRepeat && silence?.cause === 'restart') return `S${server} timed out again and asked for votes.`;
  // The timeout that started a pre-vote may precede the fault.
  if (silence) return silenceText(server, silence, election.followsPreVote ? 'became a candidate' : 'timed out');
  const [leader] = connectedLeaders(worldAt(telling.history, afterEvents(candidacy.row.id)));
  return candidacy.row.kind === 'command' && leader !== undefined && !election.followsPreVote
    ? `S${server} was made to time out while S${leader} still led.`
    : `S${server} timed out and asked for votes.`;
}

/** Whether the server couldn't reach a majority at its previous timeout, but can at this one. */
function wasCutOff({ history }: Telling, server: ServerId, eventId: number): boolean {
  const previous = findLastEvent(history, eventId, EventMark.termChange, server);
  const isConnectedAt = (id: number): boolean => isConnectedToQuorum(worldAt(history, afterEvents(id)), server);
  return previous?.server === server && !isConnectedAt(previous.id) && isConnectedAt(eventId);
}
