/**
 * Millions of states are made of a few thousand parts: nodes, messages, ghosts, budgets. Each part is kept once and has a
 * number. `step` is pure, so it is asked once for each node and input, and the node remembers the answer.
 */
import type { Log, Server } from '../raft/index.ts';
import { persistentOf, serverOf } from '../raft/state.ts';
import { actsOf, type Possible } from './acts.ts';
import { type Budget, priceOf, spend } from './budget.ts';
import type { Flight } from './choice.ts';
import { flightShape, logShape, nodeShape } from './describe.ts';
import { feed } from './feed.ts';
import { Fingerprints } from './fingerprint.ts';
import { forgetting } from './forget.ts';
import { happen } from './happen.ts';
import { HEARTBEAT, isInFirstRound } from './rounds.ts';
import { emptyShape, keyOf, say, type Shape } from './shape.ts';
import { distinctions } from './symmetry.ts';
import type { Event, Model, Node } from './types.ts';

export interface NodePart extends Node {
  readonly id: number;
  offers: Offers | null;
  /** By the number of a message. */
  arrivals: Map<number, Transition> | null;
}
export interface FlightPart {
  readonly id: number;
  readonly flight: Flight;
  readonly input: Event['input'];
  /** The places of its ends in a state. */
  readonly from: number;
  readonly to: number;
}
export interface GhostPart<Ghost> {
  readonly id: number;
  readonly ghost: Ghost;
  /** By the gist of an event, that of the next ghost. */
  readonly next: Map<number, number>;
}
export interface BudgetPart {
  readonly id: number;
  readonly budget: Budget;
  /** By price, the number of what is left; 0 where it is too high. */
  readonly next: Map<string, number>;
}

export interface Transition extends Event {
  readonly after: NodePart;
  /** Of its node in a state. */
  readonly place: number;
  readonly answer: FlightPart | null;
  /** The number of the first event with the same gist for the observer; -1 where it has none. */
  readonly gist: number;
  readonly isWithinBounds: boolean;
}

/** What can begin at a node. */
export interface Offers {
  readonly acts: readonly Offer[];
  /** `heartbeat`: what makes it leave; null where it has left already. */
  readonly requests: readonly { readonly request: FlightPart; readonly heartbeat: Transition | null }[];
}
export interface Offer extends Possible {
  readonly price: string;
  readonly transition: Transition;
}

type Part<Ghost> = NodePart | FlightPart | GhostPart<Ghost> | BudgetPart;

export class Parts<Ghost> {
  readonly fingerprints: Fingerprints;
  /** About how much memory all that is remembered here takes. */
  bytes = 0;
  private readonly model: Model<Ghost>;
  private readonly forget: (server: Server) => Server;
  private readonly byNumber: (Part<Ghost> | null)[] = [null, null];
  private readonly byKey = new Map<string, Part<Ghost>>();
  private readonly logs = new Map<string, Log>();
  private readonly gists = new Map<string | number, number>();
  private events = 0;

  constructor(model: Model<Ghost>) {
    this.model = model;
    this.forget = forgetting(model);
    this.fingerprints = new Fingerprints(model.nodes.length, distinctions(model));
  }

  /** The place of a number in a state says which kind of part it stands for. */
  numbered<Kind extends Part<Ghost>>(id: number): Kind {
    return this.byNumber[id] as Kind;
  }

  node({ server: whole, down, disk, outbox }: Node): NodePart {
    const server = this.forget(whole);
    return this.once(nodeShape({ server, down, disk, outbox }), (id) => {
      return { id, server: this.withKnownLog(server), down, disk, outbox, offers: null, arrivals: null };
    });
  }

  flight(flight: Flight): FlightPart {
    const { from, to, message } = flight;
    return this.once<FlightPart>(flightShape(flight), (id) => ({
      id,
      flight,
      input: { type: 'message', from, message },
      from: from - 1,
      to: to - 1,
    }));
  }

  ghost(ghost: Ghost): GhostPart<Ghost> {
    const shape = emptyShape();
    say(shape, 'ghost');
    this.model.observer.describe(shape, ghost);
    return this.once(shape, (id) => ({ id, ghost, next: new Map() }));
  }

  budget(budget: Budget): BudgetPart {
    const shape = emptyShape();
    say(shape, Object.values(budget).join());
    return this.once(shape, (id) => ({ id, budget, next: new Map() }));
  }

  offers(node: NodePart): Offers {
    if (node.offers !== null) return node.offers;
    const acts = actsOf(node, this.model).map((act): Offer => {
      const { choice, input, cost } = act;
      return { choice, input, cost, price: priceOf(act), transition: this.transition(node, input) };
    });
    const beats = !node.down && node.server.volatile.role.name === 'leader';
    const heartbeat = beats ? this.transition(node, HEARTBEAT) : null;
    const repeated = beats ? feed(node.server, HEARTBEAT, this.model.options).sent : [];
    const requests = [
      ...node.outbox.map((flight) => ({ request: this.flight(flight), heartbeat: null })),
      ...repeated.map((flight) => ({ request: this.flight(flight), heartbeat })),
    ];
    return (node.offers = { acts: acts.filter(({ transition }) => transition.isWithinBounds), requests });
  }

  arrival(node: NodePart, { id, input }: FlightPart): Transition {
    let transition = (node.arrivals ??= new Map<number, Transition>()).get(id);
    if (transition === undefined) node.arrivals.set(id, (transition = this.transition(node, input)));
    return transition;
  }

  ghostAfter(id: number, event: Transition): number {
    const { ghost, next } = this.numbered<GhostPart<Ghost>>(id);
    let after = next.get(event.gist);
    if (after === undefined) {
      const changed = this.model.observer.after(ghost, event);
      next.set(event.gist, (after = changed === ghost ? id : this.ghost(changed).id));
      this.bytes += BYTES.memo;
    }
    return after;
  }

  /** 0 where the budget does not allow it. */
  budgetAfter({ id, budget, next }: BudgetPart, offer: Offer): number {
    if (offer.cost === null) return id;
    let after = next.get(offer.price);
    if (after === undefined) {
      const left = spend(budget, offer);
      next.set(offer.price, (after = left === null ? 0 : this.budget(left).id));
    }
    return after;
  }

  private transition(before: NodePart, input: Event['input']): Transition {
    const { options, bounds } = this.model;
    const happened = happen(before, input, options);
    const after = happened.after === before ? before : this.node(happened.after);
    const answer = happened.answer === undefined ? null : this.flight(happened.answer);
    const id = this.events++;
    const gist = this.gistOf({ id, input, before, after, answer });
    const { server } = after;
    const { currentTerm, votedFor } = server.persistent;
    const campaigns = currentTerm > before.server.persistent.currentTerm && votedFor === server.id;
    const isWithinBounds = (!campaigns || currentTerm <= bounds.term) && isInFirstRound(server);
    this.bytes += BYTES.transition;
    return { id, input, before, after, place: server.id - 1, answer, gist, isWithinBounds };
  }

  private gistOf(event: Event): number {
    const gist = this.model.observer.gistOf(event);
    if (gist === null) return -1;
    if (!this.gists.has(gist)) this.gists.set(gist, event.id);
    return this.gists.get(gist)!;
  }

  /** Equal logs are one object: a long one is neither kept nor described again. */
  private withKnownLog({ id, persistent: { currentTerm, votedFor, log }, volatile }: Server): Server {
    const key = keyOf(logShape(log));
    if (!this.logs.has(key)) {
      this.logs.set(key, log);
      this.bytes += log.length * BYTES.entry;
    }
    return serverOf(id, persistentOf(currentTerm, votedFor, this.logs.get(key)!), volatile);
  }

  private once<Kind extends Part<Ghost>>(shape: Shape, make: (id: number) => Kind): Kind {
    const key = keyOf(shape);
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
