/**
 * What the store is made of. Every part is made from `Parts` and finds the others there when it is called, never while it
 * is made: so none needs another before it exists, and their order is free.
 */
import type { StoreApi } from 'zustand';
import type { UrlSync } from './links/url-sync.ts';
import type { StoreEnvironment } from './environment.ts';
import type { Lessons, LessonActions } from './lessons/lessons.ts';
import type { PresentationActions } from './presentation/presentation.ts';
import type { BookmarkActions } from './commands/bookmarks.ts';
import type { BranchActions } from './commands/branches.ts';
import type { CommandActions } from './commands/commands.ts';
import type { EventList, EventListActions } from './commentary/event-list.ts';
import type { FramePublisher } from './run/frames.ts';
import type { QueryActions } from './run/queries.ts';
import type { Runs, RunActions } from './lifecycle/runs.ts';
import type { WorkerSession } from './run/session.ts';
import type { Scenarios, ScenarioActions } from './scenarios/scenarios.ts';
import type { StoryEditorActions } from './scenarios/story-editor.ts';
import type { SharingActions } from './sharing/sharing.ts';
import type { State } from './state.ts';
import type { Autosave } from './lifecycle/autosave.ts';
import type { RunCapture } from './lifecycle/run-capture.ts';
import type { SavedScenarioActions } from './storage/saved-scenarios.ts';
import type { DeviceStorage } from './storage/device-storage.ts';
import type { Player } from './playback/player.ts';
import type { PlaybackActions } from './playback/playback.ts';
import type { SearchActions } from './playback/search.ts';
import type { WritableLiveState } from './playback/state.ts';
import type { SeekActions } from './playback/seek.ts';
import type { Hint } from './commentary/hint.ts';
import type { Announcer } from './commentary/announcer.ts';
import type { Notices } from './notices/notices.ts';
import type { ViewSlice, ViewActions } from './view/view.ts';

export interface Parts {
  readonly environment: StoreEnvironment;
  readonly store: StoreApi<State>;
  readonly live: WritableLiveState;
  readonly notices: Notices;
  readonly storage: DeviceStorage;
  readonly session: WorkerSession;
  readonly frames: FramePublisher;
  readonly events: EventList;
  readonly runs: Runs;
  readonly runStorage: RunCapture;
  readonly reload: Autosave;
  readonly player: Player;
  readonly viewing: ViewSlice;
  readonly narration: Announcer;
  readonly hint: Hint;
  readonly scenarios: Scenarios;
  readonly lessons: Lessons;
  readonly address: UrlSync;
  readonly actions: Actions;
}

/** All that the page can ask for. */
export interface Actions
  extends
    PlaybackActions,
    SeekActions,
    SearchActions,
    CommandActions,
    BranchActions,
    BookmarkActions,
    RunActions,
    EventListActions,
    QueryActions,
    ViewActions,
    ScenarioActions,
    SavedScenarioActions,
    StoryEditorActions,
    LessonActions,
    SharingActions,
    PresentationActions {}
