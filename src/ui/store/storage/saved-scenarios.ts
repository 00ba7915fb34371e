/** Scenarios that the reader saves on this device. Storage may be forbidden, full or broken: each answer says what came of it. */
import type { StorageLike } from '../environment.ts';
import { UNREADABLE_SUFFIX } from './device-storage.ts';

/** A scenario as text; every name is there once. */
export interface SavedScenario {
  readonly name: string;
  readonly text: string;
}

/** What the reader writes. Answers are '' where it was kept, else a sentence: nothing is lost silently. */
export interface SavedScenarioActions {
  /** By name; empty where there are none or none can be read. */
  fetchSavedScenarios(): Promise<readonly SavedScenario[]>;
  /**
   * In place of the one that has this name, if there is one. What another tab has kept under it since the last look gets
   * a number instead.
   */
  saveScenario(name: string, text: string): Promise<string>;
  /** Beside all others: where the title is taken, the name gets a number. */
  addScenario(title: string, text: string): Promise<{ readonly name: string; readonly problem: string }>;
  renameSavedScenario(name: string, to: string): Promise<string>;
  removeSavedScenario(name: string): Promise<string>;
  /** What is being written, through a reload; '' for nothing. */
  fetchDraft(): Promise<string>;
  saveDraft(text: string): Promise<string>;
}

const SAVED = 'raftarium.scenarios';
const DRAFT = 'raftarium.draft';
const LONGEST_NAME = 80;

const words = {
  full: 'Browser storage is full or unavailable. Download the scenario file to keep your work.',
  nameless: 'Enter a name for the scenario.',
  tooLong: `The name can be at most ${LONGEST_NAME} characters long.`,
  taken: (name: string) => `A saved scenario named “${name}” already exists.`,
  gone: (name: string) => `The saved scenario “${name}” no longer exists.`,
};

/** `storage` throws where it is forbidden. */
export function createSavedScenarios(storage: () => StorageLike): SavedScenarioActions {
  const saved = (): readonly SavedScenario[] =>
    guarded(() => {
      const text = storage().getItem(SAVED);
      const list = read(text);
      // What cannot be read is put aside: the next one that is saved would take its place.
      if (list === null) storage().setItem(`${SAVED}${UNREADABLE_SUFFIX}`, text!);
      return list ?? [];
    }, []);
  /** As this tab has last seen or written them. */
  let seen: readonly SavedScenario[] = [];
  const keep = (list: readonly SavedScenario[]): string =>
    guarded(() => {
      storage().setItem(SAVED, JSON.stringify(list.toSorted((a, b) => (a.name < b.name ? -1 : 1))));
      seen = list;
      return '';
    }, words.full);
  const without = (name: string) => saved().filter((one) => one.name !== name);
  const isSeen = ({ name, text }: SavedScenario) => seen.some((one) => one.name === name && one.text === text);

  return {
    fetchSavedScenarios: () => Promise.resolve((seen = saved())),
    saveScenario: (raw, text) => {
      const name = raw.trim();
      const list = saved();
      const taken = new Set(list.map((one) => one.name));
      const ofAnotherTab = list
        .filter((one) => one.name === name && one.text !== text && !isSeen(one))
        .map((one) => ({ name: freeName(name, taken), text: one.text }));
      return Promise.resolve(nameProblem(name) || keep([...without(name), { name, text }, ...ofAnotherTab]));
    },
    addScenario: (title, text) => {
      const list = saved();
      const name = freeName(title, new Set(list.map((one) => one.name)));
      return Promise.resolve({ name, problem: keep([...list, { name, text }]) });
    },
    renameSavedScenario: (name, raw) => {
      const to = raw.trim();
      const one = saved().find((scenario) => scenario.name === name);
      if (one === undefined) return Promise.resolve(words.gone(name));
      if (to !== name && saved().some((scenario) => scenario.name === to)) return Promise.resolve(words.taken(to));
      return Promise.resolve(nameProblem(to) || keep([...without(name), { name: to, text: one.text }]));
    },
    removeSavedScenario: (name) => Promise.resolve(keep(without(name))),
    fetchDraft: () => Promise.resolve(guarded(() => storage().getItem(DRAFT) ?? '', '')),
    saveDraft: (text) =>
      Promise.resolve(
        guarded(() => {
          if (text === '') storage().removeItem(DRAFT);
          else storage().setItem(DRAFT, text);
          return '';
        }, words.full),
      ),
  };
}

function freeName(title: string, taken: ReadonlySet<string>): string {
  for (let n = 1; ; n++) {
    const number = n === 1 ? '' : ` (${n})`;
    const name = `${title.slice(0, LONGEST_NAME - number.length).trim()}${number}`;
    if (!taken.has(name)) return name;
  }
}

function nameProblem(name: string): string {
  if (name === '') return words.nameless;
  return name.length > LONGEST_NAME ? words.tooLong : '';
}

/** Null for what is no list of scenarios. */
function read(text: string | null): SavedScenario[] | null {
  const value: unknown = guarded(() => JSON.parse(text ?? '[]') as unknown, null);
  return Array.isArray(value) && value.every(isSaved) ? value : null;
}

function isSaved(value: unknown): value is SavedScenario {
  if (typeof value !== 'object' || value === null) return false;
  const { name, text } = value as Partial<Record<string, unknown>>;
  return typeof name === 'string' && typeof text === 'string';
}

function guarded<T>(act: () => T, otherwise: T): T {
  try {
    return act();
  } catch {
    return otherwise;
  }
}
