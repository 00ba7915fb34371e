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
  /** Notes for the teacher. */
  readonly teacher: string;
  readonly minutes: number;
  /** The relevant sections of the paper or dissertation, such as "§5.4.2". */
  readonly sections: readonly string[];
  /** Whether the scenario's preview shows the timeline or the final logs. */
  readonly shows: 'timeline' | 'logs';
}

/** In a file, only the title is required. */
export type FileMetadata = Pick<ScenarioMetadata, 'title'> & Partial<ScenarioMetadata>;

export const readMetadata = (file: FileMetadata): ScenarioMetadata => ({
  title: file.title,
  goal: file.goal ?? '',
  misconception: file.misconception ?? '',
  correction: file.correction ?? '',
  tasks: file.tasks ?? [],
  teacher: file.teacher ?? '',
  minutes: file.minutes ?? 0,
  sections: file.sections ?? [],
  shows: file.shows === 'logs' ? 'logs' : 'timeline',
});
