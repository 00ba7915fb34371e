/** The descriptive fields of a scenario, which the library cards and the scenario player show. */
export interface ScenarioMetadata {
  readonly title: string;
  /** What the student learns from the scenario. */
  readonly goal: string;
  /** A false belief that the scenario disproves; '' if there is none. */
  readonly misconception: string;
  /** Why the misconception is wrong. */
  readonly correction: string;
  /** Tasks for the student, one line each. */
  readonly tasks: readonly string[];
  readonly instructorNotes: string;
  /** How long the scenario takes; 0 if the file doesn't say. */
  readonly minutes: number;
  /** The relevant sections of the paper or dissertation, such as "§5.4.2". */
  readonly sections: readonly string[];
  /** The view that the scenario's slides show by default. */
  readonly shows: 'timeline' | 'logs';
}

/** In a file, only the title is required, and the instructor notes are called `teacher`. */
export interface FileMetadata extends Partial<Omit<ScenarioMetadata, 'instructorNotes'>> {
  readonly title: string;
  readonly teacher?: string;
}

/** Extracts the metadata from a file or from a parsed scenario, and fills in the defaults. */
export const readMetadata = (source: FileMetadata | ScenarioMetadata): ScenarioMetadata => ({
  title: source.title,
  goal: source.goal ?? '',
  misconception: source.misconception ?? '',
  correction: source.correction ?? '',
  tasks: source.tasks ?? [],
  instructorNotes: 'instructorNotes' in source ? source.instructorNotes : (source.teacher ?? ''),
  minutes: source.minutes ?? 0,
  sections: source.sections ?? [],
  shows: source.shows === 'logs' ? 'logs' : 'timeline',
});
