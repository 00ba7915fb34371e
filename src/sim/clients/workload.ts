/** What clients do by themselves, and when: one turn of a dial in the run, however long it goes on. */
import type { Command } from '../../raft/core/types.ts';
import type { ClientSettingId, SettingId } from '../settings/settings.ts';
import { DueKind, enqueue } from '../state/event-queue.ts';
import type { EventId, Micros } from '../state/types.ts';
import type { World } from '../state/world.ts';
import { SECOND } from '../util/time.ts';
import { drawClientRandomInt } from './server-selection.ts';
import { type SimClient, clientOf, createClient, clientSetting } from '../state/clients.ts';

/** A store that grew with every write would soon be all that a snapshot is made of. */
const KEYS = ['x', 'y', 'z'];
/** Where writes are sent again, this key is counted up: an increment shows whether it was executed twice. */
const COUNTER = 'n';

/**
 * A lone writer keeps its beat, answered or not, and so fills the log of a leader that is cut off. Other clients do one
 * thing at a time, at uneven intervals: that makes a history which people can read.
 */
export const isOpenLoop = ({ dials }: World, client: SimClient): boolean =>
  dials.clients === 1 && clientSetting(dials, client, 'readRate') === 0;

const rateOf = ({ dials }: World, client: SimClient): number =>
  client.id > dials.clients ? 0 : clientSetting(dials, client, 'writeRate') + clientSetting(dials, client, 'readRate');

/** Plans its next operation, an interval after `since`; none while its rates are 0 or the clock is manual. */
export function scheduleNextOperation(world: World, client: SimClient, since: Micros): void {
  const rate = rateOf(world, client);
  client.nextWork = -1;
  if (rate === 0 || world.manual || client.busyWith !== 0) return;
  const mean = Math.round(SECOND / rate);
  const interval = isOpenLoop(world, client) ? mean : Math.round(mean / 2) + drawClientRandomInt(world, client, mean);
  client.nextWork = world.seq++;
  enqueue(world.queue, Math.max(world.now, since + interval), client.nextWork, DueKind.work, client.id, null);
}

export function ensureWorkload(world: World, client: SimClient, cause: EventId): void {
  client.worksSince = cause;
  scheduleNextOperation(world, client, world.now);
}

/** As many as the dial says, at the rates that it shows now. */
export function ensureAllWorkloads(world: World, cause: EventId): void {
  const { all } = world.clients;
  while (all.length < world.dials.clients) all.push(createClient(all.length + 1));
  for (const client of all) ensureWorkload(world, client, cause);
}

/** A dial of all has been turned: it holds for those that had a value of their own, too. */
export function applySettingToClients(world: World, id: SettingId): void {
  for (const client of world.clients.all) {
    const { [id as ClientSettingId]: _own, ...others } = client.dials;
    client.dials = others;
  }
  if (id === 'clients' || id === 'writeRate' || id === 'readRate') ensureAllWorkloads(world, world.events);
}

/** To name a client that is not there yet brings it in, with all before it. */
export function ensureClient(world: World, id: number): SimClient {
  if (id > world.dials.clients) {
    world.dials = { ...world.dials, clients: id };
    ensureAllWorkloads(world, world.events);
  }
  return clientOf(world.clients, id);
}

/** No value is written twice, so a read shows which write it has seen. */
export function nextWorkloadCommand(world: World, client: SimClient): Command {
  const { clients, dials } = world;
  const value = String(clients.nextOperation);
  if (isOpenLoop(world, client)) return { op: 'set', key: KEYS[clients.nextOperation % KEYS.length]!, value };
  const keys = clientSetting(dials, client, 'retries') > 0 ? [...KEYS, COUNTER] : KEYS;
  const key = keys[drawClientRandomInt(world, client, keys.length - 1)]!;
  if (drawClientRandomInt(world, client, rateOf(world, client) - 1) < clientSetting(dials, client, 'readRate'))
    return { op: 'get', key };
  return key === COUNTER ? { op: 'increment', key } : { op: 'set', key, value };
}
