/**
 * The states of a model and the steps between them. A state is a row of part ids: the nodes, the ghost state, the
 * budget, and one slot for each message that may be in flight. Visiting steps allocates no memory. Call `currentStep` during
 * a visit to get the step as an object.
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
type MessageChoiceKind = Extract<ModelChoice, { flight: unknown }>['do'];
const NO_SLOT = -1;

export class StateSpace<Ghost> {
  readonly parts: StateParts<Ghost>;
  readonly first: StateRow;
  /** The state after the step being visited. The next step overwrites it. */
  readonly next: StateRow;
  private readonly model: RaftModel<Ghost>;
  private readonly earlierMessages: readonly MessagePart[];
  private readonly participates: readonly boolean[];
  private readonly isObsolete: ObsoleteMessageTest | null;
  /** Indexes into a state row. */
  private readonly ghost: number;
  private readonly budget: number;
  private readonly flights: number;

  // These fields describe the step being visited.
  private state: StateRow;
  private before: ModelCluster<Ghost> | null = null;
  private visit: () => void = () => {};
  private choice: ModelChoice | MessageChoiceKind = 'request';
  private message: MessagePart | null = null;
  private fate: ResponseFate = 'arrives';
  private readonly events: NodeTransition[] = [];
  private eventCount = 0;

  constructor(model: RaftModel<Ghost>) {
    const { nodes, observer, bounds, flights = [], earlierMessages = [] } = model;
    const parts = (this.parts = new StateParts(model));
    this.model = model;
    this.isObsolete = obsoleteMessageTest(model);
    this.earlierMessages = [...new Set(earlierMessages.map((flight) => parts.flight(flight)))];
    this.participates = nodes.map(({ server }) => bounds.participants?.includes(server.id) ?? true);
    this.ghost = nodes.length;
    this.budget = nodes.length + 1;
    this.flights = nodes.length + 2;
    const initialParts = [
      ...nodes.map((node) => parts.node(node)),
      parts.ghost(observer.initial),
      parts.budget(initialBudget(model)),
      ...flights.map((flight) => parts.flight(flight)),
    ];
    this.state = this.first = new Int32Array(this.flights + (bounds.flights ?? 0));
    this.first.set(initialParts.map(({ id }) => id));
    this.next = this.first.slice();
  }

  /** Visits every step from `state` within the bounds, always in the same order. Some steps don't change the state. */
  each(state: StateRow, visit: () => void): void {
    const { parts } = this;
    this.state = state;
    this.before = null;
    this.visit = visit;
    const budget = parts.partById<BudgetPart>(state[this.budget]!);
    for (const flight of this.earlierMessages) this.deliver('arrive', flight, null, NO_SLOT);
    for (let slot = 0; slot < budget.budget.servers; slot++) {
      if (this.participates[slot]) this.visitStepsFrom(parts.partById<NodePart>(state[slot]!), budget);
    }
    for (let slot = this.flights; slot < state.length; slot++) {
      if (state[slot] === 0) continue;
      const flight = parts.partById<MessagePart>(state[slot]!);
      this.deliver('arrive', flight, null, slot);
      this.deliver('duplicate', flight, null, NO_SLOT);
      this.beginStep('lose', flight);
      this.next[slot] = 0;
      this.endStep();
    }
  }

  /** Whether the step that is being visited leads to another state. */
  changes(): boolean {
    const { state, next } = this;
    for (let slot = 0; slot < state.length; slot++) if (state[slot] !== next[slot]) return true;
    return false;
  }

  /** Whether any event of the step being visited satisfies `predicate`. */
  someEvent(predicate: (event: ModelEvent) => boolean): boolean {
    for (let i = 0; i < this.eventCount; i++) if (predicate(this.events[i]!)) return true;
    return false;
  }

  /** Returns the step being visited. */
  currentStep(): ModelStep<Ghost> {
    const before = (this.before ??= this.cluster(this.state));
    const after = this.changes() ? this.cluster(this.next) : before;
    return { before, choice: this.currentChoice(), events: this.events.slice(0, this.eventCount), after };
  }

  cluster(state: StateRow): ModelCluster<Ghost> {
    const { parts } = this;
    const { budget } = parts.partById<BudgetPart>(state[this.budget]!);
    const nodes = [];
    for (let slot = 0; slot < budget.servers; slot++) nodes.push(parts.partById<NodePart>(state[slot]!));
    const flights = [];
    for (let slot = this.flights; slot < state.length; slot++) {
      if (state[slot] !== 0) flights.push(parts.partById<MessagePart>(state[slot]!).flight);
    }
    const { ghost } = parts.partById<GhostPart<Ghost>>(state[this.ghost]!);
    return { nodes, servers: nodes.map(({ server }) => server), flights, ghost };
  }

  private currentChoice(): ModelChoice {
    const { choice, message, fate } = this;
    if (typeof choice !== 'string') return choice;
    const { flight } = message!;
    return choice === 'send' || choice === 'lose' ? { do: choice, flight } : { do: choice, flight, answer: fate };
  }

  private visitStepsFrom(node: NodePart, budget: BudgetPart): void {
    const { actions, requests } = this.parts.enabledSteps(node);
    for (const { request, heartbeat } of requests) {
      if (!this.participates[request.to]) continue;
      this.deliver('request', request, heartbeat, NO_SLOT);
      const freeSlot = this.findFreeSlot(request, this.state);
      if (freeSlot === NO_SLOT) continue;
      this.beginStep('send', request);
      if (heartbeat !== null) this.apply(heartbeat);
      this.next[freeSlot] = request.id;
      this.endStep();
    }
    for (const action of actions) {
      const remainingBudgetId = this.parts.budgetAfter(budget, action);
      if (remainingBudgetId === 0 || (action.cost === 'transfers' && this.transfersToDownServer(action.choice)))
        continue;
      this.beginStep(action.choice, null);
      this.apply(action.transition);
      // An action without effect costs nothing, because the same cluster with a smaller budget can't reach anything
      // new.
      if (this.changes()) this.next[this.budget] = remainingBudgetId;
      this.endStep();
    }
  }

  /** Whether the choice transfers leadership to a server that is down. The search skips such transfers. */
  private transfersToDownServer(choice: ModelChoice): boolean {
    return choice.do === 'transfer' && this.parts.partById<NodePart>(this.state[choice.to - 1]!).down;
  }

  /**
   * Delivers a message and frees `slot`, unless that is `NO_SLOT`. Visits one step for each fate of the reply:
   * delivered, lost or delayed.
   */
  private deliver(
    choice: MessageChoiceKind,
    flight: MessagePart,
    heartbeat: NodeTransition | null,
    slot: number,
  ): void {
    const { next } = this;
    this.beginStep(choice, flight);
    if (slot !== NO_SLOT) next[slot] = 0;
    if (heartbeat !== null) this.apply(heartbeat);
    const arrival = this.arrivalOf(flight);
    if (arrival === null) return;
    this.apply(arrival);
    const { response } = arrival;
    if (response === null) return this.endStep();
    const reply = this.arrivalOf(response);
    const replyMatters = reply === null || this.visitWithReply(reply);
    // A lost reply needs its own step if the reply has an effect, or if the query rules out (`avoids`) some steps.
    if (replyMatters || this.model.avoids !== undefined) this.endStep('lost');
    const freeSlot = this.findFreeSlot(response, next);
    if (freeSlot === NO_SLOT) return;
    next[freeSlot] = response.id;
    this.endStep('late');
  }

  /**
   * Visits the step with its reply delivered, and then undoes the reply. Returns whether the reply changed the state.
   */
  private visitWithReply(reply: NodeTransition): boolean {
    const { next } = this;
    const node = next[reply.slot]!;
    const ghost = next[this.ghost]!;
    this.apply(reply);
    this.endStep();
    const replyMatters = next[reply.slot] !== node || next[this.ghost] !== ghost;
    next[reply.slot] = node;
    next[this.ghost] = ghost;
    this.eventCount--;
    return replyMatters;
  }

  /** Returns the effect of delivering the message, or null if it cannot be delivered now. */
  private arrivalOf(flight: MessagePart): NodeTransition | null {
    const slot = flight.to;
    const node = this.parts.partById<NodePart>(this.next[slot]!);
    if (node.down || !this.participates[slot]) return null;
    const arrival = this.parts.arrival(node, flight);
    return arrival.isWithinBounds ? arrival : null;
  }

  /**
   * Returns a free slot for the message, or `NO_SLOT`. A message never needs two slots, because it can be duplicated on
   * delivery.
   */
  private findFreeSlot({ id }: MessagePart, state: StateRow): number {
    let freeSlot = NO_SLOT;
    for (let slot = state.length - 1; slot >= this.flights; slot--) {
      if (state[slot] === id) return NO_SLOT;
      if (state[slot] === 0) freeSlot = slot;
    }
    return freeSlot;
  }

  private beginStep(choice: ModelChoice | MessageChoiceKind, message: MessagePart | null): void {
    const { state, next } = this;
    for (let slot = 0; slot < state.length; slot++) next[slot] = state[slot]!;
    this.choice = choice;
    this.message = message;
    this.eventCount = 0;
  }

  private apply(transition: NodeTransition): void {
    const { next, ghost } = this;
    next[transition.slot] = transition.after.id;
    if (transition.eventKey >= 0) next[ghost] = this.parts.ghostAfter(next[ghost]!, transition);
    this.events[this.eventCount++] = transition;
  }

  private endStep(fate: ResponseFate = 'arrives'): void {
    this.fate = fate;
    this.visitWithoutObsolete(this.isObsolete === null ? this.next.length : this.flights);
  }

  /**
   * Visits the step without the obsolete messages from `slot` on. They are restored afterward, because they may matter
   * if the reply has a different fate.
   */
  private visitWithoutObsolete(slot: number): void {
    const { next } = this;
    for (; slot < next.length; slot++) {
      const id = next[slot]!;
      if (id === 0 || !this.becomesObsolete(slot)) continue;
      next[slot] = 0;
      this.visitWithoutObsolete(slot + 1);
      next[slot] = id;
      return;
    }
    if (!this.model.avoids?.(this.currentStep())) this.visit();
  }

  /** A message can only have become obsolete if it is new, or if the step changed its sender or receiver. */
  private becomesObsolete(slot: number): boolean {
    const { state, next, parts } = this;
    const { flight, from, to } = parts.partById<MessagePart>(next[slot]!);
    if (next[slot] === state[slot] && next[from] === state[from] && next[to] === state[to]) return false;
    return this.isObsolete!(
      flight,
      parts.partById<NodePart>(next[from]!).server,
      parts.partById<NodePart>(next[to]!).server,
    );
  }
}
