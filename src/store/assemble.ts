/** Puts the store together out of its parts, around whatever environment it is given. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import { createUrlSync } from './address/address.ts';
import type { StoreEnvironment } from './environment.ts';
import { createLessons } from './lessons/lessons.ts';
import { loadProgress } from './lessons/progress.ts';
import type { Parts } from './parts.ts';
import { createPresentation } from './presenting/presenting.ts';
import { createBookmarks } from './run/bookmarks.ts';
import { createBranches } from './run/branches.ts';
import { createCommands } from './run/commands.ts';
import { createEventList } from './run/events.ts';
import { createFramePublisher } from './run/frames.ts';
import { createQueries } from './run/questions.ts';
import { createRuns } from './run/runs.ts';
import { createWorkerSession } from './run/session.ts';
import { loadCompletedScenarios } from './scenarios/done.ts';
import { createScenarios } from './scenarios/scenarios.ts';
import { createStoryEditor } from './scenarios/telling.ts';
import { createSharing } from './sharing/sharing.ts';
import { initialState, type State } from './state.ts';
import { persistPreferences } from './storage/preferences.ts';
import { createAutosave } from './storage/reload.ts';
import { createRunCapture } from './storage/run.ts';
import { createSavedScenarios } from './storage/scenarios.ts';
import { createDeviceStorage } from './storage/storage.ts';
import { createPlayer } from './time/player.ts';
import { createPlayback } from './time/playing.ts';
import { createSearch } from './time/searching.ts';
import { createLiveState } from './time/state.ts';
import { createSeek } from './time/travelling.ts';
import { createHint } from './view/hint.ts';
import { createAnnouncer } from './view/narration.ts';
import { createNotices } from './view/notices.ts';
import { createView } from './view/viewing.ts';

export interface AppStore extends Parts {
  readonly store: UseBoundStore<StoreApi<State>>;
  /** Once, when the page is there: reads what is stored, starts the worker and the run. */
  start(): void;
}

export function createAppStore(environment: StoreEnvironment): AppStore {
  const store = create<State>()(() => ({ ...initialState }));
  const parts = { environment, store, live: createLiveState() } as AppStore;

  const runs = createRuns(parts);
  const events = createEventList(parts);
  const viewing = createView(parts);
  const scenarios = createScenarios(parts);
  const lessons = createLessons(parts);

  return Object.assign(parts, {
    notices: createNotices(parts),
    storage: createDeviceStorage(parts),
    session: createWorkerSession(parts),
    frames: createFramePublisher(parts),
    events,
    runs,
    runStorage: createRunCapture(parts),
    reload: createAutosave(parts),
    player: createPlayer(parts),
    viewing,
    narration: createAnnouncer(parts),
    hint: createHint(parts),
    scenarios,
    lessons,
    address: createUrlSync(parts),
    actions: {
      ...createPlayback(parts),
      ...createSeek(parts),
      ...createSearch(parts),
      ...createCommands(parts),
      ...createBranches(parts),
      ...createBookmarks(parts),
      ...createQueries(parts),
      ...createSavedScenarios(environment.storage),
      ...createStoryEditor(parts),
      ...createSharing(parts),
      ...createPresentation(parts),
      ...runs,
      ...events,
      ...viewing,
      ...scenarios,
      ...lessons,
    },
    start: () => start(parts),
  });
}

function start(parts: Parts): void {
  const { environment, store, player, reload } = parts;
  store.setState({ reducedMotion: environment.prefersReducedMotion(), embedded: environment.embedded() });
  for (const load of [persistPreferences, loadCompletedScenarios, loadProgress]) load(parts);
  reload.recall();
  environment.onLeave(reload.save);
  environment.onVisibilityChange(() => (environment.hidden() ? reload.save() : player.wake()));
  parts.actions.presentAgain();
  parts.address.begin();
}
