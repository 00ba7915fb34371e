/** Reads links that people can read, and type: a scenario of the library by its name, a fresh cluster, a step of a lesson. */
import { formatList } from '../../../sim/util/english.ts';
import { OPTION_IDS, type PresetId, PRESETS } from '../../../sim/settings/options.ts';
import { editDistance } from '../../../sim/util/spelling.ts';
import { VIEW_STATE_FIELDS } from '../view-state.ts';
import { parsePosition } from './position.ts';
import { VIEW_STATE_READERS } from '../view-state-reader.ts';
import type { ParsedLink } from '../types.ts';
import { linkMessages } from '../messages.ts';
import { CLUSTER_PATH, EXPERIMENT_PATH, GAME_PATH, LESSONS_PATH } from './writer.ts';

/** By its id, and that of the step. */
const LESSON = /^lesson\/([a-z0-9-]{1,64})(?:\/([a-z0-9-]{1,64}))?$/;
const BOUNDS = { seed: [0, 0xffff_ffff], servers: [1, 51] } as const;

const CLUSTER_PARAMETERS = [...Object.keys(BOUNDS), 'options'];
const SCENARIO_PARAMETERS = ['at', ...VIEW_STATE_FIELDS.map((part) => part.name)];
/** Words of scenario files. Left alone like a stranger's, they would open another cluster than the one that was meant. */
const OF_FILES = ['preset', ...OPTION_IDS.map((id) => id.toLowerCase())];
/** What means something in one link or another; that of a lesson has its step behind a `/`. */
const MEANT = [...CLUSTER_PARAMETERS, ...SCENARIO_PARAMETERS, ...OF_FILES, 'step'];

/** `text` has been through `cleanUpHash`. */
export function parseReadableLink(text: string): ParsedLink | { readonly problem: string } {
  // Others add their parts behind a second `?`, or behind an `&` where there is no `?` yet.
  const [path = '', ...query] = text.split(/[?&]/);
  const name = path.replace(/\/$/, '').toLowerCase();
  const parts = query.filter((part) => part !== '' && !isStrange(part));
  if (name === LESSONS_PATH) return { kind: 'lessons' };
  if (name === GAME_PATH) return { kind: 'game' };
  if (name === EXPERIMENT_PATH) return { kind: 'experiment' };
  const [, lesson, step = ''] = LESSON.exec(name) ?? [];
  if (lesson !== undefined && parts.length === 0) return { kind: 'lesson', lesson, step };
  if (/^lesson([^\w-]|$)/.test(name)) return { problem: linkMessages.badLesson(shorten(text)) };
  if (!/^[a-z][a-z0-9-]{0,63}$/.test(name)) return { problem: linkMessages.unknownForm(shorten(text)) };
  const allowed = name === CLUSTER_PATH ? CLUSTER_PARAMETERS : SCENARIO_PARAMETERS;
  const given = new Map<string, string>();
  for (const part of parts) {
    const [key, value] = split(part);
    if (!allowed.includes(key)) return { problem: linkMessages.unknownName(shorten(part), allowed) };
    if (given.has(key)) return { problem: linkMessages.twice(key) };
    given.set(key, value);
  }
  return name === CLUSTER_PATH ? readCluster(given) : readScenario(name, given);
}

/** Others add parts of their own to links, as `fbclid`. What is a word of ours, perhaps misspelt, is none of them. */
function isStrange(part: string): boolean {
  const [key] = split(part);
  // What others add may be very long.
  const isMisspelt = (ours: string) => Math.abs(key.length - ours.length) <= 1 && editDistance(key, ours) <= 1;
  const isOurs = (ours: string) => key === ours || (ours.length > 3 && (key.startsWith(ours) || isMisspelt(ours)));
  return /^[a-z_][\w-]*$/.test(key) && !MEANT.some(isOurs);
}

function readCluster(given: ReadonlyMap<string, string>): ParsedLink | { problem: string } {
  const known: { seed?: number; servers?: number; preset?: PresetId } = {};
  for (const name of ['seed', 'servers'] as const) {
    const text = given.get(name);
    if (text === undefined) continue;
    const [low, high] = BOUNDS[name];
    // `Number` alone would take '', ' 5' and '1e3'.
    const number = /^\d{1,10}$/.test(text) ? Number(text) : -1;
    if (number < low || number > high) return { problem: linkMessages.badNumber(name, low, high, shorten(text)) };
    known[name] = number;
  }
  const options = given.get('options');
  if (options === undefined) return { kind: 'cluster', ...known };
  const preset = PRESETS.find(({ id, label }) => [id, label.toLowerCase()].includes(options.toLowerCase()));
  if (preset !== undefined) return { kind: 'cluster', ...known, preset: preset.id };
  const allowed = PRESETS.map(({ id }) => id);
  return { problem: linkMessages.badValue('options', formatList(allowed, 'or'), shorten(options)) };
}

function readScenario(name: string, given: ReadonlyMap<string, string>): ParsedLink | { problem: string } {
  const at = given.get('at');
  const place = at === undefined ? null : parsePosition(at);
  if (at !== undefined && place === null)
    return { problem: linkMessages.badValue('at', linkMessages.aTime, shorten(at)) };
  const look: Record<string, unknown> = {};
  for (const { key, name: word } of VIEW_STATE_FIELDS) {
    const { allowed, defaults = [], read } = VIEW_STATE_READERS[key];
    const text = given.get(word);
    if (text === undefined || defaults.includes(text.toLowerCase())) continue;
    const value = read(text);
    if (value === undefined) return { problem: linkMessages.badValue(word, allowed, shorten(text)) };
    look[key] = value;
  }
  return { kind: 'scenario', name, place, look };
}

function split(part: string): [key: string, value: string] {
  const at = part.indexOf('=');
  return at < 0 ? [part.toLowerCase(), ''] : [part.slice(0, at).toLowerCase(), part.slice(at + 1)];
}

const shorten = (text: string): string => (text.length > 40 ? `${text.slice(0, 40)}…` : text);
