/**
 * What a scenario is once its file has been read (`file/` says how a file looks): a cluster as it begins, steps that
 * are taken when their moment comes, and what must be true. Times are integer microseconds of simulated time.
 */
import type { AnswerOption, MultipleChoiceQuestion } from '../multiple-choice.ts';
import type { ScenarioMetadata } from './metadata.ts';
import type { Moment } from '../../history/index.ts';
import type { CommandArgs, EventId, Micros, Run } from '../../sim/index.ts';
import type { ServerId } from '../../raft/core/types.ts';
import type { ExpectationName } from './expectations/index.ts';

export interface Scenario extends ScenarioMetadata {
  /** The run before anything was done: it has no commands. */
  readonly start: Run;
  readonly steps: readonly ScenarioStep[];
  /** What is true at the end. */
  readonly expect: readonly ScenarioExpectation[];
}

/** Wait, act, then say, ask and expect; each may be missing. */
export interface ScenarioStep {
  /** Null: at once, after the step before it. */
  readonly wait: StepWait | null;
  readonly action: StepAction | null;
  /** What there is to see here; '' for nothing. */
  readonly note: string;
  readonly question: ScenarioQuestion | null;
  /** What lessons call the moment just after it, unique among steps; '' for nothing. */
  readonly label: string;
  readonly expect: readonly ScenarioExpectation[];
}

export type StepWait =
  /** The time, after so many events taken at that very instant (0: before them all). */
  | { readonly kind: 'at'; readonly at: Micros; readonly after: number }
  /** So long after the step before it. */
  | { readonly kind: 'later'; readonly by: Micros }
  /** Until a condition of `sim/conditions` holds; a scenario that waits longer than `within` has failed. */
  | { readonly kind: 'until'; readonly condition: string; readonly args: CommandArgs; readonly within: Micros };

/** A command of `sim/commands`, or a verb of `verbs/` that stands for several of them. */
export interface StepAction {
  readonly verb: string;
  readonly args: StepActionArgs;
}
export type StepActionArgs = Readonly<Record<string, StepActionValue>>;
export type StepActionValue = CommandArgs[string] | readonly ServerId[] | MessageRef;

/** A message in flight by what it is: of several the one that was sent first. */
export interface MessageRef {
  readonly type:
    | 'RequestVote'
    | 'RequestVoteResponse'
    | 'AppendEntries'
    | 'AppendEntriesResponse'
    | 'InstallSnapshot'
    | 'InstallSnapshotResponse'
    | 'PreVote'
    | 'PreVoteResponse'
    | 'TimeoutNow'
    | 'ReadIndex'
    | 'ReadIndexResponse'
    | 'ClientRequest'
    | 'ClientAnswer';
  readonly from: ServerId;
  readonly to: ServerId;
  /** Which client is at one end; without it any. */
  readonly client?: number;
}

/** A question that the reader answers before the scenario continues. Links and saved runs contain it too. */
export interface ScenarioQuestion extends MultipleChoiceQuestion {
  readonly answers: readonly ScenarioAnswer[];
  /** The label of the later step that decides it, or `end`; '' for the next step that says or asks something. */
  readonly until: string;
}

/** The fields of an option that a scenario can set. A saved run must have all of them. */
export type ScenarioAnswer = Required<Pick<AnswerOption, 'text' | 'right' | 'because'>>;

/** One fact that must hold, of the registry `expectations/`. `value` is as the file has it, validated. */
export interface ScenarioExpectation {
  readonly name: ExpectationName;
  readonly value: unknown;
}

/** A scenario that was played: the run that it is, and where its steps came to lie. */
export interface ScenarioResult {
  readonly run: Run;
  readonly end: Moment;
  readonly story: readonly StoryStep[];
  /** The moments of labelled steps, just after them, by their labels; without those that were not reached. */
  readonly markers: Readonly<Record<string, Moment>>;
  /** Steps that were refused or waited in vain, and expectations that do not hold; empty when all is well. */
  readonly failures: readonly ScenarioFailure[];
}

/** A step that says or asks something, and when. */
export interface StoryStep {
  /** Position in `steps`, from 0. */
  readonly index: number;
  /** Just after it was done. */
  readonly moment: Moment;
  readonly note: string;
  readonly question: ScenarioQuestion | null;
}

export interface ScenarioFailure {
  /** Position in `steps`, from 0; -1 for what was expected of the end. */
  readonly step: number;
  /** Where in the file it is written, such as steps, 3, expect, log, S2; empty for nowhere. */
  readonly path: readonly (string | number)[];
  /** What was expected and what is, as a sentence. */
  readonly problem: string;
  readonly event: EventId;
}
