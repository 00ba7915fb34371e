import type { EventId } from '../../../../sim/state/types.ts';
import { actions, type Explanation, type ExplanationQuery } from '../../../store/index.ts';

/** Nothing is selected or asked: the key event that happened last. */
export const LATEST_KEY_EVENT = 'latest';

export async function loadExplanation(about: ExplanationQuery | typeof LATEST_KEY_EVENT): Promise<Explanation | null> {
  if (about !== LATEST_KEY_EVENT) return actions.fetchExplanation(about);
  const row = await actions.fetchLatestKeyEvent();
  return row && actions.fetchExplanation({ about: 'event', event: row.id });
}

/** One step back along the reasons: the one before the event in question; null when it began the story. */
export const previousCause = ({ causes }: Explanation): EventId | null => causes.at(-2)?.row.id ?? null;

/** One step on: the first that it led to so far. */
export const firstEffect = ({ effects }: Explanation): EventId | null => effects[0]?.id ?? null;
