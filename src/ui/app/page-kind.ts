/** The URL decides whether a window shows the app, a student's poll page or the speaker notes. */

/** The inline script in index.html can't import this function, so it has a copy of the pattern. */
export const isJoinLink = (): boolean => /^#join([/?]|$)/i.test(window.location.hash);

/** The name of the presentation that this window shows the notes of, if it is a speaker notes window. */
export const getNotesWindowPresentationName = (): string | undefined =>
  /[?&]speaker=(\w*)/.exec(window.location.search)?.[1];
