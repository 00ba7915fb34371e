/**
 * Millions of states share a few thousand parts: nodes, messages, ghost states and budgets. Each distinct part is
 * stored once and gets an id. Raft's `step` is pure, so it runs once for each node and input, and the result is cached.
 *
 * A state is a row of part ids. It has a node (a server with its disk and its outbox of requests) for each server, the
 * messages, a ghost state with the facts about the past that no server stores, and a budget of the writes, crashes and
 * other actions that are still allowed. Parts are compared by shape: a hash that keeps server ids apart from the other
 * data, so that states that differ only in the numbering of their servers can be recognized.
 */
import type { Log, Server } from '../../raft/index.ts';
import { createPersistentState, createServerState } from '../../raft/core/state.ts';
import { enabledActions, type EnabledAction } from './actions.ts';
import { type ActionBudget, costKey, initialBudget, spendBudget } from './budget.ts';
import type { ModelMessage } from './choice.ts';
import { messageShape, logShape, nodeShape } from './value-shapes.ts';
import { stepServer } from './server-step.ts';
import { Fingerprints } from './fingerprint.ts';
import { createStateReducer } from './state-reduction.ts';
import { stepNode } from './node-step.ts';
import { HEARTBEAT, hasAtMostOneReadAndRound } from './heartbeat-rounds.ts';
import { emptyShape, shapeHash, shapeKey, addValue, type HashesByServer } from './shape.ts';
import { IdTable, MISSING } from './storage/id-table.ts';
import type { ExactHash } from './storage/recent-hashes.ts';
import { symmetryClasses } from './symmetry.ts';
import type { ModelEvent, RaftModel, ModelNode } from './types.ts';

export interface NodePart extends ModelNode {
  readonly id: number;
  /** These lists are null until the search needs them. */
  requests: readonly EnabledRequest[] | null;
  actions: readonly EnabledStep[] | null;
  actionsWithMembershipChanges: readonly EnabledStep[] | null;
}
export interface MessagePart extends ExactHash {
  readonly id: number;
  readonly modelMessage: ModelMessage;
  readonly input: ModelEvent['input'];
  /** The indexes of the sender and the receiver in a state row. */
  readonly senderSlot: number;
  readonly receiverSlot: number;
  /** The most recent result of `delivery`. Neighboring states share most of their nodes, so it often applies again. */
  lastReceiverId: number;
  lastDelivery: NodeTransition | null;
}
export interface GhostPart<Ghost> {
  readonly id: number;
  readonly ghost: Ghost;
}
export interface BudgetPart {
  readonly id: number;
  readonly budget: ActionBudget;
}

/** `low` and `high` are the exclusive or of the node's hashes before and after the event. */
export interface NodeTransition extends ModelEvent, ExactHash {
  readonly after: NodePart;
  /** Copies of the nodes' ids, which save the search from loading the nodes. */
  readonly beforeId: number;
  readonly afterId: number;
  /** The index of the node in a state row. */
  readonly slot: number;
  readonly response: MessagePart | null;
  /** Events with the same key change a ghost state in the same way. It is the first one's id, or `NO_GHOST_UPDATE`. */
  readonly ghostUpdateKey: number;
  readonly isWithinBounds: boolean;
  /** The most recent argument and result of `ghostAfter`. */
  lastGhostId: number;
  lastGhostAfter: number;
}

export interface EnabledRequest {
  readonly message: MessagePart;
  /** The transition that sends the request, or null if the request is already in the outbox. */
  readonly heartbeat: NodeTransition | null;
}
export interface EnabledStep extends EnabledAction {
  /** Actions with the same number have the same effect on any budget. */
  readonly costId: number;
  /** Null until a state's budget allows the action. */
  transition: NodeTransition | null;
}

type Part<Ghost> = NodePart | MessagePart | GhostPart<Ghost> | BudgetPart;

/** The part id that stands for nothing, such as an empty message slot. */
export const NO_PART = 0;

/** The `ghostUpdateKey` of an event that never changes the ghost state. */
export const NO_GHOST_UPDATE = -1;

/** The cached result for a message that a node can't receive. It must differ from `MISSING`, a cache miss. */
const UNDELIVERABLE = -2;

export class StateParts<Ghost> {
  readonly fingerprints: Fingerprints;
  /** Indexed by part id. */
  readonly hashes: ExactHash[] = [{ low: 0, high: 0 }];
  /** Indexed by their own ids. */
  readonly transitions: NodeTransition[] = [];
  private readonly initialBudget: ActionBudget;
  private readonly model: RaftModel<Ghost>;
  private readonly reduceServerState: (server: Server) => Server;
  private readonly byId: (Part<Ghost> | null)[] = [null];
  /** From the two halves of a part's hash to its id. */
  private readonly idsByHash = new IdTable();
  private readonly logs = new Map<string, Log>();
  private readonly ghostUpdateKeys = new Map<string | number, number>();
  private readonly costIds = new Map<string, number>();
  /** From a node and a message to the id of the transition. */
  private readonly deliveries = new IdTable();
  /** From a ghost state and an event key, or from a budget and a cost, to the id of the part that follows. */
  private readonly nextParts = new IdTable();
  private objectBytes = 0;

  constructor(model: RaftModel<Ghost>) {
    this.model = model;
    this.reduceServerState = createStateReducer(model);
    this.fingerprints = new Fingerprints(model.nodes.length, symmetryClasses(model));
    this.initialBudget = initialBudget(model);
  }

  /** An estimate of the memory that the parts and caches use. */
  get estimatedBytes(): number {
    return this.objectBytes + this.deliveries.bytes + this.nextParts.bytes;
  }

  /** Looks up a part by id. The caller knows the kind of part from the id's position in the state row. */
  partById<Kind extends Part<Ghost>>(id: number): Kind {
    return this.byId[id] as Kind;
  }

  internNode({ server: fullServer, isDown, diskState, outbox }: ModelNode): NodePart {
    const server = this.reduceServerState(fullServer);
    return this.intern(nodeShape({ server, isDown, diskState, outbox }), (id) => {
      return {
        id,
        server: this.withSharedLog(server),
        isDown,
        diskState,
        outbox,
        requests: null,
        actions: null,
        actionsWithMembershipChanges: null,
      };
    });
  }

  internMessage(modelMessage: ModelMessage): MessagePart {
    const { from, to, message } = modelMessage;
    return this.intern<MessagePart>(messageShape(modelMessage), (id) => ({
      id,
      low: this.hashes[id]!.low,
      high: this.hashes[id]!.high,
      modelMessage,
      input: { type: 'message', from, message },
      senderSlot: from - 1,
      receiverSlot: to - 1,
      lastReceiverId: NO_PART,
      lastDelivery: null,
    }));
  }

  internGhostState(ghost: Ghost): GhostPart<Ghost> {
    const shape = emptyShape();
    addValue(shape, 'ghost');
    this.model.ghostObserver.addToStateHash(shape, ghost);
    return this.intern(shape, (id) => ({ id, ghost }));
  }

  internBudget(budget: ActionBudget): BudgetPart {
    const shape = emptyShape();
    addValue(shape, Object.values(budget).join());
    return this.intern(shape, (id) => ({ id, budget }));
  }

  // The search calls the next six methods for every step, so each leaves its rare cache misses to another method.

  enabledRequests(nodeId: number): readonly EnabledRequest[] {
    const node = this.partById<NodePart>(nodeId);
    return (node.requests ??= this.listRequests(node));
  }

  /** A leader has many possible membership changes, so they are listed only if the budget has one left. */
  enabledActions(nodeId: number, { changes }: ActionBudget): readonly EnabledStep[] {
    const node = this.partById<NodePart>(nodeId);
    return changes > 0
      ? (node.actionsWithMembershipChanges ??= this.listActions(node, true))
      : (node.actions ??= this.listActions(node, false));
  }

  actionTransition(nodeId: number, action: EnabledStep): NodeTransition {
    return (action.transition ??= this.transition(this.partById(nodeId), action.input));
  }

  /** Returns the effect of the message on the node, or null if the node is down or the effect exceeds the bounds. */
  delivery(nodeId: number, message: MessagePart): NodeTransition | null {
    return message.lastReceiverId === nodeId ? message.lastDelivery : this.lookUpDelivery(nodeId, message);
  }

  ghostAfter(ghostId: number, event: NodeTransition): number {
    return event.lastGhostId === ghostId ? event.lastGhostAfter : this.lookUpGhostAfter(ghostId, event);
  }

  /** Returns the id of the remaining budget, or `NO_PART` if the budget doesn't allow the action. */
  budgetAfter(budgetId: number, action: EnabledStep): number {
    if (action.budgetKind === null) return budgetId;
    const id = this.nextParts.get(budgetId, action.costId);
    return id === MISSING ? this.cacheBudgetAfter(this.partById(budgetId), action) : id;
  }

  private listActions(node: NodePart, allowsMembershipChange: boolean): readonly EnabledStep[] {
    return enabledActions(node, this.model, allowsMembershipChange)
      .filter(({ budgetKind }) => budgetKind === null || this.initialBudget[budgetKind] > 0)
      .map((action) => {
        const { choice, input, budgetKind } = action;
        return { choice, input, budgetKind, costId: this.costIdOf(action), transition: null };
      });
  }

  private listRequests(node: NodePart): readonly EnabledRequest[] {
    const requests = node.outbox.map((modelMessage): EnabledRequest => {
      return { message: this.internMessage(modelMessage), heartbeat: null };
    });
    if (node.isDown || node.server.volatile.role.name !== 'leader') return requests;
    const heartbeat = this.transition(node, HEARTBEAT);
    for (const modelMessage of stepServer(node.server, HEARTBEAT, this.model.options).sentMessages)
      requests.push({ message: this.internMessage(modelMessage), heartbeat });
    return requests;
  }

  private costIdOf(action: EnabledAction): number {
    const key = costKey(action);
    if (!this.costIds.has(key)) this.costIds.set(key, this.costIds.size);
    return this.costIds.get(key)!;
  }

  private lookUpDelivery(nodeId: number, message: MessagePart): NodeTransition | null {
    let id = this.deliveries.get(nodeId, message.id);
    if (id === MISSING) id = this.cacheDelivery(this.partById(nodeId), message);
    message.lastReceiverId = nodeId;
    return (message.lastDelivery = id === UNDELIVERABLE ? null : this.transitions[id]!);
  }

  private cacheDelivery(node: NodePart, message: MessagePart): number {
    const transition = node.isDown ? null : this.transition(node, message.input);
    const id = transition?.isWithinBounds ? transition.id : UNDELIVERABLE;
    this.deliveries.add(node.id, message.id, id);
    return id;
  }

  private lookUpGhostAfter(ghostId: number, event: NodeTransition): number {
    const id = this.nextParts.get(ghostId, event.ghostUpdateKey);
    event.lastGhostId = ghostId;
    return (event.lastGhostAfter = id === MISSING ? this.cacheGhostAfter(this.partById(ghostId), event) : id);
  }

  private cacheGhostAfter({ id, ghost }: GhostPart<Ghost>, event: NodeTransition): number {
    const nextGhost = this.model.ghostObserver.nextState(ghost, event);
    const nextId = nextGhost === ghost ? id : this.internGhostState(nextGhost).id;
    this.nextParts.add(id, event.ghostUpdateKey, nextId);
    return nextId;
  }

  private cacheBudgetAfter({ id, budget }: BudgetPart, action: EnabledStep): number {
    const remainingBudget = spendBudget(budget, action);
    const nextId = remainingBudget === null ? NO_PART : this.internBudget(remainingBudget).id;
    this.nextParts.add(id, action.costId, nextId);
    return nextId;
  }

  private transition(before: NodePart, input: ModelEvent['input']): NodeTransition {
    const { options, bounds } = this.model;
    const result = stepNode(before, input, options);
    const nextNode = result.after === before ? before : this.internNode(result.after);
    const response = result.response === undefined ? null : this.internMessage(result.response);
    const id = this.transitions.length;
    const ghostUpdateKey = this.ghostUpdateKeyOf(
      { id, input, before, after: nextNode, response },
      result.intermediateServers,
    );
    const { server } = nextNode;
    const { currentTerm, votedFor } = server.persistent;
    const startsElection = currentTerm > before.server.persistent.currentTerm && votedFor === server.id;
    const isWithinBounds = (!startsElection || currentTerm <= bounds.term) && hasAtMostOneReadAndRound(server);
    this.objectBytes += OBJECT_BYTES.transition;
    const [hashBefore, hashAfter] = [this.hashes[before.id]!, this.hashes[nextNode.id]!];
    const transition = {
      id,
      slot: server.id - 1,
      beforeId: before.id,
      afterId: nextNode.id,
      low: hashBefore.low ^ hashAfter.low,
      high: hashBefore.high ^ hashAfter.high,
      ghostUpdateKey,
      response,
      input,
      before,
      after: nextNode,
      isWithinBounds,
      lastGhostId: NO_PART,
      lastGhostAfter: NO_PART,
    };
    this.transitions.push(transition);
    return transition;
  }

  private ghostUpdateKeyOf(event: ModelEvent, intermediateServers: readonly Server[]): number {
    const ghostUpdateKey = this.model.ghostObserver.ghostUpdateKey(event, intermediateServers);
    if (ghostUpdateKey === null) return NO_GHOST_UPDATE;
    if (!this.ghostUpdateKeys.has(ghostUpdateKey)) this.ghostUpdateKeys.set(ghostUpdateKey, event.id);
    return this.ghostUpdateKeys.get(ghostUpdateKey)!;
  }

  /** Makes equal logs share one object, so that a long log is stored and hashed only once. */
  private withSharedLog({ id, persistent: { currentTerm, votedFor, log }, volatile }: Server): Server {
    const key = shapeKey(logShape(log));
    if (!this.logs.has(key)) {
      this.logs.set(key, log);
      this.objectBytes += log.length * OBJECT_BYTES.entry;
    }
    return createServerState(id, createPersistentState(currentTerm, votedFor, this.logs.get(key)!), volatile);
  }

  private intern<Kind extends Part<Ghost>>(shape: HashesByServer, createPart: (id: number) => Kind): Kind {
    const [low, high] = shapeHash(shape);
    // The table's first id must not be 0.
    const nonzeroLow = low || 1;
    const knownId = this.idsByHash.get(nonzeroLow, high);
    if (knownId !== MISSING) return this.partById(knownId);
    // Each half keeps 31 bits, because browsers store larger integers as separate objects.
    this.hashes.push({ low: low >> 1, high: high >> 1 });
    const part = createPart(this.fingerprints.register(shape));
    this.idsByHash.add(nonzeroLow, high, part.id);
    this.byId[part.id] = part;
    this.objectBytes += OBJECT_BYTES.part;
    return part;
  }
}

/** Estimated object sizes in V8. */
const OBJECT_BYTES = { part: 2000, transition: 250, entry: 12 } as const;
