/** What clients do by themselves, and when: one turn of a dial in the run, however long it goes on. */
import type { Command } from '../../raft/types.ts';
import type { ClientDialId, DialId } from '../dials.ts';
import { Due, push } from '../queue.ts';
import type { EventId, Micros } from '../types.ts';
import type { World } from '../world.ts';
import { choose } from './choosing.ts';
import { type Client, clientOf, createClient, dialFor } from './state.ts';

const SECOND: Micros = 1_000_000;
/** A store that grew with every write would soon be all that a snapshot is made of. */
const KEYS = ['x', 'y', 'z'];
/** Where writes are sent again, this key is counted up: an increment shows whether it was executed twice. */
const COUNTER = 'n';

/**
 * A lone writer keeps its beat, answered or not, and so fills the log of a leader that is cut off. Other clients do one
 * thing at a time, at uneven intervals: that makes a history which people can read.
 */
export const keepsBeat = ({ dials }: World, client: Client): boolean =>
  dials.clients === 1 && dialFor(dials, client, 'readRate') === 0;

const rateOf = ({ dials }: World, client: Client): number =>
  client.id > dials.clients ? 0 : dialFor(dials, client, 'writeRate') + dialFor(dials, client, 'readRate');

/** Plans its next operation, an interval after `since`; none while its rates are 0 or the clock is manual. */
export function planWork(world: World, client: Client, since: Micros): void {
  const rate = rateOf(world, client);
  client.nextWork = -1;
  if (rate === 0 || world.manual || client.busyWith !== 0) return;
  const mean = Math.round(SECOND / rate);
  const interval = keepsBeat(world, client) ? mean : Math.round(mean / 2) + choose(world, client, mean);
  client.nextWork = world.seq++;
  push(world.queue, Math.max(world.now, since + interval), client.nextWork, Due.work, client.id, null);
}

export function keepWorking(world: World, client: Client, cause: EventId): void {
  client.worksSince = cause;
  planWork(world, client, world.now);
}

/** As many as the dial says, at the rates that it shows now. */
export function keepAllWorking(world: World, cause: EventId): void {
  const { all } = world.clients;
  while (all.length < world.dials.clients) all.push(createClient(all.length + 1));
  for (const client of all) keepWorking(world, client, cause);
}

/** A dial of all has been turned: it holds for those that had a value of their own, too. */
export function followDial(world: World, id: DialId): void {
  for (const client of world.clients.all) {
    const { [id as ClientDialId]: _own, ...others } = client.dials;
    client.dials = others;
  }
  if (id === 'clients' || id === 'writeRate' || id === 'readRate') keepAllWorking(world, world.events);
}

/** To name a client that is not there yet brings it in, with all before it. */
export function clientNamed(world: World, id: number): Client {
  if (id > world.dials.clients) {
    world.dials = { ...world.dials, clients: id };
    keepAllWorking(world, world.events);
  }
  return clientOf(world.clients, id);
}

/** No value is written twice, so a read shows which write it has seen. */
export function nextCommand(world: World, client: Client): Command {
  const { clients, dials } = world;
  const value = String(clients.nextOperation);
  if (keepsBeat(world, client)) return { op: 'set', key: KEYS[clients.nextOperation % KEYS.length]!, value };
  const keys = dialFor(dials, client, 'retries') > 0 ? [...KEYS, COUNTER] : KEYS;
  const key = keys[choose(world, client, keys.length - 1)]!;
  if (choose(world, client, rateOf(world, client) - 1) < dialFor(dials, client, 'readRate')) return { op: 'get', key };
  return key === COUNTER ? { op: 'increment', key } : { op: 'set', key, value };
}
