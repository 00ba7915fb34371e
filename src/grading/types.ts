/** The data of grading: files go in, submissions are found in them, and each submission gets a row of the report. */

export interface SubmittedFile {
  /** The path inside the folder that was chosen, with `/` as the separator. It is '' for pasted text. */
  readonly path: string;
  /** Reading this field may throw. A file above the size limit may have only its start here. */
  readonly bytes: Uint8Array;
  /** The size of the whole file, if it can differ from the length of `bytes`. */
  readonly size?: number;
}

export type SubmittedContent =
  /**
   * A URL fragment such as `#submission/1...`, `#1...` or `#figure-8?at=0.05`, which opens the submission in the web
   * app.
   */
  | { readonly kind: 'link'; readonly link: string }
  /** The text of a scenario file, a trace or a run. */
  | { readonly kind: 'file'; readonly text: string }
  | { readonly kind: 'missing'; readonly problem: string };

/** A student's identity in a learning management system (LMS). */
export interface LmsStudent {
  readonly lms: 'blackboard' | 'canvas' | 'moodle';
  /**
   * The id is unique only within one LMS. Moodle's ids, and Canvas's anonymous ids, also differ for each assignment. An
   * ambiguous file name from Canvas gives an id such as "12 or 10090".
   */
  readonly id: string;
  /** Only the submissions downloaded from Canvas say whether they were late. */
  readonly isLate: boolean;
}

/** What a list of submissions says about a student's identity. The student may have typed it, so it can be wrong. */
export interface ListedIds {
  /** The LMS's own id, or ''. The list doesn't say which LMS it belongs to. */
  readonly lmsId: string;
  /** Student numbers, logins and email addresses, which only a gradebook can translate. */
  readonly others: readonly string[];
}

export interface FoundSubmission {
  /** The student's name according to the list of submissions or the file name, or ''. */
  readonly name: string;
  readonly student?: LmsStudent | undefined;
  readonly listedIds?: ListedIds | undefined;
  /** The file and line, such as `list.csv:4`. */
  readonly source: string;
  readonly content: SubmittedContent;
}

export interface Grade {
  /** `passed` means full credit. An `unreadable` submission has a score of 0, but was not graded. */
  readonly status: 'passed' | 'failed' | 'unreadable';
  readonly score: number;
  readonly maxScore: number;
  /** One or more sentences that explain the score. */
  readonly reason: string;
  /** One of `ITEM_MARKS` for each task, level or lesson's question. Earlier releases stored none for an instructor's task. */
  readonly marks?: string | undefined;
  /** Set if the task asks for an explanation. `maxPoints` is part of `maxScore`. */
  readonly explanation?: { readonly text: string; readonly maxPoints: number } | undefined;
}

export interface BoardGrade extends Grade {
  /** The help that the student took. */
  readonly notes: readonly string[];
}

export interface GradeRow extends Grade {
  /** Never empty: it falls back to the name in the link, and then to the source. */
  readonly name: string;
  readonly student?: LmsStudent | undefined;
  readonly listedIds?: ListedIds | undefined;
  /** When the student chose "Hand in", by the student's clock. Files and plain links to runs don't say. */
  readonly submittedAt?: number | undefined;
  /** A hash of that time and the work. Two links that differ only in the name have the same one. */
  readonly workId?: string | undefined;
  /** For a task, a hash of that time and only the moves. Rows that version 1.2 or earlier stored lack it. */
  readonly movesId?: string | undefined;
  /** What the instructor gave for the explanation. Set it with `withPoints`, which updates `score`. */
  readonly points?: number | undefined;
  /** For a stored row, the `answerKeyId` of the assignment that it was graded with. Earlier releases didn't store it. */
  readonly gradedWith?: string | undefined;
  /** For a stored row, the `STEPS_REVISION` that it was graded with. Version 1.1.0 and earlier didn't store it. */
  readonly stepsRevision?: number | undefined;
  readonly source: string;
  /** The URL fragment that opens the submission, or '' if it is not a readable link. */
  readonly link: string;
  /** Remarks for the instructor that don't affect the score. */
  readonly notes: readonly string[];
}
