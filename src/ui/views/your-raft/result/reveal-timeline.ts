import { createContext } from 'react';

/** Scrolls the panel with the timeline into view. The panel is below the cards, so it can be off the screen. */
export const RevealTimelineContext = createContext<() => void>(() => undefined);
