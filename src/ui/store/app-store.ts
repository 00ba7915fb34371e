/** Puts the store together out of its parts, around whatever environment it is given. */
import { create, type StoreApi, type UseBoundStore } from 'zustand';
import { createUrlSync } from './links/url-sync.ts';
import type { StoreEnvironment } from './environment.ts';
import { createLessons } from './lessons/lessons.ts';
import { loadProgress } from './lessons/progress.ts';
import type { Parts } from './parts.ts';
import { createPresentation } from './presentation/presentation.ts';
import { createBookmarks } from './commands/bookmarks.ts';
import { createBranches } from './commands/branches.ts';
import { createCommands } from './commands/commands.ts';
import { createEventList } from './commentary/event-list.ts';
import { createFramePublisher } from './run/frames.ts';
import { createQueries } from './run/queries.ts';
import { createRuns } from './lifecycle/runs.ts';
import { createWorkerSession } from './run/session.ts';
import { loadCompletedScenarios } from './scenarios/completion.ts';
import { createScenarios } from './scenarios/scenarios.ts';
import { createStoryEditor } from './scenarios/story-editor.ts';
import { createSharing } from './sharing/sharing.ts';
import { initialState, type State } from './state.ts';
import { persistPreferences } from './preferences.ts';
import { createAutosave } from './lifecycle/autosave.ts';
import { createRunCapture } from './lifecycle/run-capture.ts';
import { createSavedScenarios } from './storage/saved-scenarios.ts';
import { createDeviceStorage } from './storage/device-storage.ts';
import { createPlayer } from './playback/player.ts';
import { createPlayback } from './playback/playback.ts';
import { createSearch } from './playback/search.ts';
import { createLiveState } from './playback/state.ts';
import { createSeek } from './playback/seek.ts';
import { createHint } from './commentary/hint.ts';
import { createAnnouncer } from './commentary/announcer.ts';
import { createNotices } from './notices/notices.ts';
import { createView } from './view/view.ts';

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
