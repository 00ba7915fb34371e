/**
 * The states of a model, and the steps between them. A state is the numbers of its parts: the nodes, the ghost, the budget,
 * and a place for each message that may be in flight. Going through steps allocates nothing; `taken` makes one readable.
 */
import { initialBudget } from './budget.ts';
import type { ResponseFate, ModelChoice } from './choice.ts';
import {
  type BudgetPart,
  type MessagePart,
  type GhostPart,
  type NodePart,
  StateParts,
  type NodeTransition,
} from './state-parts.ts';
import { type ObsoleteMessageTest, obsoleteMessageTest } from './obsolete-messages.ts';
import type { ModelCluster, ModelEvent, RaftModel, ModelStep } from './types.ts';

export type StateRow = Int32Array;
type Carrying = Extract<ModelChoice, { flight: unknown }>['do'];
const NOWHERE = -1;

export class StateSpace<Ghost> {
  readonly parts: StateParts<Ghost>;
  readonly first: StateRow;
  /** Where the step that is being visited leads. The next step overwrites it. */
  readonly next: StateRow;
  private readonly model: RaftModel<Ghost>;
  private readonly earlier: readonly MessagePart[];
  private readonly takesPart: readonly boolean[];
  private readonly isSpent: ObsoleteMessageTest | null;
  /** Places in a state. */
  private readonly ghost: number;
  private readonly budget: number;
  private readonly flights: number;

  // The step that is being visited.
  private state: StateRow;
  private before: ModelCluster<Ghost> | null = null;
  private visit: () => void = () => {};
  private choice: ModelChoice | Carrying = 'request';
  private carried: MessagePart | null = null;
  private fate: ResponseFate = 'arrives';
  private readonly events: NodeTransition[] = [];
  private count = 0;

  constructor(model: RaftModel<Ghost>) {
    const { nodes, observer, bounds, flights = [], earlier = [] } = model;
    const parts = (this.parts = new StateParts(model));
    this.model = model;
    this.isSpent = obsoleteMessageTest(model);
    this.earlier = [...new Set(earlier.map((flight) => parts.flight(flight)))];
    this.takesPart = nodes.map(({ server }) => bounds.among?.includes(server.id) ?? true);
    this.ghost = nodes.length;
    this.budget = nodes.length + 1;
    this.flights = nodes.length + 2;
    const given = [
      ...nodes.map((node) => parts.node(node)),
      parts.ghost(observer.initial),
      parts.budget(initialBudget(model)),
      ...flights.map((flight) => parts.flight(flight)),
    ];
    this.state = this.first = new Int32Array(this.flights + (bounds.flights ?? 0));
    this.first.set(given.map(({ id }) => id));
    this.next = this.first.slice();
  }

  /** Visits every step from `state` within the bounds, always in the same order. Some change nothing. */
  each(state: StateRow, visit: () => void): void {
    const { parts } = this;
    this.state = state;
    this.before = null;
    this.visit = visit;
    const budget = parts.numbered<BudgetPart>(state[this.budget]!);
    for (const flight of this.earlier) this.deliver('arrive', flight, null, NOWHERE);
    for (let place = 0; place < budget.budget.servers; place++) {
      if (this.takesPart[place]) this.beginAt(parts.numbered<NodePart>(state[place]!), budget);
    }
    for (let place = this.flights; place < state.length; place++) {
      if (state[place] === 0) continue;
      const flight = parts.numbered<MessagePart>(state[place]!);
      this.deliver('arrive', flight, null, place);
      this.deliver('duplicate', flight, null, NOWHERE);
      this.begin('lose', flight);
      this.next[place] = 0;
      this.end();
    }
  }

  /** Whether the step that is being visited leads to another state. */
  changes(): boolean {
    const { state, next } = this;
    for (let place = 0; place < state.length; place++) if (state[place] !== next[place]) return true;
    return false;
  }

  /** Whether it is so of an event of the step that is being visited. */
  someEvent(is: (event: ModelEvent) => boolean): boolean {
    for (let i = 0; i < this.count; i++) if (is(this.events[i]!)) return true;
    return false;
  }

  /** The step that is being visited. */
  taken(): ModelStep<Ghost> {
    const before = (this.before ??= this.cluster(this.state));
    const after = this.changes() ? this.cluster(this.next) : before;
    return { before, choice: this.chosen(), events: this.events.slice(0, this.count), after };
  }

  cluster(state: StateRow): ModelCluster<Ghost> {
    const { parts } = this;
    const { budget } = parts.numbered<BudgetPart>(state[this.budget]!);
    const nodes = [];
    for (let place = 0; place < budget.servers; place++) nodes.push(parts.numbered<NodePart>(state[place]!));
    const flights = [];
    for (let place = this.flights; place < state.length; place++) {
      if (state[place] !== 0) flights.push(parts.numbered<MessagePart>(state[place]!).flight);
    }
    const { ghost } = parts.numbered<GhostPart<Ghost>>(state[this.ghost]!);
    return { nodes, servers: nodes.map(({ server }) => server), flights, ghost };
  }

  private chosen(): ModelChoice {
    const { choice, carried, fate } = this;
    if (typeof choice !== 'string') return choice;
    const { flight } = carried!;
    return choice === 'send' || choice === 'lose' ? { do: choice, flight } : { do: choice, flight, answer: fate };
  }

  private beginAt(node: NodePart, budget: BudgetPart): void {
    const { actions, requests } = this.parts.enabledSteps(node);
    for (const { request, heartbeat } of requests) {
      if (!this.takesPart[request.to]) continue;
      this.deliver('request', request, heartbeat, NOWHERE);
      const room = this.roomFor(request, this.state);
      if (room === NOWHERE) continue;
      this.begin('send', request);
      if (heartbeat !== null) this.happen(heartbeat);
      this.next[room] = request.id;
      this.end();
    }
    for (const offer of actions) {
      const left = this.parts.budgetAfter(budget, offer);
      if (left === 0 || (offer.cost === 'transfers' && this.handsToNobody(offer.choice))) continue;
      this.begin(offer.choice, null);
      this.happen(offer.transition);
      // What changes nothing is not counted: the same cluster with less to spend has no other future.
      if (this.changes()) this.next[this.budget] = left;
      this.end();
    }
  }

  /** Nobody chooses a successor that is down. */
  private handsToNobody(choice: ModelChoice): boolean {
    return choice.do === 'transfer' && this.parts.numbered<NodePart>(this.state[choice.to - 1]!).down;
  }

  /** A message arrives, from `place` among those in flight. Its answer arrives at once, never, or later. */
  private deliver(choice: Carrying, flight: MessagePart, heartbeat: NodeTransition | null, place: number): void {
    const { next } = this;
    this.begin(choice, flight);
    if (place !== NOWHERE) next[place] = 0;
    if (heartbeat !== null) this.happen(heartbeat);
    const arrival = this.arrivalOf(flight);
    if (arrival === null) return;
    this.happen(arrival);
    const { response } = arrival;
    if (response === null) return this.end();
    const heard = this.arrivalOf(response);
    const isTelling = heard === null || this.hear(heard);
    if (isTelling || this.model.avoids !== undefined) this.end('lost');
    const room = this.roomFor(response, next);
    if (room === NOWHERE) return;
    next[room] = response.id;
    this.end('late');
  }

  /** Visits the step with its answer, and takes the answer back. Says whether it made a difference. */
  private hear(heard: NodeTransition): boolean {
    const { next } = this;
    const node = next[heard.slot]!;
    const ghost = next[this.ghost]!;
    this.happen(heard);
    this.end();
    const isTelling = next[heard.slot] !== node || next[this.ghost] !== ghost;
    next[heard.slot] = node;
    next[this.ghost] = ghost;
    this.count--;
    return isTelling;
  }

  /** Null where it cannot arrive now. */
  private arrivalOf(flight: MessagePart): NodeTransition | null {
    const place = flight.to;
    const node = this.parts.numbered<NodePart>(this.next[place]!);
    if (node.down || !this.takesPart[place]) return null;
    const arrival = this.parts.arrival(node, flight);
    return arrival.isWithinBounds ? arrival : null;
  }

  /** A message is in flight once at most, since it can be duplicated. */
  private roomFor({ id }: MessagePart, state: StateRow): number {
    let room = NOWHERE;
    for (let place = state.length - 1; place >= this.flights; place--) {
      if (state[place] === id) return NOWHERE;
      if (state[place] === 0) room = place;
    }
    return room;
  }

  private begin(choice: ModelChoice | Carrying, carried: MessagePart | null): void {
    const { state, next } = this;
    for (let place = 0; place < state.length; place++) next[place] = state[place]!;
    this.choice = choice;
    this.carried = carried;
    this.count = 0;
  }

  private happen(transition: NodeTransition): void {
    const { next, ghost } = this;
    next[transition.slot] = transition.after.id;
    if (transition.eventKey >= 0) next[ghost] = this.parts.ghostAfter(next[ghost]!, transition);
    this.events[this.count++] = transition;
  }

  private end(fate: ResponseFate = 'arrives'): void {
    this.fate = fate;
    this.visitWithoutSpent(this.isSpent === null ? this.next.length : this.flights);
  }

  /** Those from `place` on are out of flight during the visit alone: with another fate of the answer they may matter. */
  private visitWithoutSpent(place: number): void {
    const { next } = this;
    for (; place < next.length; place++) {
      const id = next[place]!;
      if (id === 0 || !this.becomesSpent(place)) continue;
      next[place] = 0;
      this.visitWithoutSpent(place + 1);
      next[place] = id;
      return;
    }
    if (!this.model.avoids?.(this.taken())) this.visit();
  }

  /** What was not spent before the step is not spent after it, unless one of its ends has changed. */
  private becomesSpent(place: number): boolean {
    const { state, next, parts } = this;
    const { flight, from, to } = parts.numbered<MessagePart>(next[place]!);
    if (next[place] === state[place] && next[from] === state[from] && next[to] === state[to]) return false;
    return this.isSpent!(
      flight,
      parts.numbered<NodePart>(next[from]!).server,
      parts.numbered<NodePart>(next[to]!).server,
    );
  }
}
