/** etcd logs several lines for one event, and some lines mean different things depending on the lines before them. */
import type { ServerKey } from '../../observation.ts';
import { type EtcdEntry, isObservation } from './entry.ts';

/** Configurations that follow each other this quickly, in milliseconds, are a replay of the log after a start. */
const REPLAY_INTERVAL = 1000;

/** Takes one server's entries in the order in which they happened, and leaves one observation for each event. */
export function condenseEntries(entries: readonly EtcdEntry[]): EtcdEntry[] {
  const result: EtcdEntry[] = [];
  /** The positions in `result` of the latest observations, with the newest last. */
  const recent: number[] = [];
  const latest = (): EtcdEntry | undefined => result[recent.at(-1) ?? -1];
  /** Leaves only the hints of the latest observation. */
  function retract(): void {
    const position = recent.pop()!;
    const { server, file, line, time, peer, name, isOtherProcess } = result[position]!;
    result[position] = { server, file, line, time, peer, name, isOtherProcess };
  }
  let leader: ServerKey | undefined;

  for (let entry of entries) {
    const { event, term, server } = entry;
    const previous = latest();
    if (event?.type === 'start' && term !== undefined) {
      // The server announces its start, and then the library logs its configuration, its role and its state.
      if (previous?.role === 'follower' && previous.term === term && previous.event === undefined) retract();
      const configuration = latest()?.event?.type === 'configuration' ? recent.pop()! : null;
      const announcement = latest();
      if (announcement?.event?.type !== 'start' || announcement.term !== undefined) {
        if (configuration !== null) recent.push(configuration);
      } else if (announcement.event.isForced === true) {
        // Only the announcement shows that the start was forced, so findings must quote that line.
        entry = { ...entry, event: undefined };
      } else {
        retract();
        entry = { ...entry, clusterId: announcement.clusterId };
      }
      leader = undefined;
    } else if (event?.type === 'timeout') {
      // Since etcd 3.5, TimeoutNow also logs "starting a new election".
      if (previous?.event?.type === 'transferReceived') continue;
      if (leader !== undefined) entry = { ...entry, event: { type: 'timeout', lastLeader: leader } };
      leader = undefined;
    } else if (event?.type === 'leaderKnown') leader = event.leader === server ? undefined : event.leader;
    else if (entry.role !== undefined) leader = undefined;
    else if (event?.type === 'configuration' && previous?.event?.type === 'configuration') {
      if ((entry.time ?? 0) - (previous.time ?? 0) <= REPLAY_INTERVAL) retract();
    } else if (event?.type === 'panic' && previous?.event?.type === 'panic') retract();
    else if (event?.type === 'note' && previous?.event?.type === 'note' && previous.event.text === event.text) continue;

    if (isObservation(entry)) recent.push(result.length);
    result.push(entry);
  }
  return result;
}
