/** The causal chain of an event: its own causes back to where they began, and with them what else decided. */
import type { History } from '../../record/history.ts';
import { cachedEventRow } from '../../record/event-rows.ts';
import type { EventId, SimEvent } from '../../../sim/state/types.ts';
import { causeOf, type CausalStep } from './cause.ts';
import { relatedClientEvents } from './client-events.ts';
import { decidingEvents, findRejectionCauses } from './deciding-events.ts';
import { eventOf } from '../lookup/events.ts';
import { findDegradationCause } from '../lookup/degradations.ts';
import { snapshotCauses } from './snapshots.ts';
import type { CausalLink } from '../types.ts';
import { findViolationCauses } from './violation.ts';

/** With more a chain is no explanation any more. */
const MAX_LINKS = 16;
/** How far back the beginning of a story is looked for. */
const MAX_HOPS = 48;
/** Kept free for the beginning of what a violation contradicts. */
const FOR_THE_BEGINNING = 3;

type Links = Map<EventId, CausalStep>;

/** Oldest first, the event itself last; it begins at a timer, a client, a fault or an act. */
export function causalChainOf(history: History, event: SimEvent): CausalLink[] {
  const links: Links = new Map([[event.id, { event, by: 'self' }]]);
  const contradicted = findViolationCauses(history, event);
  const refused = findRejectionCauses(history, event);
  const ofClient = contradicted.length > 0 ? [] : relatedClientEvents(history, event);
  const most = MAX_LINKS - 1 - (contradicted.length > 0 ? contradicted.length + FOR_THE_BEGINNING : 0);
  const path = mainPath(history, event, refused.length > 0 || ofClient.length > 0, most);
  for (const step of path) links.set(step.event.id, step);
  for (const step of snapshotCauses(history, [event, ...path.map((one) => one.event)]))
    if (!links.has(step.event.id)) links.set(step.event.id, step);
  for (const other of contradicted) if (!links.has(other.id)) links.set(other.id, { event: other, by: 'state' });
  for (const other of ofClient) addIfRoom(links, { event: other, by: 'client' }, 1);
  beginAtAStart(history, links);
  for (const other of contradicted) addCauses(history, links, other);
  for (const other of [...refused, ...decidingEvents(history, event)]) addBranch(history, links, other);
  addAside(history, links, event);
  for (const step of [...links.values()]) {
    const setting = findDegradationCause(history, step.event);
    if (setting !== null) addIfRoom(links, { event: setting, by: 'setting' }, 0);
  }
  return [...links.values()].sort((a, b) => a.event.id - b.event.id).map((step) => toCausalLink(history, step));
}

export const toCausalLink = (history: History, { event, ...how }: CausalStep): CausalLink => ({
  row: cachedEventRow(history, event),
  ...how,
});

/** What led to `event`, nearest first. Every cause is older than what it led to. */
function pathTo(history: History, event: SimEvent): CausalStep[] {
  const path: CausalStep[] = [];
  let next: SimEvent | null = null;
  let current = event;
  while (path.length < MAX_HOPS) {
    const cause = causeOf(history, current, next);
    if (cause === null || cause.event.id >= current.id) break;
    path.push(cause);
    next = current;
    current = cause.event;
  }
  return path;
}

/** A refusal or an answer is the story of the state that decided: of its messages the nearest beginning is enough. */
function mainPath(history: History, event: SimEvent, isBrief: boolean, most: number): readonly CausalStep[] {
  const path = fromItsStart(pathTo(history, event), most);
  return isBrief ? upToStart(path) : path;
}

const upToStart = (path: readonly CausalStep[]): readonly CausalStep[] =>
  path.slice(0, path.findIndex(({ event }) => isChainStart(event)) + 1);

/** As much of a path as there is room for, up to an event with which a story can begin. */
function fromItsStart(path: readonly CausalStep[], most: number): readonly CausalStep[] {
  if (path.length <= most) return path;
  return path.slice(0, path.slice(0, most).findLastIndex(({ event }) => isChainStart(event)) + 1);
}

/** Something else that decided, with its own causes as far as they are not told already. */
function addBranch(history: History, links: Links, event: SimEvent): void {
  if (links.has(event.id) || links.size === MAX_LINKS) return;
  const path = fromItsStart(pathTo(history, event), MAX_LINKS);
  // Of what happens all the time, such as a heartbeat that is heard, the beginning nearest to it is enough.
  const branch = untold(links, event.marks === 0 ? upToStart(path) : path);
  if (links.size + 1 + branch.length > MAX_LINKS && event.id < oldestOf(links).id) return;
  links.set(event.id, { event, by: 'state' });
  addSteps(links, branch);
}

function addCauses(history: History, links: Links, event: SimEvent): void {
  addSteps(links, untold(links, fromItsStart(pathTo(history, event), MAX_LINKS)));
}

/** `spare`: how many places must stay free. */
function addIfRoom(links: Links, step: CausalStep, spare: number): void {
  if (!links.has(step.event.id) && links.size + spare < MAX_LINKS) links.set(step.event.id, step);
}

/** The whole or none of it: half a story would begin nowhere. */
function addSteps(links: Links, steps: readonly CausalStep[]): void {
  if (links.size + steps.length > MAX_LINKS) return;
  for (const step of steps) links.set(step.event.id, step);
}

/** Up to where the path meets what is told already. */
function untold(links: Links, path: readonly CausalStep[]): readonly CausalStep[] {
  const met = path.findIndex(({ event }) => links.has(event.id));
  return met < 0 ? path : path.slice(0, met);
}

/** What a violation contradicts may be older than its causes: its own beginning is told then, or it is left out. */
function beginAtAStart(history: History, links: Links): void {
  for (let oldest = oldestOf(links); links.size > 1 && !isChainStart(oldest); oldest = oldestOf(links)) {
    const path = upToStart(pathTo(history, oldest));
    if (path.length > 0 && links.size + path.length <= MAX_LINKS) addSteps(links, path);
    else links.delete(oldest.id);
  }
}

/** Steps that belong to the story but do not begin one, where there is room. */
function addAside(history: History, links: Links, event: SimEvent): void {
  const aside = asideOf(history, event);
  if (aside === null || links.size === MAX_LINKS || links.has(aside.id) || aside.id < oldestOf(links).id) return;
  links.set(aside.id, { event: aside, by: 'message' });
}

/** The sending of what died on a link that was cut before; the refusal that made a leader step back. */
function asideOf(history: History, { lost, envelope }: SimEvent): SimEvent | null {
  const sender = envelope === null ? null : eventOf(history, envelope.sentBy);
  if (lost !== null || sender === null) return lost === 'cut' ? sender : null;
  const { body } = sender.envelope ?? {};
  const steppedBack = body?.type === 'AppendEntriesResponse' && !body.success;
  return steppedBack && envelope?.body.type === 'AppendEntriesRequest' ? eventOf(history, sender.cause) : null;
}

const oldestOf = (links: Links): SimEvent => links.get(Math.min(...links.keys()))!.event;

/** Whether a story can begin here: a timer ran out, a client or the user acted, a server started, the network failed. */
export function isChainStart({ kind, lost }: SimEvent): boolean {
  return kind === 'timeout' || kind === 'boot' || kind === 'client' || kind === 'command' || lost === 'loss';
}
