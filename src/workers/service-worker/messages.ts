/**
 * The message with which the page tells a waiting service worker to activate, after the user has accepted the update.
 */
export const SKIP_WAITING_MESSAGE = 'take over';
