/** The scenarios that the user saves on this device, and the editor's draft. */
import type { StorageLike } from '../environment.ts';
import { UNREADABLE_SUFFIX } from './device-storage.ts';

/** A scenario's source text under a unique name. */
export interface SavedScenario {
  readonly name: string;
  readonly text: string;
}

/**
 * The methods that write resolve with '' on success and otherwise with an error message, so no work is lost silently.
 */
export interface SavedScenarioActions {
  /** Returns the scenarios sorted by name, or an empty list if they can't be read. */
  fetchSavedScenarios(): Promise<readonly SavedScenario[]>;
  /**
   * Overwrites any scenario with this name. If another tab has saved a version that this tab hasn't seen, that version
   * is kept under a numbered name.
   */
  saveScenario(name: string, text: string): Promise<string>;
  /** Never overwrites: if the title is taken, a number is added to the name. */
  addScenario(title: string, text: string): Promise<{ readonly name: string; readonly problem: string }>;
  renameSavedScenario(name: string, to: string): Promise<string>;
  removeSavedScenario(name: string): Promise<string>;
  /** Returns the editor's draft, or '' if there is none. */
  fetchDraft(): Promise<string>;
  saveDraft(text: string): Promise<string>;
}

const SCENARIOS_KEY = 'raftarium.scenarios';
const DRAFT_KEY = 'raftarium.draft';
const MAX_NAME_LENGTH = 80;

const errorText = {
  full: 'Browser storage is full or unavailable. Download the scenario file to keep your work.',
  nameless: 'Enter a name for the scenario.',
  tooLong: `The name can be at most ${MAX_NAME_LENGTH} characters long.`,
  taken: (name: string) => `A saved scenario named “${name}” already exists.`,
  gone: (name: string) => `The saved scenario “${name}” no longer exists.`,
};

/** `storage` throws if storage is blocked. */
export function createSavedScenarios(storage: () => StorageLike): SavedScenarioActions {
  const saved = (): readonly SavedScenario[] =>
    guarded(() => {
      const text = storage().getItem(SCENARIOS_KEY);
      const list = read(text);
      // Back up unreadable data, because the next save would overwrite it.
      if (list === null) storage().setItem(`${SCENARIOS_KEY}${UNREADABLE_SUFFIX}`, text!);
      return list ?? [];
    }, []);
  /** The scenarios as this tab last read or wrote them. */
  let seen: readonly SavedScenario[] = [];
  const write = (list: readonly SavedScenario[]): string =>
    guarded(() => {
      storage().setItem(SCENARIOS_KEY, JSON.stringify(list.toSorted((a, b) => (a.name < b.name ? -1 : 1))));
      seen = list;
      return '';
    }, errorText.full);
  const without = (name: string) => saved().filter((entry) => entry.name !== name);
  const isSeen = ({ name, text }: SavedScenario) => seen.some((entry) => entry.name === name && entry.text === text);

  return {
    fetchSavedScenarios: () => Promise.resolve((seen = saved())),
    saveScenario: (raw, text) => {
      const name = raw.trim();
      const list = saved();
      const taken = new Set(list.map((entry) => entry.name));
      const fromOtherTab = list
        .filter((entry) => entry.name === name && entry.text !== text && !isSeen(entry))
        .map((entry) => ({ name: freeName(name, taken), text: entry.text }));
      return Promise.resolve(nameProblem(name) || write([...without(name), { name, text }, ...fromOtherTab]));
    },
    addScenario: (title, text) => {
      const list = saved();
      const name = freeName(title, new Set(list.map((entry) => entry.name)));
      return Promise.resolve({ name, problem: write([...list, { name, text }]) });
    },
    renameSavedScenario: (name, raw) => {
      const to = raw.trim();
      const entry = saved().find((scenario) => scenario.name === name);
      if (entry === undefined) return Promise.resolve(errorText.gone(name));
      if (to !== name && saved().some((scenario) => scenario.name === to)) return Promise.resolve(errorText.taken(to));
      return Promise.resolve(nameProblem(to) || write([...without(name), { name: to, text: entry.text }]));
    },
    removeSavedScenario: (name) => Promise.resolve(write(without(name))),
    fetchDraft: () => Promise.resolve(guarded(() => storage().getItem(DRAFT_KEY) ?? '', '')),
    saveDraft: (text) =>
      Promise.resolve(
        guarded(() => {
          if (text === '') storage().removeItem(DRAFT_KEY);
          else storage().setItem(DRAFT_KEY, text);
          return '';
        }, errorText.full),
      ),
  };
}

function freeName(title: string, taken: ReadonlySet<string>): string {
  for (let n = 1; ; n++) {
    const number = n === 1 ? '' : ` (${n})`;
    const name = `${title.slice(0, MAX_NAME_LENGTH - number.length).trim()}${number}`;
    if (!taken.has(name)) return name;
  }
}

function nameProblem(name: string): string {
  if (name === '') return errorText.nameless;
  return name.length > MAX_NAME_LENGTH ? errorText.tooLong : '';
}

/** Returns null if the text is not a valid list of scenarios. */
function read(text: string | null): SavedScenario[] | null {
  const value: unknown = guarded(() => JSON.parse(text ?? '[]') as unknown, null);
  return Array.isArray(value) && value.every(isSaved) ? value : null;
}

function isSaved(value: unknown): value is SavedScenario {
  if (typeof value !== 'object' || value === null) return false;
  const { name, text } = value as Partial<Record<string, unknown>>;
  return typeof name === 'string' && typeof text === 'string';
}

function guarded<T>(operation: () => T, fallback: T): T {
  try {
    return operation();
  } catch {
    return fallback;
  }
}
