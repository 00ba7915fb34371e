/** A longer run gets no automatic slides or panels. */
export const MAX_STORY_EVENTS = 100_000;
