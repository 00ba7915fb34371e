/**
 * The data of a live poll. The instructor's browser is the only place where results are kept. The relay server only
 * passes slides to the students' phones and their answers back, so it can restart at any time.
 */

/**
 * Identifies one round of voting on one question. It is unique within a poll, and a round that is reopened keeps its
 * id.
 */
export type RoundId = string;

/** What all phones show now. Each broadcast replaces the previous one. */
export interface PollBroadcast {
  /** The encoded slide, which the relay never reads. It is null while no slide is presented. */
  readonly slide: string | null;
  /** Null unless the slide is a question or its answer. */
  readonly question: BroadcastQuestion | null;
}

export interface BroadcastQuestion {
  /** The question's rounds so far, in order. Only the last one can be open. */
  readonly rounds: readonly RoundId[];
  readonly isOpen: boolean;
  /** The positions of the correct options. It is null until the instructor reveals the answer. */
  readonly correctOptions: readonly number[] | null;
}

export interface PollAnswer {
  /** A random id for one browser in one poll. It is not a secret, and cannot be used to answer for that browser. */
  readonly participant: string;
  readonly round: RoundId;
  /** The position of the chosen option. */
  readonly option: number;
  /** Increases with each answer of a participant. The highest version in a round counts, so resending is harmless. */
  readonly version: number;
  /**
   * The milliseconds since the student answered. It shows whether an answer that arrives late was given while the round
   * was open, without comparing clocks.
   */
  readonly age: number;
}
