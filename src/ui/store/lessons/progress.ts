/** What is known of the reader, on this device alone: how far each lesson was gone through, and what was answered. */
import { formatCsvCell, CSV_LINE_END } from '../csv.ts';
import type { SliceStore } from '../slice.ts';
import type { DeviceStorage } from '../storage/device-storage.ts';
import type { GivenAnswer, LessonProgress, LessonState } from './state.ts';

const KEY = 'progress';
const NOTHING: LessonProgress = { lessons: {}, answers: [] };
/** Older ones are forgotten: storage is bounded, and nobody reads on. */
const MOST_ANSWERS = 2000;

type Change = (progress: LessonProgress) => LessonProgress;

export interface ProgressTracker {
  /** Reads the stored progress into the state. Another tab may have changed it since the last call. */
  load(): void;
  /** Where to go on in a lesson: the step's id; '' for its start. */
  getResumeStep(lesson: string): string;
  recordStep(lesson: string, step: string, done: boolean): void;
  /** '' for no plan. */
  setPlan(plan: string): void;
  recordAnswer(answer: Omit<GivenAnswer, 'when'>): void;
  erase(): void;
}

interface Dependencies {
  readonly store: SliceStore<LessonState>;
  readonly storage: DeviceStorage;
}

export function createProgressTracker({ store, storage }: Dependencies): ProgressTracker {
  const { getState, setState } = store;
  /** What storage has not taken: where it is forbidden or full, all that was done since the page was opened. */
  let unkept: readonly Change[] = [];

  /** Another tab may have kept something since: each change is made to what is stored now. */
  const latest = (): LessonProgress =>
    unkept.reduce((progress, change) => change(progress), storage.load(KEY, readProgress) ?? NOTHING);

  function keep(change: Change): void {
    const before = latest();
    const progress = change(before);
    setState({ progress });
    if (progress === before) return;
    unkept = storage.save(KEY, progress) ? [] : [...unkept, change];
  }

  return {
    load: () => setState({ progress: storage.load(KEY, readProgress) ?? getState().progress }),
    getResumeStep: (lesson) => latest().lessons[lesson]?.step ?? '',
    recordStep: (lesson, step, ends) =>
      keep((progress) => {
        const before = progress.lessons[lesson];
        const done = ends || (before?.done ?? false);
        if (before?.step === step && before.done === done) return progress;
        return { ...progress, lessons: { ...progress.lessons, [lesson]: { step, done } } };
      }),
    setPlan: (plan) =>
      keep((progress) => {
        const { plan: before = '', ...rest } = progress;
        if (before === plan) return progress;
        return plan === '' ? rest : { ...rest, plan };
      }),
    recordAnswer(answer) {
      const given = { ...answer, when: new Date().toISOString() };
      keep((progress) => ({ ...progress, answers: [...progress.answers, given].slice(-MOST_ANSWERS) }));
    },
    erase() {
      unkept = [];
      setState({ progress: NOTHING });
      storage.remove(KEY);
    },
  };
}

/** Null when it is not what is kept here. */
function readProgress(value: unknown): LessonProgress | null {
  const { lessons, answers, plan } = fields(value);
  if (typeof lessons !== 'object' || lessons === null || !Array.isArray(answers)) return null;
  const read = Object.entries(lessons).filter(([id]) => id !== '__proto__');
  if (!read.every(([, one]) => isReached(one)) || !answers.every(isAnswer)) return null;
  const kept = { lessons: Object.fromEntries(read) as LessonProgress['lessons'], answers };
  return typeof plan === 'string' ? { ...kept, plan } : kept;
}

const fields = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {};

function isReached(value: unknown): boolean {
  const { step, done } = fields(value);
  return typeof step === 'string' && typeof done === 'boolean';
}

function isAnswer(value: unknown): value is GivenAnswer {
  const { question, right, given, misconception, when } = fields(value);
  return typeof right === 'boolean' && [question, given, misconception, when].every((text) => typeof text === 'string');
}

const COLUMNS = ['when', 'question', 'given', 'right', 'misconception'] as const;

/** The answers as a table for spreadsheets. */
export function formatResultsCsv(answers: readonly GivenAnswer[]): string {
  const lines = answers.map(({ when, question, given, right, misconception }) =>
    [when, question, given, right ? 'yes' : 'no', misconception].map(formatCsvCell).join(','),
  );
  return [COLUMNS.join(','), ...lines, ''].join(CSV_LINE_END);
}
