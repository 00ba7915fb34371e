/**
 * What a lesson is: data. It leads through the runs of one or more scenarios and stops before what matters: the reader
 * predicts, watches, says what was seen, and only then is told (docs: README). Times and moments are never written here:
 * a marker is the label of a step of the scenario.
 */
import type { MultipleChoiceQuestion, WrongAnswerFeedback } from '../../formats/multiple-choice.ts';
import type { ClaimId } from '../../model-checker/claims/index.ts';
import type { Index, ServerId } from '../../raft/core/types.ts';
import type { Moment } from '../../history/index.ts';
import type { CommandArgs, OptionId, Run, SettingId } from '../../sim/index.ts';
import type { ConditionName } from '../../sim/conditions/index.ts';
import type { MessageRef } from '../../formats/scenario/index.ts';

/** Parts of the syllabus, in teaching order. */
export type SyllabusPartId =
  | 'first-steps'
  | 'elections'
  | 'replication'
  | 'safety'
  | 'partitions'
  | 'loss'
  | 'availability'
  | 'snapshots'
  | 'membership'
  | 'clients';

export interface SyllabusPart {
  readonly id: SyllabusPartId;
  readonly title: string;
  /** What it is about, in one sentence. */
  readonly goal: string;
}

export interface Lesson {
  /** Stands in links for ever: lower case, digits and hyphens. */
  readonly id: string;
  readonly part: SyllabusPartId;
  readonly title: string;
  /** What the reader will be able to tell. */
  readonly goal: string;
  /** A common false belief, as a clause or a sentence. It is shown under "Common misconception". */
  readonly misconception: string;
  /** 2 to 8. */
  readonly minutes: number;
  readonly sections: readonly string[];
  /** For whoever teaches it. */
  readonly teacher: string;
  /** By names of this lesson's own; the first is where it begins. */
  readonly runs: Readonly<Record<string, LessonRunSource | InlineLessonRun>>;
  readonly steps: readonly LessonStep[];
  /** Ids of the quiz items that it answers; they are asked at its end, and again two lessons later. */
  readonly quiz: readonly string[];
}

/** A scenario of the library, or the text of a scenario file that only this lesson needs. */
export type LessonRunSource = { readonly scenario: string } | { readonly text: string };

/** A run as it is, and the moments that steps may name. */
export interface InlineLessonRun {
  readonly title: string;
  readonly run: Run;
  readonly markers: Readonly<Record<RunMarker, Moment>>;
}

/** The label of a step of the scenario, just after it was done; or `start` or `end`. */
export type RunMarker = string;

export interface LessonStep {
  /** Within the lesson; stands in links for ever. */
  readonly id: string;
  /** Servers (S3), terms (term 4) and rules (RV-3) are drawn as such. */
  readonly text: string;
  /** Which of the lesson's runs; without it that of the step before. */
  readonly run?: string;
  /** The run plays to there and waits. Without it, it stays where it is. */
  readonly at?: RunMarker;
  /** Cut: it stands there at once, where the way is long and says nothing new. */
  readonly jump?: boolean;
  /** What to look at. */
  readonly highlight?: readonly LessonHighlight[];
  /** How it is best seen; without it as the step before, at first `timeline`. */
  readonly shows?: LessonView;
  /** What is asked before the run goes on. */
  readonly question?: LessonQuestion;
  /** What the reader does with his own hands, in a run that is his. */
  readonly task?: LessonTask;
  /** Shows two futures side by side: the run, and the same with its broken rule on, or with this option on. */
  readonly compare?: 'rule' | OptionId;
  /** Once its task is done: the whole story of what happened last, as Why? tells it. */
  readonly why?: boolean;
  /** A page of its own that goes further: a button of the step opens it. */
  readonly page?: 'experiment';
  /** For the lecturer's own window. */
  readonly speakerNotes?: string;
  /** What its words say of all runs of Raft; none where "always" and "never" are meant of this run. */
  readonly claims?: readonly ClaimId[];
}

export type LessonView = 'timeline' | 'spaceTime' | 'logs';

export type LessonHighlight =
  | { readonly kind: 'server'; readonly server: ServerId }
  /** Of the messages in flight. */
  | { readonly kind: 'message'; readonly message: MessageRef }
  | { readonly kind: 'entry'; readonly server: ServerId; readonly index: Index }
  | { readonly kind: 'log'; readonly server: ServerId };

export interface LessonQuestion {
  readonly text: string;
  readonly prompt: AnswerPrompt;
  readonly hint?: string;
  /** Once the answer is locked in, the run goes on up to and with this: the decisive event. */
  readonly until: RunMarker;
  /**
   * What did you see? Asked after a wrong answer, and of a class, before anything is explained; a wrong look brings a
   * slow replay. Null only where the question is a scenario's own.
   */
  readonly observation: MultipleChoiceQuestion | null;
  /** The author withheld the solution, so the question ends as soon as it is answered. */
  readonly ungraded?: true;
  /** Why the right answer is right. */
  readonly because: string;
  /** The event that proves it: the last one at this marker; without it that of `until`. */
  readonly proof?: RunMarker;
}

/** How it is answered: on the picture where that is possible. */
export type AnswerPrompt =
  /** Two to four options. Each wrong one names its misconception; the question explains the right one. */
  | ({ readonly kind: 'choice' } & Pick<MultipleChoiceQuestion, 'answers'>)
  /** Click the servers: all of `right`, and no other. */
  | ({ readonly kind: 'server'; readonly right: readonly ServerId[] } & WrongAnswers<ServerId | readonly ServerId[]>)
  /** Click a message in flight; any of `right` will do. */
  | { readonly kind: 'message'; readonly right: readonly MessageRef[]; readonly otherwise: WrongAnswerFeedback }
  /** Click an entry of a log; any of `right` will do. */
  | {
      readonly kind: 'entry';
      readonly right: readonly { readonly server: ServerId; readonly index: Index }[];
      readonly otherwise: WrongAnswerFeedback;
    }
  /** Write the terms that a server's log will have, such as 1 1 4. */
  | ({ readonly kind: 'log'; readonly server: ServerId; readonly right: string } & WrongAnswers<string>)
  | ({ readonly kind: 'number'; readonly right: number; readonly unit: string } & WrongAnswers<number>);

/** What wrong answers say of whoever gives them; `otherwise` for those that are not foreseen. */
interface WrongAnswers<Answer> {
  readonly wrong?: readonly ({ readonly answer: Answer } & WrongAnswerFeedback)[];
  readonly otherwise: WrongAnswerFeedback;
}

export interface LessonTask {
  /** "Double-click S1." */
  readonly instruction: string;
  /** It is done when this holds, of `sim/conditions`, looked at since the step began. */
  readonly until: { readonly condition: ConditionName; readonly args: CommandArgs };
  /** After some time without it. */
  readonly hint: string;
  /** Told once it is done: why that happened. */
  readonly because?: string;
  /** The network settings that the task needs, shown below it. */
  readonly settings?: readonly SettingId[];
}

/** What was answered; by the whole class: no single answer. */
export type LessonAnswer =
  | { readonly kind: 'choice'; readonly option: number }
  | { readonly kind: 'server'; readonly servers: readonly ServerId[] }
  | { readonly kind: 'message'; readonly message: MessageRef }
  | { readonly kind: 'entry'; readonly server: ServerId; readonly index: Index }
  | { readonly kind: 'log'; readonly log: string }
  | { readonly kind: 'number'; readonly number: number }
  /** Hands counted for each option, in their order; the class is told what is right like anybody else. */
  | { readonly kind: 'hands'; readonly hands: readonly number[] };

/** Lessons in an order for an occasion: "A class of 50 minutes". */
export interface Playlist {
  readonly id: string;
  readonly title: string;
  readonly goal: string;
  readonly minutes: number;
  readonly lessons: readonly string[];
}
