import { Button } from '../../../kit/controls/index.ts';
import { formatCount } from '../../../../narration/index.ts';
import { actions, useStore, type EventListState, type State } from '../../../store/index.ts';
import { NextEvents } from '../next-events/NextEvents.tsx';
import { EventList } from './EventList.tsx';
import styles from './EventsTab.module.css';

const labels = {
  filters: 'Filter events',
  filter: { key: 'Key', all: 'All', faults: 'Faults', refused: 'Rejected' },
  only: (id: number) => `Only S${id}`,
  count: (matching: string, total: string) => `${matching} of ${total}`,
  newer: (count: string) => `${count} newer`,
  nothing: 'Nothing has happened yet.',
  none: {
    key: 'No key events yet.',
    all: 'No events yet.',
    faults: 'No faults in this run.',
    refused: 'Nothing has been rejected in this run.',
  },
  noneAt: (id: number) => `S${id} has no matching events.`,
  showAll: 'Show all',
} as const;

/**
 * The Events tab. The list freezes while it has the pointer or the focus, and a button above it counts the newer
 * events.
 */
export function EventsTab() {
  const feed = useStore((state) => state.eventList);
  const selected = useStore((state) => (state.selection.kind === 'event' ? state.selection.event : -1));
  return (
    <>
      <NextEvents />
      <Filters feed={feed} />
      <div
        className={styles.list}
        onPointerEnter={(event) => event.pointerType === 'mouse' && actions.freezeEventList(true)}
        onPointerLeave={(event) => actions.freezeEventList(event.currentTarget.contains(document.activeElement))}
        onFocus={() => actions.freezeEventList(true)}
        onBlur={(event) => {
          if (!event.currentTarget.contains(event.relatedTarget)) actions.freezeEventList(false);
        }}
      >
        {feed.waiting > 0 && (
          <Button className={styles.newer} onClick={actions.showWaitingEvents}>
            {labels.newer(formatCount(feed.waiting))}
          </Button>
        )}
        {feed.rows.length === 0 ? <Empty feed={feed} /> : <EventList feed={feed} selected={selected} />}
      </div>
    </>
  );
}

const FILTERS = Object.keys(labels.filter) as EventListState['filter'][];
/** Returns the server for the "Only S1" button: the server being filtered on, or otherwise the selected one, or 0. */
const selectServer = (state: State) =>
  state.eventList.server !== 0
    ? state.eventList.server
    : state.selection.kind === 'server'
      ? state.selection.server
      : 0;

function Filters({ feed }: { feed: EventListState }) {
  const server = useStore(selectServer);
  const isOn = feed.server !== 0;
  return (
    <div className={styles.filters} role="group" aria-label={labels.filters}>
      {FILTERS.map((filter) => (
        <Button
          key={filter}
          className={styles.filter}
          aria-pressed={feed.filter === filter}
          onClick={() => actions.setEventFilter(filter, feed.server)}
        >
          {labels.filter[filter]}
        </Button>
      ))}
      {server !== 0 && (
        <Button
          className={styles.filter}
          aria-pressed={isOn}
          onClick={() => actions.setEventFilter(feed.filter, isOn ? 0 : server)}
        >
          {labels.only(server)}
        </Button>
      )}
      <span className={styles.count}>{labels.count(formatCount(feed.matching), formatCount(feed.total))}</span>
    </div>
  );
}

function Empty({ feed }: { feed: EventListState }) {
  if (feed.total === 0) return <p className={styles.empty}>{labels.nothing}</p>;
  const isFiltered = feed.filter !== 'all' || feed.server !== 0;
  return (
    <div className={styles.empty}>
      <p>{feed.server === 0 ? labels.none[feed.filter] : labels.noneAt(feed.server)}</p>
      {isFiltered && <Button onClick={() => actions.setEventFilter('all', 0)}>{labels.showAll}</Button>}
    </div>
  );
}
