/**
 * What the store is made of. Every part is made from `Parts` and finds the others there when it is called, never while it
 * is made: so none needs another before it exists, and their order is free.
 */
import type { StoreApi } from 'zustand';
import type { UrlSync } from './address/address.ts';
import type { StoreEnvironment } from './environment.ts';
import type { Lessons, LessonActions } from './lessons/lessons.ts';
import type { PresentationActions } from './presenting/presenting.ts';
import type { BookmarkActions } from './run/bookmarks.ts';
import type { BranchActions } from './run/branches.ts';
import type { CommandActions } from './run/commands.ts';
import type { EventList, EventListActions } from './run/events.ts';
import type { FramePublisher } from './run/frames.ts';
import type { QueryActions } from './run/questions.ts';
import type { Runs, RunActions } from './run/runs.ts';
import type { WorkerSession } from './run/session.ts';
import type { Scenarios, ScenarioActions } from './scenarios/scenarios.ts';
import type { StoryEditorActions } from './scenarios/telling.ts';
import type { SharingActions } from './sharing/sharing.ts';
import type { State } from './state.ts';
import type { Autosave } from './storage/reload.ts';
import type { RunCapture } from './storage/run.ts';
import type { SavedScenarioActions } from './storage/scenarios.ts';
import type { DeviceStorage } from './storage/storage.ts';
import type { Player } from './time/player.ts';
import type { PlaybackActions } from './time/playing.ts';
import type { SearchActions } from './time/searching.ts';
import type { WritableLiveState } from './time/state.ts';
import type { SeekActions } from './time/travelling.ts';
import type { Hint } from './view/hint.ts';
import type { Announcer } from './view/narration.ts';
import type { Notices } from './view/notices.ts';
import type { ViewSlice, ViewActions } from './view/viewing.ts';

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
