/** Writes links that people can read. All that is needed to say in the address what is shown, so it is in the first picture. */
import type { PresetId } from '../sim/options.ts';
import { LOOK } from './look.ts';
import { placeText } from './place.ts';
import type { Look, Place } from './types.ts';

export const CLUSTER = 'cluster';
export const LESSONS = 'lessons';
export const GAME = 'break-it';
export const EXPERIMENT = 'experiment';

/** `#figure-8?at=1.288.2&view=space-time`. */
export function writeScenarioLink(name: string, place: Place | null, look: Look): string {
  const at = place === null ? [] : [`at=${placeText(place)}`];
  const looks = LOOK.flatMap(({ key, name }) => (look[key] === undefined ? [] : [`${name}=${look[key]}`]));
  return withQuery(name, [...at, ...looks]);
}

/** `#cluster?seed=7&servers=9`, and `&options=etcd` where they are not the paper's. */
export const writeCluster = (seed: number, servers: number, preset: PresetId = 'paper'): string =>
  withQuery(CLUSTER, [`seed=${seed}`, `servers=${servers}`, ...(preset === 'paper' ? [] : [`options=${preset}`])]);

/** `#lesson/losing-a-leader/acked`; `step` '': where the reader stopped. */
export const writeLesson = (lesson: string, step: string): string =>
  step === '' ? `#lesson/${lesson}` : `#lesson/${lesson}/${step}`;

/** `#lessons`: the list of them. */
export const writeLessons = (): string => `#${LESSONS}`;

/** `#experiment`: its page. */
export const writeExperiment = (): string => `#${EXPERIMENT}`;

const withQuery = (name: string, parts: readonly string[]) =>
  parts.length === 0 ? `#${name}` : `#${name}?${parts.join('&')}`;
