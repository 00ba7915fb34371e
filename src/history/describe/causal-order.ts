/** Puts an event's outcomes in the order in which they happen. Elsewhere, the most important one comes first. */
import type { EventOutcome } from './outcome.ts';

/** The server's reaction to the input itself comes between these two lists. */
const FIRST: readonly EventOutcome['what'][] = [
  'writesDisk',
  'clientReceivesResponse',
  'adoptsTerm',
  'followsLeader',
  'abortsTransfer',
  'transfersLeadership',
  'countsPreVote',
  'startsPreVote',
  'startsElection',
  'countsVote',
  'becomesLeader',
  'receivesHeartbeat',
  'deletesEntries',
  'countsReplica',
];
const LAST: readonly EventOutcome['what'][] = [
  'learnsConfiguration',
  'keepsConfiguration',
  'commits',
  'learnsCommit',
  'skipsCommand',
  'applies',
  'respondsToClient',
  'beginsCatchUpRound',
  'finishesCatchUp',
  'appendsConfiguration',
  'stepsDownAfterRemoval',
  'forgetsVote',
  'servesRead',
  'repliesToReadIndexRequest',
  'rejectsRead',
  'compacts',
];

export function inCausalOrder(outcomes: readonly EventOutcome[]): readonly EventOutcome[] {
  const configuration = outcomes.find((outcome) => outcome.what === 'appendsConfiguration');
  function rankOf(outcome: EventOutcome): number {
    // A leader that is the only voter commits the configuration entry that it has just appended.
    const commitsNewEntry = outcome.what === 'commits' && outcome.lastIndex >= (configuration?.index ?? Infinity);
    if (commitsNewEntry) return LAST.indexOf('appendsConfiguration') + 0.5;
    if (FIRST.includes(outcome.what)) return FIRST.indexOf(outcome.what) - FIRST.length - 1;
    return LAST.indexOf(outcome.what);
  }
  return outcomes.toSorted((a, b) => rankOf(a) - rankOf(b));
}
