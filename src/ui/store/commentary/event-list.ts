/**
 * The list of events, newest first. The worker keeps the events; this asks for the rows that are shown. While playing
 * it grows by at most four rows a second, and it never moves under a pointer or a focus: what is newer waits on top.
 */
import type { EventPage } from '../../../history/queries/event-list.ts';
import type { ServerId } from '../../../raft/core/types.ts';
import type { EventsQuery } from '../../../workers/simulation/protocol.ts';
import type { Player } from '../playback/player.ts';
import type { FramePublisher } from '../run/frames.ts';
import type { LiveState } from '../run/live.ts';
import type { WorkerSession } from '../run/session.ts';
import type { RunState } from '../run/state.ts';
import type { SliceStore } from '../slice.ts';
import type { ViewState } from '../view/state.ts';
import type { CommentaryState, EventListState } from './state.ts';

export interface EventListActions {
  setEventFilter(filter: EventListState['filter'], server: ServerId): void;
  showOlderEvents(): void;
  showWaitingEvents(): void;
  freezeEventList(held: boolean): void;
}

export interface EventList {
  readonly actions: EventListActions;
  /** Something was done or shown: up to date at once, unless the reader is at the list. */
  refresh(): void;
}

/** Rows of one query: an answer stays below the size of a frame. */
const PAGE = 24;
const MOST_ROWS = 480;
/** Wall milliseconds for one row. */
const PER_ROW = 250;

type State = ViewState & RunState & CommentaryState;

interface Dependencies {
  readonly store: SliceStore<State>;
  readonly live: LiveState;
  readonly session: Pick<WorkerSession, 'request'>;
  readonly frames: Pick<FramePublisher, 'onAfterFrame'>;
  readonly player: Pick<Player, 'onTick'>;
}

export function createEventList({ store, live, session, frames, player }: Dependencies): EventList {
  const { getState, setState, subscribe } = store;
  let held = false;
  let lastRowAt = -Infinity;
  /** Questions for the newest rows: the last one asked, and the last one answered. Only the last one counts. */
  let asked = 0;
  let answered = 0;
  /** Events taken when the newest rows were last seen, and how many matched when the top row was the newest. */
  let seen = -1;
  let shownMatching = 0;
  let epoch = -1;

  const update = (changes: Partial<EventListState>) => setState({ eventList: { ...getState().eventList, ...changes } });

  async function query(before: EventsQuery['before']) {
    const { eventList, epoch: askedIn } = getState();
    const { filter, server } = eventList;
    const reply = await session.request({ type: 'getEvents', query: { filter, server, before, limit: PAGE } });
    const { eventList: now, epoch: current } = getState();
    if (!reply?.ok || askedIn !== current) return null;
    return now.filter === filter && now.server === server ? reply.value : null;
  }

  /** `most`: how many rows may be added on top; the others wait. */
  async function askNewest(most: number): Promise<void> {
    const turn = ++asked;
    const answer = await query(Infinity);
    if (turn !== asked) return;
    answered = turn;
    if (answer !== null) showNewest(answer, most);
  }

  function showNewest({ rows: newest, matching, total }: EventPage, most: number): void {
    const { eventList, epoch: current } = getState();
    const { rows: before } = eventList;
    const top = before[0]?.id ?? -1;
    const wentBack = top >= total;
    const anew = current !== epoch || before.length === 0;
    epoch = current;
    seen = total;
    const fresh = newest.filter((row) => row.id > top);
    const whole = fresh.length < newest.length || fresh.length === matching;
    // What lies ahead of the present is not listed. Whoever is at the list keeps the other rows under his hand.
    const past = held && wentBack && !anew ? before.filter(({ id }) => id < total) : [];
    if (past.length > 0) {
      shownMatching = matching;
      return update({ rows: past, matching, total, waiting: 0 });
    }
    if (anew || wentBack || (most >= fresh.length && !whole)) {
      shownMatching = matching;
      return update({ rows: newest, matching, total, waiting: 0 });
    }
    // Rows follow each other without a gap, so what can be added is the oldest of what is newer.
    const added = whole ? fresh.slice(Math.max(0, fresh.length - most)) : [];
    shownMatching += added.length;
    const rows = added.length === 0 ? before : [...added, ...before].slice(0, MOST_ROWS);
    update({ rows, matching, total, waiting: Math.max(0, matching - shownMatching) });
  }

  const isShown = ({ panelOpen, panelTab, phoneView }: State) =>
    (panelOpen && panelTab === 'events') || phoneView === 'events';
  const refresh = () => void askNewest(held ? 0 : Infinity);
  subscribe((state, before) => {
    const stopped = before.playing && !state.playing;
    if (stopped || (isShown(state) && !isShown(before))) refresh();
  });

  frames.onAfterFrame(() => {
    if (!live.playing && isShown(getState())) refresh();
  });
  player.onTick((wall) => {
    const state = getState();
    if (wall - lastRowAt < PER_ROW || asked !== answered || !isShown(state)) return;
    if (state.events <= seen && state.eventList.waiting === 0) return;
    lastRowAt = wall;
    void askNewest(held ? 0 : 1);
  });

  const actions: EventListActions = {
    setEventFilter(filter, server) {
      update({ filter, server, rows: [], waiting: 0 });
      refresh();
    },
    async showOlderEvents() {
      const { rows } = getState().eventList;
      const oldest = rows.at(-1);
      if (!oldest) return;
      const answer = await query(oldest.id);
      const { rows: now } = getState().eventList;
      if (answer !== null && now.at(-1) === oldest) update({ rows: [...now, ...answer.rows].slice(0, 2 * MOST_ROWS) });
    },
    showWaitingEvents: () => void askNewest(Infinity),
    freezeEventList(on) {
      held = on;
    },
  };

  return { actions, refresh };
}
