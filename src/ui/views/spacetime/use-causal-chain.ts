/** The causes and effects of the selection, which the diagram highlights. */
import { useEffect, useMemo, useState } from 'react';
import type { EventRow } from '../../../history/describe/types.ts';
import {
  actions,
  type Explanation,
  type ExplanationQuery,
  type Selection,
  type TimelineMessage,
  useStore,
} from '../../store/index.ts';
import { whyQueryFor } from '../../components/why-query.ts';
import { useWorkerQuery } from '../../hooks/use-worker-query.ts';

export interface HighlightedChain {
  /** The selected event, or the event that explains a selected message. */
  readonly event: EventRow | null;
  /** The causes, the effects and the event itself, by event id. */
  readonly events: ReadonlyMap<number, EventRow>;
  /** The ids of the chain's messages that are still in flight. */
  readonly inFlight: ReadonlySet<number>;
}

export function useCausalChain(): HighlightedChain | null {
  const selection = useStore((state) => state.selection);
  const query = useMemo(() => chainQueryFor(selection), [selection]);
  const explanation = useWorkerQuery(actions.fetchExplanation, query);
  return useMemo(() => (explanation ? highlightedChainOf(explanation, selection) : null), [explanation, selection]);
}

/** Returns the query for the selection's causes and effects, or null. A server has none: its row shows its history. */
export const chainQueryFor = (selection: Selection): ExplanationQuery | null =>
  selection.kind === 'server' ? null : whyQueryFor(selection);

export function highlightedChainOf(explanation: Explanation, selection: Selection): HighlightedChain | null {
  const { event, causes, effects, inFlight } = explanation;
  if (event === null) return null;
  const rows = [...causes.map(({ row }) => row), event, ...effects];
  const inFlightIds = selection.kind === 'message' ? [selection.message] : inFlight.map(({ message }) => message);
  return { event, events: new Map(rows.map((row) => [row.id, row])), inFlight: new Set(inFlightIds) };
}

/** Whether a message is in the chain: it connects two of the chain's events, or is one of its messages in flight. */
export const isInChain = (
  { events, inFlight }: HighlightedChain,
  { id, sendEventId, endEventId }: TimelineMessage,
): boolean => inFlight.has(id) || (events.has(sendEventId) && events.has(endEventId));

/** The maximum numbers of events to fetch in one batch and to keep cached. */
const MAX_BATCH = 24;
const MAX_CACHED = 400;

/** Fetches the descriptions of some events (their rows in the Events list), and returns those that have loaded so far. */
export function useEventRows(events: readonly number[]): ReadonlyMap<number, EventRow> {
  // Start a new cache when another run or branch is shown.
  const historyVersion = useStore((state) => state.historyVersion);
  const [cache, setCache] = useState({ historyVersion, rows: NO_ROWS });
  const rows = cache.historyVersion === historyVersion ? cache.rows : NO_ROWS;
  const missingIds = events
    .filter((event) => !rows.has(event))
    .slice(0, MAX_BATCH)
    .join(' ');
  useEffect(() => {
    if (missingIds === '') return undefined;
    let isCurrent = true;
    void Promise.all(missingIds.split(' ').map((event) => actions.fetchEvent(Number(event)))).then((replies) => {
      const loadedRows = replies.filter((row) => row !== null);
      if (isCurrent && loadedRows.length > 0)
        setCache((previousCache) => {
          const keptRows =
            previousCache.historyVersion === historyVersion ? [...previousCache.rows].slice(-MAX_CACHED) : [];
          return { historyVersion, rows: new Map([...keptRows, ...loadedRows.map((row) => [row.id, row] as const)]) };
        });
    });
    return () => {
      isCurrent = false;
    };
  }, [missingIds, historyVersion]);
  return rows;
}

const NO_ROWS: ReadonlyMap<number, EventRow> = new Map();
