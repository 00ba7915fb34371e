/**
 * The event list, newest first. The worker stores the events, and this slice fetches the visible rows. During playback
 * the list grows by at most four rows a second. It is frozen while it has the pointer or the focus, and newer rows
 * wait.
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
  freezeEventList(frozen: boolean): void;
}

export interface EventList {
  readonly actions: EventListActions;
  /** Updates the list immediately after a command or a seek, unless the list is frozen. */
  refresh(): void;
}

/** The number of rows per query, which keeps a reply smaller than a frame. */
const PAGE_SIZE = 24;
const MAX_ROWS = 480;
/** The real time between two new rows during playback. */
const ROW_INTERVAL_MS = 250;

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
  let frozen = false;
  let lastRowAt = -Infinity;
  /**
   * The ids of the latest request for the newest rows and of the latest reply. Replies to older requests are ignored.
   */
  let lastRequestId = 0;
  let lastReplyId = 0;
  /** The total number of events in the last reply, and how many events matched the filter up to the top row. */
  let lastTotal = -1;
  let shownMatching = 0;
  let epoch = -1;

  const update = (changes: Partial<EventListState>) => setState({ eventList: { ...getState().eventList, ...changes } });

  async function query(before: EventsQuery['before']) {
    const { eventList, epoch: requestEpoch } = getState();
    const { filter, server } = eventList;
    const reply = await session.request({ type: 'getEvents', query: { filter, server, before, limit: PAGE_SIZE } });
    const { eventList: now, epoch: current } = getState();
    if (!reply?.ok || requestEpoch !== current) return null;
    return now.filter === filter && now.server === server ? reply.value : null;
  }

  /** Adds at most `maxAdded` rows at the top. The others count as waiting. */
  async function fetchNewest(maxAdded: number): Promise<void> {
    const requestId = ++lastRequestId;
    const page = await query(Infinity);
    if (requestId !== lastRequestId) return;
    lastReplyId = requestId;
    if (page !== null) showNewest(page, maxAdded);
  }

  function showNewest({ rows: newest, matching, total }: EventPage, maxAdded: number): void {
    const { eventList, epoch: current } = getState();
    const { rows: before } = eventList;
    const top = before[0]?.id ?? -1;
    const wentBack = top >= total;
    const isReset = current !== epoch || before.length === 0;
    epoch = current;
    lastTotal = total;
    const fresh = newest.filter((row) => row.id > top);
    const isContiguous = fresh.length < newest.length || fresh.length === matching;
    // After a seek backward, a frozen list drops only the rows that are now in the future.
    const past = frozen && wentBack && !isReset ? before.filter(({ id }) => id < total) : [];
    if (past.length > 0) {
      shownMatching = matching;
      return update({ rows: past, matching, total, waiting: 0 });
    }
    if (isReset || wentBack || (maxAdded >= fresh.length && !isContiguous)) {
      shownMatching = matching;
      return update({ rows: newest, matching, total, waiting: 0 });
    }
    // The list must have no gaps, so add the oldest of the new rows first.
    const added = isContiguous ? fresh.slice(Math.max(0, fresh.length - maxAdded)) : [];
    shownMatching += added.length;
    const rows = added.length === 0 ? before : [...added, ...before].slice(0, MAX_ROWS);
    update({ rows, matching, total, waiting: Math.max(0, matching - shownMatching) });
  }

  const isShown = ({ panelOpen, panelTab, phoneView }: State) =>
    (panelOpen && panelTab === 'events') || phoneView === 'events';
  const refresh = () => void fetchNewest(frozen ? 0 : Infinity);
  subscribe((state, before) => {
    const stopped = before.playing && !state.playing;
    if (stopped || (isShown(state) && !isShown(before))) refresh();
  });

  frames.onAfterFrame(() => {
    if (!live.playing && isShown(getState())) refresh();
  });
  player.onTick((realTime) => {
    const state = getState();
    if (realTime - lastRowAt < ROW_INTERVAL_MS || lastRequestId !== lastReplyId || !isShown(state)) return;
    if (state.events <= lastTotal && state.eventList.waiting === 0) return;
    lastRowAt = realTime;
    void fetchNewest(frozen ? 0 : 1);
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
      const page = await query(oldest.id);
      const { rows: now } = getState().eventList;
      if (page !== null && now.at(-1) === oldest) update({ rows: [...now, ...page.rows].slice(0, 2 * MAX_ROWS) });
    },
    showWaitingEvents: () => void fetchNewest(Infinity),
    freezeEventList(on) {
      frozen = on;
    },
  };

  return { actions, refresh };
}
