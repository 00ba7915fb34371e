/** Of what is selected: what brought it about and what came of it, as the diagram marks it. */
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
  /** The event in question; null for a message that flies, which is marked alone. */
  readonly event: EventRow | null;
  /** Causes and effects, with the event itself. */
  readonly events: ReadonlyMap<number, EventRow>;
  /** Messages that it waits for. */
  readonly inFlight: ReadonlySet<number>;
}

export function useCausalChain(): HighlightedChain | null {
  const selection = useStore((state) => state.selection);
  const question = useMemo(() => chainQueryFor(selection), [selection]);
  const explanation = useWorkerQuery(actions.fetchExplanation, question);
  return useMemo(() => (explanation ? highlightedChainOf(explanation, selection) : null), [explanation, selection]);
}

/** A server is no event: its story would be that of its role, which the diagram shows anyway. */
export const chainQueryFor = (selection: Selection): ExplanationQuery | null =>
  selection.kind === 'server' ? null : whyQueryFor(selection);

export function highlightedChainOf(explanation: Explanation, selection: Selection): HighlightedChain | null {
  const { event, causes, effects, inFlight } = explanation;
  if (event === null) return null;
  const rows = [...causes.map(({ row }) => row), event, ...effects];
  const flying = selection.kind === 'message' ? [selection.message] : inFlight.map(({ message }) => message);
  return { event, events: new Map(rows.map((row) => [row.id, row])), inFlight: new Set(flying) };
}

/** Whether a message is part of the story: it led from one of its events to another, or is still under way from it. */
export const isInChain = ({ events, inFlight }: HighlightedChain, { id, sentBy, endedBy }: TimelineMessage): boolean =>
  inFlight.has(id) || (events.has(sentBy) && events.has(endedBy));

/** Rows asked for at once, and kept. */
const MOST = 24;
const KEPT = 400;

/** The rows of some events, as far as they have come. */
export function useEventRows(events: readonly number[]): ReadonlyMap<number, EventRow> {
  const epoch = useStore((state) => state.epoch);
  const [known, setKnown] = useState({ epoch, rows: NO_ROWS });
  const rows = known.epoch === epoch ? known.rows : NO_ROWS;
  const missing = events
    .filter((event) => !rows.has(event))
    .slice(0, MOST)
    .join(' ');
  useEffect(() => {
    if (missing === '') return undefined;
    let wanted = true;
    void Promise.all(missing.split(' ').map((event) => actions.fetchEvent(Number(event)))).then((answers) => {
      const found = answers.filter((row) => row !== null);
      if (wanted && found.length > 0)
        setKnown((before) => {
          const old = before.epoch === epoch ? [...before.rows].slice(-KEPT) : [];
          return { epoch, rows: new Map([...old, ...found.map((row) => [row.id, row] as const)]) };
        });
    });
    return () => {
      wanted = false;
    };
  }, [missing, epoch]);
  return rows;
}

const NO_ROWS: ReadonlyMap<number, EventRow> = new Map();
