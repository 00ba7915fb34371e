/**
 * What a command is: its parameters, its words and what it does. From this one declaration come menus, forms, keyboard
 * help, validation of stored runs and links, narration and random fuzzing.
 */
import type { Index, RoleName, ServerId } from '../../raft/core/types.ts';
import type { CommandArgs, Micros, CommandRejection } from '../state/types.ts';
import type { MemberStatus } from '../analysis/configuration.ts';
import type { World } from '../state/world.ts';

/** What a command is done to: where menus offer it. */
export type CommandSubject =
  | 'server'
  | 'members'
  | 'link'
  | 'message'
  | 'network'
  | 'client'
  | 'dial'
  | 'clock'
  | 'option'
  | 'rule';

type Glyph = 'crash' | 'restart' | 'pause' | 'resume' | 'cut' | 'partition' | 'heal' | 'lost';

/** The largest cluster that a run may have. */
export const MAX_SERVER_ID = 51;

/** What the page sees of the thing that a command is done to. */
export interface CommandTarget {
  readonly server?: {
    readonly status: 'up' | 'down' | 'paused';
    readonly role: RoleName;
    readonly writesUnderWay: number;
    readonly lastApplied: Index;
    /** The last entry that its snapshot stands for; 0 without one. */
    readonly snapshotIndex: Index;
    /** What a leader knows of each log, slot 0 unused; empty for others. */
    readonly nextIndex: readonly Index[];
    /** Who has answered a leader since it last checked its quorum; absent unless it checks. */
    readonly heard?: readonly ServerId[];
    /** A follower that counts on its leader (PV-2, CQ-3). */
    readonly hearsLeader?: boolean;
    /** Its place in the cluster; absent for a voter. */
    readonly standing?: Exclude<MemberStatus, 'voter'>;
  };
  /** Cut in the direction that is asked about, and in the other. `poor`: flaky or slow in either. */
  readonly link?: { readonly there: boolean; readonly back: boolean; readonly poor?: boolean };
  readonly message?: { readonly fate: 'arrive' | 'lose' | 'held' };
}

export type CommandParam =
  /** A server's id. */
  | { readonly name: string; readonly type: 'server'; readonly label: string }
  /** A server's id, or 0 for what `zero` says. */
  | { readonly name: string; readonly type: 'target'; readonly label: string; readonly zero: string }
  /** A client's number. It is absent for C1, as in all runs from before there were several. */
  | { readonly name: string; readonly type: 'client'; readonly label: string }
  | { readonly name: string; readonly type: 'message'; readonly label: string }
  /** Microseconds. */
  | {
      readonly name: string;
      readonly type: 'duration';
      readonly label: string;
      readonly min: Micros;
      readonly max: Micros;
      readonly default: Micros;
    }
  | {
      readonly name: string;
      readonly type: 'integer';
      readonly label: string;
      readonly min: number;
      readonly max: number;
      /** Without one it must be said. */
      readonly default?: number;
    }
  | {
      readonly name: string;
      readonly type: 'choice';
      readonly label: string;
      readonly choices: readonly string[];
      readonly default: string;
      /** Anything but the default takes away what Raft relies on: a fault, which random lives leave alone. */
      readonly unsafe?: true;
    }
  | {
      readonly name: string;
      readonly type: 'text';
      readonly label: string;
      readonly minLength: number;
      readonly maxLength: number;
      /** word: letters, digits, `_`, `-` and `.`; line: anything that prints. */
      readonly alphabet: 'word' | 'line';
      readonly default: string;
    }
  /** Servers, each once; none only where that may be. */
  | { readonly name: string; readonly type: 'servers'; readonly label: string; readonly mayBeEmpty?: true }
  /** Two or more groups of servers, none in two of them. */
  | { readonly name: string; readonly type: 'sides'; readonly label: string };

type ValueOf<P extends CommandParam> = P['type'] extends 'choice' | 'text'
  ? string
  : P['type'] extends 'sides'
    ? readonly (readonly ServerId[])[]
    : P['type'] extends 'servers'
      ? readonly ServerId[]
      : number;

/** The arguments that a list of parameters describes. */
export type ArgsOf<Params extends readonly CommandParam[]> = {
  readonly [P in Exclude<Params[number], { type: 'client' }> as P['name']]: ValueOf<P>;
} & { readonly [P in Extract<Params[number], { type: 'client' }> as P['name']]?: number };

export interface Definition<Id extends string, Params extends readonly CommandParam[]> {
  readonly id: Id;
  /** The verb on a button. */
  readonly label: string;
  readonly subject: CommandSubject;
  /** The letter of the keyboard, '' when it has none. */
  readonly key: string;
  /** It breaks something or keeps a message back; other acts mend, bring forward or set. */
  readonly fault?: true;
  /** With these arguments a fault takes itself back. */
  mends?(args: ArgsOf<Params>): boolean;
  readonly params: Params;
  /** What it is good for, in one or two sentences. */
  readonly help: string;
  /** What was done, as the Events list says it: whoever acts is the subject. `message`: what that one is called. */
  sentence(args: ArgsOf<Params>, message: string): string;
  /** What was done, short enough to name a branch: who did it goes without saying. */
  name(args: ArgsOf<Params>, message: string): string;
  /** Above the timeline there is less room still; without it, `name`. */
  short?(args: ArgsOf<Params>): string;
  /** What follows from it, where its sentence leaves that open; else ''. */
  readonly then: string;
  /** Its sign above the timeline; without one, a plain mark. */
  readonly glyph?: Glyph;
  /** On a button beside what it is done to; without it, `label`. */
  readonly verb?: string;
  /** Whether it makes sense for a thing as the page sees it; without it, always. What only the world knows says `possible`. */
  suits?(thing: CommandTarget): boolean;
  /** What is wrong with arguments that are fine one by one, as a sentence. */
  problem?(args: ArgsOf<Params>): string | null;
  /** Why it cannot be carried out now; null when it can. Its arguments fit `params` (`parseCommand`). */
  possible(world: World, args: ArgsOf<Params>): CommandRejection | null;
  /** Carries it out and fills in the draft of its event. Only called when it is possible. */
  apply(world: World, args: ArgsOf<Params>): void;
}

/** A command as everybody else sees it, whatever its parameters are. */
export interface CommandDefinition<Id extends string = string> {
  readonly id: Id;
  readonly label: string;
  readonly subject: CommandSubject;
  readonly key: string;
  readonly fault?: true;
  mends?(args: CommandArgs): boolean;
  readonly params: readonly CommandParam[];
  readonly help: string;
  sentence(args: CommandArgs, message: string): string;
  name(args: CommandArgs, message: string): string;
  short?(args: CommandArgs): string;
  readonly then: string;
  readonly glyph?: Glyph;
  readonly verb?: string;
  suits?(thing: CommandTarget): boolean;
  problem?(args: CommandArgs): string | null;
  possible(world: World, args: CommandArgs): CommandRejection | null;
  apply(world: World, args: CommandArgs): void;
}

/** Declares a command: keeps the literal types of its id and its parameters. */
export function defineCommand<const Id extends string, const Params extends readonly CommandParam[]>(
  definition: Definition<Id, Params>,
): Definition<Id, Params> {
  return definition;
}
