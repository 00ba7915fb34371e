/** Writes links that people can read. All that is needed to say in the address what is shown, so it is in the first picture. */
import type { PresetId } from '../../../sim/settings/options.ts';
import { VIEW_STATE_FIELDS } from '../view-state.ts';
import { formatPosition } from './position.ts';
import type { LinkViewState, LinkPosition } from '../types.ts';

export const CLUSTER_PATH = 'cluster';
export const LESSONS_PATH = 'lessons';
export const GAME_PATH = 'break-it';
export const EXPERIMENT_PATH = 'experiment';

/** `#figure-8?at=1.288.2&view=space-time`. */
export function writeScenarioLink(name: string, place: LinkPosition | null, look: LinkViewState): string {
  const at = place === null ? [] : [`at=${formatPosition(place)}`];
  const looks = VIEW_STATE_FIELDS.flatMap(({ key, name }) => (look[key] === undefined ? [] : [`${name}=${look[key]}`]));
  return withQuery(name, [...at, ...looks]);
}

/** `#cluster?seed=7&servers=9`, and `&options=etcd` where they are not the paper's. */
export const writeClusterLink = (seed: number, servers: number, preset: PresetId = 'paper'): string =>
  withQuery(CLUSTER_PATH, [`seed=${seed}`, `servers=${servers}`, ...(preset === 'paper' ? [] : [`options=${preset}`])]);

/** `#lesson/losing-a-leader/acked`; `step` '': where the reader stopped. */
export const writeLessonLink = (lesson: string, step: string): string =>
  step === '' ? `#lesson/${lesson}` : `#lesson/${lesson}/${step}`;

/** `#lessons`: the list of them. */
export const writeCatalogLink = (): string => `#${LESSONS_PATH}`;

/** `#experiment`: its page. */
export const writeExperimentLink = (): string => `#${EXPERIMENT_PATH}`;

const withQuery = (name: string, parts: readonly string[]) =>
  parts.length === 0 ? `#${name}` : `#${name}?${parts.join('&')}`;
