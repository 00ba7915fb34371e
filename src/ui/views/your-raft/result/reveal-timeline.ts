import { createContext } from 'react';

/** Scrolls the panel with the timeline into view. It follows the cards that link to it, so it can be off the screen. */
export const RevealTimelineContext = createContext<() => void>(() => undefined);
