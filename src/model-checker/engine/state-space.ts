/**
 * The states of a model and the steps between them. Visiting steps allocates no memory. Call `currentStep` during a
 * visit to get the step as an object.
 *
 * A state's budget counts the bounded actions, such as writes and crashes, that a run may still take. The choice
 * `request` sends a request and delivers it in one step, while `send` leaves it in flight.
 * A state is a row of slots, each with the id of a part: a server, the ghost state (facts about the run's past), the
 * budget, or a message in flight. A step code is an integer that selects one of the steps from a state.
 * `step.low` and `step.high` are the two halves of the hash of the state after the step.
 */
import { initialBudget } from './budget.ts';
import type { ModelChoice, ReplyFate } from './choice.ts';
import {
  NO_PART,
  type BudgetPart,
  type EnabledRequest,
  type EnabledStep,
  type MessagePart,
  type GhostPart,
  type NodePart,
  StateParts,
  type NodeTransition,
} from './state-parts.ts';
import { copyRow, NO_SLOT, type StateRow, StepBuilder } from './step-builder.ts';
import { ReplyFateCode, fateOf, indexOf, kindOf, slotOf, type StepCode, stepCodeOf, StepKind } from './step-code.ts';
import type { RecentHashes } from './storage/recent-hashes.ts';
import type { ModelCluster, ModelEvent, RaftModel, ModelStep } from './types.ts';

export type { StateRow };

const REPLY_FATE_NAMES = Object.keys(ReplyFateCode) as readonly ReplyFate[];

export class StateSpace<Ghost> {
  readonly parts: StateParts<Ghost>;
  readonly model: RaftModel<Ghost>;
  readonly initialState: StateRow;
  /** The step being visited. The next step overwrites it. */
  readonly step: StepBuilder<Ghost>;
  stepCode: StepCode = 0;
  /** Messages sent before the start. Each may arrive at any time and any number of times, so no state stores them. */
  private readonly preexistingMessages: readonly MessagePart[];
  /** By server slot. A server that doesn't participate takes no steps and receives no messages. */
  private readonly participates: readonly boolean[];
  private clusterBefore: ModelCluster<Ghost> | null = null;
  private visit: () => void = () => {};
  private skippedStates: RecentHashes | null = null;

  constructor(model: RaftModel<Ghost>) {
    const { nodes, ghostObserver, bounds, messagesInFlight = [], preexistingMessages = [] } = model;
    const parts = (this.parts = new StateParts(model));
    this.model = model;
    this.step = new StepBuilder(model, parts);
    this.preexistingMessages = [...new Set(preexistingMessages.map((message) => parts.internMessage(message)))];
    this.participates = nodes.map(({ server }) => bounds.participants?.includes(server.id) ?? true);
    const initialParts = [
      ...nodes.map((node) => parts.internNode(node)),
      parts.internGhostState(ghostObserver.initialState),
      parts.internBudget(initialBudget(model)),
      ...messagesInFlight.map((message) => parts.internMessage(message)),
    ];
    this.initialState = new Int32Array(this.step.after.length);
    this.initialState.set(initialParts.map(({ id }) => id));
  }

  /**
   * Visits every step from `state` within the bounds, always in the same order. Some steps don't change the state. A
   * step to one of `skippedStates` is not visited, and the state after any other step is added to them.
   */
  forEachStep(state: StateRow, visit: () => void, skippedStates: RecentHashes | null = null): void {
    const { parts, step, participates, preexistingMessages } = this;
    step.startFrom(state);
    step.computeHash();
    this.clusterBefore = null;
    this.visit = visit;
    this.skippedStates = skippedStates;
    skippedStates?.add(step.low, step.high);
    for (let index = 0; index < preexistingMessages.length; index++)
      this.visitDelivery(stepCodeOf(StepKind.deliverPreexisting, 0, index), preexistingMessages[index]!);
    const { budget } = parts.partById<BudgetPart>(state[step.budgetSlot]!);
    for (let slot = 0; slot < budget.serverCount; slot++) {
      if (!participates[slot]) continue;
      const requests = parts.enabledRequests(state[slot]!);
      const actions = parts.enabledActions(state[slot]!, budget);
      for (let index = 0; index < requests.length; index++) this.visitRequest(slot, index, requests[index]!);
      for (let index = 0; index < actions.length; index++)
        this.visitAction(stepCodeOf(StepKind.action, slot, index), actions[index]!);
    }
    for (let slot = step.firstMessageSlot; slot < state.length; slot++) {
      if (state[slot] === NO_PART) continue;
      const message = parts.partById<MessagePart>(state[slot]!);
      // Each toggle removes the message from its slot or puts it back. Only a duplicate leaves it in flight.
      step.toggleMessage(slot, message);
      this.visitDelivery(stepCodeOf(StepKind.deliver, slot, 0), message);
      step.toggleMessage(slot, message);
      this.visitDelivery(stepCodeOf(StepKind.duplicate, slot, 0), message);
      step.toggleMessage(slot, message);
      this.visitStep(stepCodeOf(StepKind.drop, slot, 0));
      step.toggleMessage(slot, message);
    }
  }

  /** Repeats one of the steps that `forEachStep` visits from `state`, and writes the state after it to `result`. */
  takeStep(state: StateRow, code: StepCode, result: StateRow): void {
    const { parts, step } = this;
    const kind = kindOf(code);
    const slot = slotOf(code);
    step.startFrom(state);
    if (kind === StepKind.action) {
      const action = this.actionOf(code);
      step.apply(parts.actionTransition(state[slot]!, action));
      this.spendBudget(parts.budgetAfter(state[step.budgetSlot]!, action));
    } else {
      const message = this.messageOf(code);
      if (kind === StepKind.deliver || kind === StepKind.drop) step.toggleMessage(slot, message);
      else if (kind === StepKind.request || kind === StepKind.send) {
        const { heartbeat } = parts.enabledRequests(state[slot]!)[indexOf(code)]!;
        if (heartbeat !== null) step.apply(heartbeat);
      }
      if (kind === StepKind.send) step.toggleMessage(step.findFreeSlot(message), message);
      else if (kind !== StepKind.drop) this.deliver(message, fateOf(code));
    }
    copyRow(step.after, result);
    for (let at = step.findObsoleteSlot(step.firstMessageSlot); at !== NO_SLOT; at = step.findObsoleteSlot(at + 1))
      result[at] = NO_PART;
  }

  /** Whether any event of the step being visited satisfies `predicate`. */
  someEvent(predicate: (event: ModelEvent) => boolean): boolean {
    const { eventIds, eventCount } = this.step;
    for (let i = 0; i < eventCount; i++) if (predicate(this.parts.transitions[eventIds[i]!]!)) return true;
    return false;
  }

  /** Returns the step being visited. */
  currentStep(): ModelStep<Ghost> {
    const { step } = this;
    const before = (this.clusterBefore ??= this.toCluster(step.before));
    const after = step.changesState() ? this.toCluster(step.after) : before;
    const events = [];
    for (let i = 0; i < step.eventCount; i++) events.push(this.parts.transitions[step.eventIds[i]!]!);
    return { before, choice: this.currentChoice(), events, after };
  }

  toCluster(state: StateRow): ModelCluster<Ghost> {
    const { parts, step } = this;
    const { budget } = parts.partById<BudgetPart>(state[step.budgetSlot]!);
    const nodes = [];
    for (let slot = 0; slot < budget.serverCount; slot++) nodes.push(parts.partById<NodePart>(state[slot]!));
    const messagesInFlight = [];
    for (let slot = step.firstMessageSlot; slot < state.length; slot++) {
      if (state[slot] !== NO_PART) messagesInFlight.push(parts.partById<MessagePart>(state[slot]!).modelMessage);
    }
    const { ghost: ghostState } = parts.partById<GhostPart<Ghost>>(state[step.ghostSlot]!);
    return { nodes, servers: nodes.map(({ server }) => server), messagesInFlight, ghostState };
  }

  private currentChoice(): ModelChoice {
    const { stepCode: code } = this;
    const kind = kindOf(code);
    if (kind === StepKind.action) return this.actionOf(code).choice;
    const rpc = this.messageOf(code).modelMessage;
    if (kind === StepKind.send || kind === StepKind.drop) return { do: kind === StepKind.send ? 'send' : 'drop', rpc };
    const name = kind === StepKind.request ? 'request' : kind === StepKind.duplicate ? 'duplicate' : 'deliver';
    return { do: name, rpc, replyFate: REPLY_FATE_NAMES[fateOf(code)]! };
  }

  private actionOf(code: StepCode): EnabledStep {
    const { parts, step } = this;
    const { budget } = parts.partById<BudgetPart>(step.before[step.budgetSlot]!);
    return parts.enabledActions(step.before[slotOf(code)]!, budget)[indexOf(code)]!;
  }

  /** Returns the message that a step sends, delivers or drops. */
  private messageOf(code: StepCode): MessagePart {
    const kind = kindOf(code);
    if (kind === StepKind.deliverPreexisting) return this.preexistingMessages[indexOf(code)]!;
    const id = this.step.before[slotOf(code)]!;
    return kind === StepKind.request || kind === StepKind.send
      ? this.parts.enabledRequests(id)[indexOf(code)]!.message
      : this.parts.partById<MessagePart>(id);
  }

  /** Visits the steps that deliver the request, and the step that leaves it in flight. */
  private visitRequest(slot: number, index: number, { message, heartbeat }: EnabledRequest): void {
    if (!this.participates[message.receiverSlot]) return;
    const previousGhostId = heartbeat === null ? NO_PART : this.step.apply(heartbeat);
    this.visitDelivery(stepCodeOf(StepKind.request, slot, index), message);
    this.visitWithMessageInFlight(stepCodeOf(StepKind.send, slot, index), message);
    if (heartbeat !== null) this.step.undo(heartbeat, previousGhostId);
  }

  private visitAction(code: StepCode, action: EnabledStep): void {
    const { step } = this;
    const budgetId = step.before[step.budgetSlot]!;
    const remainingBudgetId = this.parts.budgetAfter(budgetId, action);
    if (
      remainingBudgetId === NO_PART ||
      (action.budgetKind === 'transfers' && this.transfersToDownServer(action.choice))
    )
      return;
    const transition = this.parts.actionTransition(step.before[slotOf(code)]!, action);
    if (!transition.isWithinBounds) return;
    const previousGhostId = step.apply(transition);
    this.spendBudget(remainingBudgetId);
    this.visitStep(code);
    step.replace(step.budgetSlot, budgetId);
    step.undo(transition, previousGhostId);
  }

  /** An action without effect costs nothing, because the same cluster with a smaller budget can't reach anything new. */
  private spendBudget(remainingBudgetId: number): void {
    if (this.step.changesState()) this.step.replace(this.step.budgetSlot, remainingBudgetId);
  }

  /** Whether the choice transfers leadership to a server that is down. The search skips such transfers. */
  private transfersToDownServer(choice: ModelChoice): boolean {
    return choice.do === 'transfer' && this.parts.partById<NodePart>(this.step.before[choice.to - 1]!).isDown;
  }

  private deliver(message: MessagePart, replyFate: ReplyFateCode): void {
    const { step } = this;
    const arrival = this.deliveryEffectOf(message)!;
    const { response } = arrival;
    step.apply(arrival);
    if (response === null || replyFate === ReplyFateCode.lost) return;
    if (replyFate === ReplyFateCode.delayed) step.toggleMessage(step.findFreeSlot(response), response);
    else step.apply(this.deliveryEffectOf(response)!);
  }

  /** Visits one step for each fate of the message's reply: delivered, lost or delayed. */
  private visitDelivery(code: StepCode, message: MessagePart): void {
    const arrival = this.deliveryEffectOf(message);
    if (arrival === null) return;
    const previousGhostId = this.step.apply(arrival);
    const { response } = arrival;
    if (response === null) this.visitStep(code);
    else {
      const reply = this.deliveryEffectOf(response);
      const replyMatters = reply === null || this.visitWithReply(code, reply);
      // A lost reply needs its own step if the reply has an effect, or if the query rules out some steps.
      if (replyMatters || this.model.excludesStep !== undefined) this.visitStep(code + ReplyFateCode.lost);
      this.visitWithMessageInFlight(code + ReplyFateCode.delayed, response);
    }
    this.step.undo(arrival, previousGhostId);
  }

  /** Visits the step with its reply delivered. Returns whether the reply changed the state. */
  private visitWithReply(code: StepCode, reply: NodeTransition): boolean {
    const { step } = this;
    const previousGhostId = step.apply(reply);
    this.visitStep(code);
    const replyMatters = reply.afterId !== reply.beforeId || step.after[step.ghostSlot] !== previousGhostId;
    step.undo(reply, previousGhostId);
    return replyMatters;
  }

  /** Visits the step with one more message in flight, if there is room for it. */
  private visitWithMessageInFlight(code: StepCode, message: MessagePart): void {
    const { step } = this;
    const freeSlot = step.findFreeSlot(message);
    if (freeSlot === NO_SLOT) return;
    step.toggleMessage(freeSlot, message);
    this.visitStep(code);
    step.toggleMessage(freeSlot, message);
  }

  /** Returns the effect of delivering the message, or null if it cannot be delivered now. */
  private deliveryEffectOf(message: MessagePart): NodeTransition | null {
    const slot = message.receiverSlot;
    return this.participates[slot] ? this.parts.delivery(this.step.after[slot]!, message) : null;
  }

  private visitStep(code: StepCode): void {
    const { step } = this;
    if (this.skippedStates?.add(step.low, step.high) === false) return;
    this.stepCode = code;
    this.visitWithoutObsolete(step.firstMessageSlot);
  }

  /**
   * Visits the step without the obsolete messages (those that can never change a server again) in the slots from
   * `start` on. They are restored afterward, because they may matter if the step's reply has a different fate.
   */
  private visitWithoutObsolete(start: number): void {
    const { step } = this;
    const slot = step.findObsoleteSlot(start);
    if (slot === NO_SLOT) {
      if (!this.model.excludesStep?.(this.currentStep())) this.visit();
      return;
    }
    const message = this.parts.partById<MessagePart>(step.after[slot]!);
    step.toggleMessage(slot, message);
    if (this.skippedStates?.add(step.low, step.high) !== false) this.visitWithoutObsolete(slot + 1);
    step.toggleMessage(slot, message);
  }
}
