/** What the page tells a newer version that waits: take over, the reader wants it. */
export const SKIP_WAITING_MESSAGE = 'take over';
