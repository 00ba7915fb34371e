/** How a term looks: one of eight hues by its number, and a rim that tells which round of eight it is (design §3.2). */

/** The slot 1-8 of a term's colours (`data-term`), 0 for term 0, which has no colour. */
export function termColorSlot(term: number): number {
  return term === 0 ? 0 : ((term - 1) % 8) + 1;
}

/** Rims outside a bullet: none for terms up to 8, one for 9-16, two from 17 on, where the number decides alone. */
export function termRimCount(term: number): 0 | 1 | 2 {
  if (term <= 8) return 0;
  return term <= 16 ? 1 : 2;
}

/**
 * The term in whose colours a message is drawn. A pre-vote names the term that it asks about, and nobody has begun that one
 * (PV-1, PV-3): it belongs to the one before.
 */
export function colorTermOfMessage(kind: string, term: number): number {
  return kind === 'preVoteRequest' || kind === 'preVoteGranted' ? Math.max(0, term - 1) : term;
}
