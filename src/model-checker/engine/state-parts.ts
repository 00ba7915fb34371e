/**
 * Millions of states are made of a few thousand parts: nodes, messages, ghosts, budgets. Each part is kept once and has a
 * number. `step` is pure, so it is asked once for each node and input, and the node remembers the answer.
 */
import type { Log, Server } from '../../raft/index.ts';
import { persistentOf, serverOf } from '../../raft/core/state.ts';
import { enabledActions, type EnabledAction } from './actions.ts';
import { type ActionBudget, costKey, spendBudget } from './budget.ts';
import type { ModelMessage } from './choice.ts';
import { messageShape, logShape, nodeShape } from './value-shapes.ts';
import { stepServer } from './server-step.ts';
import { Fingerprints } from './fingerprint.ts';
import { createStateReducer } from './state-reduction.ts';
import { stepNode } from './node-step.ts';
import { HEARTBEAT, isInFirstRound } from './heartbeat-rounds.ts';
import { emptyShape, shapeKey, addValue, type HashShape } from './shape.ts';
import { symmetryClasses } from './symmetry.ts';
import type { ModelEvent, RaftModel, ModelNode } from './types.ts';

export interface NodePart extends ModelNode {
  readonly id: number;
  enabled: EnabledSteps | null;
  /** By the number of a message. */
  arrivals: Map<number, NodeTransition> | null;
}
export interface MessagePart {
  readonly id: number;
  readonly flight: ModelMessage;
  readonly input: ModelEvent['input'];
  /** The places of its ends in a state. */
  readonly from: number;
  readonly to: number;
}
export interface GhostPart<Ghost> {
  readonly id: number;
  readonly ghost: Ghost;
  /** By event key, the id of the next ghost. */
  readonly next: Map<number, number>;
}
export interface BudgetPart {
  readonly id: number;
  readonly budget: ActionBudget;
  /** By price, the number of what is left; 0 where it is too high. */
  readonly next: Map<string, number>;
}

export interface NodeTransition extends ModelEvent {
  readonly after: NodePart;
  /** Of its node in a state. */
  readonly slot: number;
  readonly response: MessagePart | null;
  /** The number of the first event with the same key for the observer; -1 where it has none. */
  readonly eventKey: number;
  readonly isWithinBounds: boolean;
}

/** What can begin at a node. */
export interface EnabledSteps {
  readonly actions: readonly EnabledStep[];
  /** `heartbeat`: what makes it leave; null where it has left already. */
  readonly requests: readonly { readonly request: MessagePart; readonly heartbeat: NodeTransition | null }[];
}
export interface EnabledStep extends EnabledAction {
  readonly costKey: string;
  readonly transition: NodeTransition;
}

type Part<Ghost> = NodePart | MessagePart | GhostPart<Ghost> | BudgetPart;

export class StateParts<Ghost> {
  readonly fingerprints: Fingerprints;
  /** About how much memory all that is remembered here takes. */
  bytes = 0;
  private readonly model: RaftModel<Ghost>;
  private readonly forget: (server: Server) => Server;
  private readonly byNumber: (Part<Ghost> | null)[] = [null, null];
  private readonly byKey = new Map<string, Part<Ghost>>();
  private readonly logs = new Map<string, Log>();
  private readonly eventKeys = new Map<string | number, number>();
  private events = 0;

  constructor(model: RaftModel<Ghost>) {
    this.model = model;
    this.forget = createStateReducer(model);
    this.fingerprints = new Fingerprints(model.nodes.length, symmetryClasses(model));
  }

  /** The place of a number in a state says which kind of part it stands for. */
  numbered<Kind extends Part<Ghost>>(id: number): Kind {
    return this.byNumber[id] as Kind;
  }

  node({ server: whole, down, disk, outbox }: ModelNode): NodePart {
    const server = this.forget(whole);
    return this.once(nodeShape({ server, down, disk, outbox }), (id) => {
      return { id, server: this.withKnownLog(server), down, disk, outbox, enabled: null, arrivals: null };
    });
  }

  flight(flight: ModelMessage): MessagePart {
    const { from, to, message } = flight;
    return this.once<MessagePart>(messageShape(flight), (id) => ({
      id,
      flight,
      input: { type: 'message', from, message },
      from: from - 1,
      to: to - 1,
    }));
  }

  ghost(ghost: Ghost): GhostPart<Ghost> {
    const shape = emptyShape();
    addValue(shape, 'ghost');
    this.model.observer.describe(shape, ghost);
    return this.once(shape, (id) => ({ id, ghost, next: new Map() }));
  }

  budget(budget: ActionBudget): BudgetPart {
    const shape = emptyShape();
    addValue(shape, Object.values(budget).join());
    return this.once(shape, (id) => ({ id, budget, next: new Map() }));
  }

  enabledSteps(node: NodePart): EnabledSteps {
    if (node.enabled !== null) return node.enabled;
    const acts = enabledActions(node, this.model).map((act): EnabledStep => {
      const { choice, input, cost } = act;
      return { choice, input, cost, costKey: costKey(act), transition: this.transition(node, input) };
    });
    const beats = !node.down && node.server.volatile.role.name === 'leader';
    const heartbeat = beats ? this.transition(node, HEARTBEAT) : null;
    const repeated = beats ? stepServer(node.server, HEARTBEAT, this.model.options).sent : [];
    const requests = [
      ...node.outbox.map((flight) => ({ request: this.flight(flight), heartbeat: null })),
      ...repeated.map((flight) => ({ request: this.flight(flight), heartbeat })),
    ];
    return (node.enabled = { actions: acts.filter(({ transition }) => transition.isWithinBounds), requests });
  }

  arrival(node: NodePart, { id, input }: MessagePart): NodeTransition {
    let transition = (node.arrivals ??= new Map<number, NodeTransition>()).get(id);
    if (transition === undefined) node.arrivals.set(id, (transition = this.transition(node, input)));
    return transition;
  }

  ghostAfter(id: number, event: NodeTransition): number {
    const { ghost, next } = this.numbered<GhostPart<Ghost>>(id);
    let after = next.get(event.eventKey);
    if (after === undefined) {
      const changed = this.model.observer.after(ghost, event);
      next.set(event.eventKey, (after = changed === ghost ? id : this.ghost(changed).id));
      this.bytes += BYTES.memo;
    }
    return after;
  }

  /** 0 where the budget does not allow it. */
  budgetAfter({ id, budget, next }: BudgetPart, offer: EnabledStep): number {
    if (offer.cost === null) return id;
    let after = next.get(offer.costKey);
    if (after === undefined) {
      const left = spendBudget(budget, offer);
      next.set(offer.costKey, (after = left === null ? 0 : this.budget(left).id));
    }
    return after;
  }

  private transition(before: NodePart, input: ModelEvent['input']): NodeTransition {
    const { options, bounds } = this.model;
    const happened = stepNode(before, input, options);
    const after = happened.after === before ? before : this.node(happened.after);
    const answer = happened.response === undefined ? null : this.flight(happened.response);
    const id = this.events++;
    const eventKey = this.eventKeyOf({ id, input, before, after, response: answer });
    const { server } = after;
    const { currentTerm, votedFor } = server.persistent;
    const campaigns = currentTerm > before.server.persistent.currentTerm && votedFor === server.id;
    const isWithinBounds = (!campaigns || currentTerm <= bounds.term) && isInFirstRound(server);
    this.bytes += BYTES.transition;
    return { id, input, before, after, slot: server.id - 1, response: answer, eventKey, isWithinBounds };
  }

  private eventKeyOf(event: ModelEvent): number {
    const eventKey = this.model.observer.eventKey(event);
    if (eventKey === null) return -1;
    if (!this.eventKeys.has(eventKey)) this.eventKeys.set(eventKey, event.id);
    return this.eventKeys.get(eventKey)!;
  }

  /** Equal logs are one object: a long one is neither kept nor described again. */
  private withKnownLog({ id, persistent: { currentTerm, votedFor, log }, volatile }: Server): Server {
    const key = shapeKey(logShape(log));
    if (!this.logs.has(key)) {
      this.logs.set(key, log);
      this.bytes += log.length * BYTES.entry;
    }
    return serverOf(id, persistentOf(currentTerm, votedFor, this.logs.get(key)!), volatile);
  }

  private once<Kind extends Part<Ghost>>(shape: HashShape, make: (id: number) => Kind): Kind {
    const key = shapeKey(shape);
    let part = this.byKey.get(key);
    if (part === undefined) {
      part = make(this.fingerprints.register(shape));
      this.byKey.set(key, part);
      this.byNumber[part.id] = part;
      this.bytes += BYTES.part;
    }
    return part as Kind;
  }
}

/** Estimates for V8. */
const BYTES = { part: 2000, transition: 250, memo: 40, entry: 12 } as const;
