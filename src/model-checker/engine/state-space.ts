/**
 * The states of a model and the steps between them. A state is a row of part ids: the nodes, the ghost state, the
 * budget, and one slot for each message that may be in flight. Visiting steps allocates no memory. Call `currentStep`
 * during
 * a visit to get the step as an object.
 *
 * The budget counts the bounded actions, such as writes and crashes, that a run may still take. A message slot of 0 is
 * empty. The choice `request` sends a request and delivers it in one step, while `send` leaves it in flight.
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
type MessageChoiceKind = Extract<ModelChoice, { rpc: unknown }>['do'];
const NO_SLOT = -1;

export class StateSpace<Ghost> {
  readonly parts: StateParts<Ghost>;
  readonly initialState: StateRow;
  /** The state after the step being visited. The next step overwrites it. */
  readonly nextState: StateRow;
  private readonly model: RaftModel<Ghost>;
  private readonly preexistingMessages: readonly MessagePart[];
  private readonly participates: readonly boolean[];
  private readonly isObsolete: ObsoleteMessageTest | null;
  /** Indexes into a state row. */
  private readonly ghostSlot: number;
  private readonly budgetSlot: number;
  private readonly firstMessageSlot: number;

  // These fields describe the step being visited.
  private state: StateRow;
  private before: ModelCluster<Ghost> | null = null;
  private visit: () => void = () => {};
  private choice: ModelChoice | MessageChoiceKind = 'request';
  private message: MessagePart | null = null;
  private replyFate: ResponseFate = 'arrives';
  private readonly events: NodeTransition[] = [];
  private eventCount = 0;

  constructor(model: RaftModel<Ghost>) {
    const { nodes, observer, bounds, messagesInFlight = [], preexistingMessages = [] } = model;
    const parts = (this.parts = new StateParts(model));
    this.model = model;
    this.isObsolete = obsoleteMessageTest(model);
    this.preexistingMessages = [...new Set(preexistingMessages.map((flight) => parts.internMessage(flight)))];
    this.participates = nodes.map(({ server }) => bounds.participants?.includes(server.id) ?? true);
    this.ghostSlot = nodes.length;
    this.budgetSlot = nodes.length + 1;
    this.firstMessageSlot = nodes.length + 2;
    const initialParts = [
      ...nodes.map((node) => parts.internNode(node)),
      parts.internGhostState(observer.initialState),
      parts.internBudget(initialBudget(model)),
      ...messagesInFlight.map((flight) => parts.internMessage(flight)),
    ];
    this.state = this.initialState = new Int32Array(this.firstMessageSlot + (bounds.messagesInFlight ?? 0));
    this.initialState.set(initialParts.map(({ id }) => id));
    this.nextState = this.initialState.slice();
  }

  /** Visits every step from `state` within the bounds, always in the same order. Some steps don't change the state. */
  forEachStep(state: StateRow, visit: () => void): void {
    const { parts } = this;
    this.state = state;
    this.before = null;
    this.visit = visit;
    const budget = parts.partById<BudgetPart>(state[this.budgetSlot]!);
    for (const messagePart of this.preexistingMessages) this.deliver('deliver', messagePart, null, NO_SLOT);
    for (let slot = 0; slot < budget.budget.serverCount; slot++) {
      if (this.participates[slot]) this.visitStepsFrom(parts.partById<NodePart>(state[slot]!), budget);
    }
    for (let slot = this.firstMessageSlot; slot < state.length; slot++) {
      if (state[slot] === 0) continue;
      const messagePart = parts.partById<MessagePart>(state[slot]!);
      this.deliver('deliver', messagePart, null, slot);
      this.deliver('duplicate', messagePart, null, NO_SLOT);
      this.beginStep('drop', messagePart);
      this.nextState[slot] = 0;
      this.endStep();
    }
  }

  /** Whether the step that is being visited leads to another state. */
  stepChangesState(): boolean {
    const { state, nextState } = this;
    for (let slot = 0; slot < state.length; slot++) if (state[slot] !== nextState[slot]) return true;
    return false;
  }

  /** Whether any event of the step being visited satisfies `predicate`. */
  someEvent(predicate: (event: ModelEvent) => boolean): boolean {
    for (let i = 0; i < this.eventCount; i++) if (predicate(this.events[i]!)) return true;
    return false;
  }

  /** Returns the step being visited. */
  currentStep(): ModelStep<Ghost> {
    const before = (this.before ??= this.toCluster(this.state));
    const after = this.stepChangesState() ? this.toCluster(this.nextState) : before;
    return { before, choice: this.currentChoice(), events: this.events.slice(0, this.eventCount), after };
  }

  toCluster(state: StateRow): ModelCluster<Ghost> {
    const { parts } = this;
    const { budget } = parts.partById<BudgetPart>(state[this.budgetSlot]!);
    const nodes = [];
    for (let slot = 0; slot < budget.serverCount; slot++) nodes.push(parts.partById<NodePart>(state[slot]!));
    const messagesInFlight = [];
    for (let slot = this.firstMessageSlot; slot < state.length; slot++) {
      if (state[slot] !== 0) messagesInFlight.push(parts.partById<MessagePart>(state[slot]!).modelMessage);
    }
    const { ghost: ghostState } = parts.partById<GhostPart<Ghost>>(state[this.ghostSlot]!);
    return { nodes, servers: nodes.map(({ server }) => server), messagesInFlight, ghostState };
  }

  private currentChoice(): ModelChoice {
    const { choice, message, replyFate } = this;
    if (typeof choice !== 'string') return choice;
    const { modelMessage } = message!;
    return choice === 'send' || choice === 'drop'
      ? { do: choice, rpc: modelMessage }
      : { do: choice, rpc: modelMessage, replyFate };
  }

  private visitStepsFrom(node: NodePart, budget: BudgetPart): void {
    const { actions, requests } = this.parts.enabledSteps(node);
    for (const { request, heartbeat } of requests) {
      if (!this.participates[request.receiverSlot]) continue;
      this.deliver('request', request, heartbeat, NO_SLOT);
      const freeSlot = this.findFreeSlot(request, this.state);
      if (freeSlot === NO_SLOT) continue;
      this.beginStep('send', request);
      if (heartbeat !== null) this.apply(heartbeat);
      this.nextState[freeSlot] = request.id;
      this.endStep();
    }
    for (const action of actions) {
      // The id is 0 if the budget doesn't allow the action.
      const remainingBudgetId = this.parts.budgetAfter(budget, action);
      if (remainingBudgetId === 0 || (action.budgetKind === 'transfers' && this.transfersToDownServer(action.choice)))
        continue;
      this.beginStep(action.choice, null);
      this.apply(action.transition);
      // An action without effect costs nothing, because the same cluster with a smaller budget can't reach anything
      // new.
      if (this.stepChangesState()) this.nextState[this.budgetSlot] = remainingBudgetId;
      this.endStep();
    }
  }

  /** Whether the choice transfers leadership to a server that is down. The search skips such transfers. */
  private transfersToDownServer(choice: ModelChoice): boolean {
    return choice.do === 'transfer' && this.parts.partById<NodePart>(this.state[choice.to - 1]!).isDown;
  }

  /**
   * Delivers a message and frees `slot`, unless that is `NO_SLOT`. Visits one step for each fate of the reply:
   * delivered, lost or delayed.
   */
  private deliver(
    choice: MessageChoiceKind,
    messagePart: MessagePart,
    heartbeat: NodeTransition | null,
    slot: number,
  ): void {
    const { nextState } = this;
    this.beginStep(choice, messagePart);
    if (slot !== NO_SLOT) nextState[slot] = 0;
    if (heartbeat !== null) this.apply(heartbeat);
    const arrival = this.arrivalOf(messagePart);
    if (arrival === null) return;
    this.apply(arrival);
    const { response } = arrival;
    if (response === null) return this.endStep();
    const reply = this.arrivalOf(response);
    const replyMatters = reply === null || this.visitWithReply(reply);
    // A lost reply needs its own step if the reply has an effect, or if the query rules out some steps.
    if (replyMatters || this.model.excludesStep !== undefined) this.endStep('lost');
    const freeSlot = this.findFreeSlot(response, nextState);
    if (freeSlot === NO_SLOT) return;
    nextState[freeSlot] = response.id;
    this.endStep('delayed');
  }

  /**
   * Visits the step with its reply delivered, and then undoes the reply. Returns whether the reply changed the state.
   */
  private visitWithReply(reply: NodeTransition): boolean {
    const { nextState } = this;
    const node = nextState[reply.slot]!;
    const ghost = nextState[this.ghostSlot]!;
    this.apply(reply);
    this.endStep();
    const replyMatters = nextState[reply.slot] !== node || nextState[this.ghostSlot] !== ghost;
    nextState[reply.slot] = node;
    nextState[this.ghostSlot] = ghost;
    this.eventCount--;
    return replyMatters;
  }

  /** Returns the effect of delivering the message, or null if it cannot be delivered now. */
  private arrivalOf(messagePart: MessagePart): NodeTransition | null {
    const slot = messagePart.receiverSlot;
    const node = this.parts.partById<NodePart>(this.nextState[slot]!);
    if (node.isDown || !this.participates[slot]) return null;
    const arrival = this.parts.deliveryTransition(node, messagePart);
    return arrival.isWithinBounds ? arrival : null;
  }

  /**
   * Returns a free slot for the message, or `NO_SLOT`. A message never needs two slots, because it can be duplicated on
   * delivery.
   */
  private findFreeSlot({ id }: MessagePart, state: StateRow): number {
    let freeSlot = NO_SLOT;
    for (let slot = state.length - 1; slot >= this.firstMessageSlot; slot--) {
      if (state[slot] === id) return NO_SLOT;
      if (state[slot] === 0) freeSlot = slot;
    }
    return freeSlot;
  }

  private beginStep(choice: ModelChoice | MessageChoiceKind, message: MessagePart | null): void {
    const { state, nextState } = this;
    for (let slot = 0; slot < state.length; slot++) nextState[slot] = state[slot]!;
    this.choice = choice;
    this.message = message;
    this.eventCount = 0;
  }

  private apply(transition: NodeTransition): void {
    const { nextState, ghostSlot } = this;
    nextState[transition.slot] = transition.after.id;
    // `eventKey` is -1 if the event never changes the ghost state.
    if (transition.eventKey >= 0) nextState[ghostSlot] = this.parts.ghostAfter(nextState[ghostSlot]!, transition);
    this.events[this.eventCount++] = transition;
  }

  private endStep(fate: ResponseFate = 'arrives'): void {
    this.replyFate = fate;
    this.visitWithoutObsolete(this.isObsolete === null ? this.nextState.length : this.firstMessageSlot);
  }

  /**
   * Visits the step without the obsolete messages from `slot` on. They are restored afterward, because they may matter
   * if the reply has a different fate.
   */
  private visitWithoutObsolete(slot: number): void {
    const { nextState } = this;
    for (; slot < nextState.length; slot++) {
      const id = nextState[slot]!;
      if (id === 0 || !this.becomesObsolete(slot)) continue;
      nextState[slot] = 0;
      this.visitWithoutObsolete(slot + 1);
      nextState[slot] = id;
      return;
    }
    if (!this.model.excludesStep?.(this.currentStep())) this.visit();
  }

  /** A message can only have become obsolete if it is new, or if the step changed its sender or receiver. */
  private becomesObsolete(slot: number): boolean {
    const { state, nextState, parts } = this;
    const { modelMessage, senderSlot, receiverSlot } = parts.partById<MessagePart>(nextState[slot]!);
    if (
      nextState[slot] === state[slot] &&
      nextState[senderSlot] === state[senderSlot] &&
      nextState[receiverSlot] === state[receiverSlot]
    )
      return false;
    return this.isObsolete!(
      modelMessage,
      parts.partById<NodePart>(nextState[senderSlot]!).server,
      parts.partById<NodePart>(nextState[receiverSlot]!).server,
    );
  }
}
