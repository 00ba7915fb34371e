/** The Teach page's card for starting and ending a live poll, and for its results. */
export function LivePollCard() {
  return null;
}
