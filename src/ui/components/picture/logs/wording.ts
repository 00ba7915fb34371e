import { createContext } from 'react';
import type { placeEntryTexts } from '../../../geometry/picture/logs/entry-texts.ts';

/** Replaces the words of the logs, for a text that has not introduced Raft's own yet. */
export const LogWordingContext = createContext<{
  readonly indexTitle: string;
  readonly placeEntryTexts: typeof placeEntryTexts;
} | null>(null);
