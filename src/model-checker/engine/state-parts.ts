/**
 * Millions of states share a few thousand parts: nodes, messages, ghost states and budgets. Each distinct part is
 * stored once and gets an id. Raft's `step` is pure, so it runs once for each node and input, and the node caches the
 * result.
 *
 * A node is a server with its disk and its outbox of requests. A budget counts the writes, crashes and other bounded
 * actions that are still allowed. A shape is a value's hash, which serves as its key. The model's observer updates the
 * ghost state after each event, and events that it treats alike have the same event key.
 */
import type { Log, Server } from '../../raft/index.ts';
import { createPersistentState, createServerState } from '../../raft/core/state.ts';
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
  cachedSteps: EnabledSteps | null;
  /** Caches the effect of each message on this node, by message id. */
  transitionByMessageId: Map<number, NodeTransition> | null;
}
export interface MessagePart {
  readonly id: number;
  readonly modelMessage: ModelMessage;
  readonly input: ModelEvent['input'];
  /** The indexes of the sender and the receiver in a state row. */
  readonly senderSlot: number;
  readonly receiverSlot: number;
}
export interface GhostPart<Ghost> {
  readonly id: number;
  readonly ghost: Ghost;
  /** Maps an event key to the id of the ghost state after that event. */
  readonly nextIdByEventKey: Map<number, number>;
}
export interface BudgetPart {
  readonly id: number;
  readonly budget: ActionBudget;
  /** Maps an action's cost key, which says what it spends, to the remaining budget's id, or to 0 if not allowed. */
  readonly nextIdByCostKey: Map<string, number>;
}

export interface NodeTransition extends ModelEvent {
  readonly after: NodePart;
  /** The index of the node in a state row. */
  readonly slot: number;
  readonly response: MessagePart | null;
  /**
   * The id of the first event for which the observer returned the same key, or -1 if the observer ignores this event.
   */
  readonly eventKey: number;
  readonly isWithinBounds: boolean;
}

/** The steps that a node can initiate. */
export interface EnabledSteps {
  readonly actions: readonly EnabledStep[];
  /** `heartbeat` is the transition that sends the request, or null if the request is already in the outbox. */
  readonly requests: readonly { readonly request: MessagePart; readonly heartbeat: NodeTransition | null }[];
}
export interface EnabledStep extends EnabledAction {
  readonly costKey: string;
  readonly transition: NodeTransition;
}

type Part<Ghost> = NodePart | MessagePart | GhostPart<Ghost> | BudgetPart;

export class StateParts<Ghost> {
  readonly fingerprints: Fingerprints;
  /** An estimate of the memory that the parts and caches use. */
  estimatedBytes = 0;
  private readonly model: RaftModel<Ghost>;
  private readonly reduce: (server: Server) => Server;
  private readonly byId: (Part<Ghost> | null)[] = [null, null];
  private readonly byKey = new Map<string, Part<Ghost>>();
  private readonly logs = new Map<string, Log>();
  private readonly eventKeys = new Map<string | number, number>();
  private eventCount = 0;

  constructor(model: RaftModel<Ghost>) {
    this.model = model;
    this.reduce = createStateReducer(model);
    this.fingerprints = new Fingerprints(model.nodes.length, symmetryClasses(model));
  }

  /** Looks up a part by id. The caller knows the kind of part from the id's position in the state row. */
  partById<Kind extends Part<Ghost>>(id: number): Kind {
    return this.byId[id] as Kind;
  }

  internNode({ server: fullServer, isDown, diskState, outbox }: ModelNode): NodePart {
    const server = this.reduce(fullServer);
    return this.intern(nodeShape({ server, isDown, diskState, outbox }), (id) => {
      return {
        id,
        server: this.withSharedLog(server),
        isDown,
        diskState,
        outbox,
        cachedSteps: null,
        transitionByMessageId: null,
      };
    });
  }

  internMessage(modelMessage: ModelMessage): MessagePart {
    const { from, to, message } = modelMessage;
    return this.intern<MessagePart>(messageShape(modelMessage), (id) => ({
      id,
      modelMessage,
      input: { type: 'message', from, message },
      senderSlot: from - 1,
      receiverSlot: to - 1,
    }));
  }

  internGhostState(ghost: Ghost): GhostPart<Ghost> {
    const shape = emptyShape();
    addValue(shape, 'ghost');
    this.model.observer.addToShape(shape, ghost);
    return this.intern(shape, (id) => ({ id, ghost, nextIdByEventKey: new Map() }));
  }

  internBudget(budget: ActionBudget): BudgetPart {
    const shape = emptyShape();
    addValue(shape, Object.values(budget).join());
    return this.intern(shape, (id) => ({ id, budget, nextIdByCostKey: new Map() }));
  }

  enabledSteps(node: NodePart): EnabledSteps {
    if (node.cachedSteps !== null) return node.cachedSteps;
    const actions = enabledActions(node, this.model).map((action): EnabledStep => {
      const { choice, input, budgetKind } = action;
      return { choice, input, budgetKind, costKey: costKey(action), transition: this.transition(node, input) };
    });
    const sendsHeartbeats = !node.isDown && node.server.volatile.role.name === 'leader';
    const heartbeat = sendsHeartbeats ? this.transition(node, HEARTBEAT) : null;
    const heartbeatRequests = sendsHeartbeats
      ? stepServer(node.server, HEARTBEAT, this.model.options).sentMessages
      : [];
    const requests = [
      ...node.outbox.map((modelMessage) => ({ request: this.internMessage(modelMessage), heartbeat: null })),
      ...heartbeatRequests.map((modelMessage) => ({ request: this.internMessage(modelMessage), heartbeat })),
    ];
    return (node.cachedSteps = { actions: actions.filter(({ transition }) => transition.isWithinBounds), requests });
  }

  deliveryTransition(node: NodePart, { id, input }: MessagePart): NodeTransition {
    let transition = (node.transitionByMessageId ??= new Map<number, NodeTransition>()).get(id);
    if (transition === undefined) node.transitionByMessageId.set(id, (transition = this.transition(node, input)));
    return transition;
  }

  ghostAfter(id: number, event: NodeTransition): number {
    const { ghost, nextIdByEventKey } = this.partById<GhostPart<Ghost>>(id);
    let nextGhostId = nextIdByEventKey.get(event.eventKey);
    if (nextGhostId === undefined) {
      const nextGhost = this.model.observer.nextState(ghost, event);
      nextIdByEventKey.set(
        event.eventKey,
        (nextGhostId = nextGhost === ghost ? id : this.internGhostState(nextGhost).id),
      );
      this.estimatedBytes += OBJECT_BYTES.cacheEntry;
    }
    return nextGhostId;
  }

  /** Returns the id of the remaining budget, or 0 if the budget doesn't allow the action. */
  budgetAfter({ id, budget, nextIdByCostKey }: BudgetPart, action: EnabledStep): number {
    if (action.budgetKind === null) return id;
    let nextBudgetId = nextIdByCostKey.get(action.costKey);
    if (nextBudgetId === undefined) {
      const remainingBudget = spendBudget(budget, action);
      nextIdByCostKey.set(
        action.costKey,
        (nextBudgetId = remainingBudget === null ? 0 : this.internBudget(remainingBudget).id),
      );
    }
    return nextBudgetId;
  }

  private transition(before: NodePart, input: ModelEvent['input']): NodeTransition {
    const { options, bounds } = this.model;
    const result = stepNode(before, input, options);
    const nextNode = result.after === before ? before : this.internNode(result.after);
    const response = result.response === undefined ? null : this.internMessage(result.response);
    const id = this.eventCount++;
    const eventKey = this.eventKeyOf({ id, input, before, after: nextNode, response });
    const { server } = nextNode;
    const { currentTerm, votedFor } = server.persistent;
    const startsElection = currentTerm > before.server.persistent.currentTerm && votedFor === server.id;
    // `isInFirstRound` limits a server to one ReadIndex heartbeat round and one read.
    const isWithinBounds = (!startsElection || currentTerm <= bounds.term) && isInFirstRound(server);
    this.estimatedBytes += OBJECT_BYTES.transition;
    return { id, input, before, after: nextNode, slot: server.id - 1, response, eventKey, isWithinBounds };
  }

  private eventKeyOf(event: ModelEvent): number {
    const eventKey = this.model.observer.eventKey(event);
    if (eventKey === null) return -1;
    if (!this.eventKeys.has(eventKey)) this.eventKeys.set(eventKey, event.id);
    return this.eventKeys.get(eventKey)!;
  }

  /** Makes equal logs share one object, so that a long log is stored and hashed only once. */
  private withSharedLog({ id, persistent: { currentTerm, votedFor, log }, volatile }: Server): Server {
    const key = shapeKey(logShape(log));
    if (!this.logs.has(key)) {
      this.logs.set(key, log);
      this.estimatedBytes += log.length * OBJECT_BYTES.entry;
    }
    return createServerState(id, createPersistentState(currentTerm, votedFor, this.logs.get(key)!), volatile);
  }

  private intern<Kind extends Part<Ghost>>(shape: HashShape, createPart: (id: number) => Kind): Kind {
    const key = shapeKey(shape);
    let part = this.byKey.get(key);
    if (part === undefined) {
      part = createPart(this.fingerprints.register(shape));
      this.byKey.set(key, part);
      this.byId[part.id] = part;
      this.estimatedBytes += OBJECT_BYTES.part;
    }
    return part as Kind;
  }
}

/** Estimated object sizes in V8. */
const OBJECT_BYTES = { part: 2000, transition: 250, cacheEntry: 40, entry: 12 } as const;
