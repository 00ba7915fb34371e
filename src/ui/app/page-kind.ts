/** The URL decides whether a window shows the app, a student's poll page or the speaker notes. */

export const isJoinLink = (): boolean => /^#join([/?]|$)/i.test(window.location.hash);

/** The name of the presentation that this window shows the notes of, if it is a speaker notes window. */
export const getNotesWindowPresentationName = (): string | undefined =>
  /[?&]speaker=(\w*)/.exec(window.location.search)?.[1];
