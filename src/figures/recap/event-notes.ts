/** What a server did in one event, apart from changing its log or its commitIndex. */
import type { EventOutcome } from '../../history/describe/outcome.ts';
import { stateLostIn } from '../../history/steps/restart.ts';
import type { SimEvent } from '../../sim/state/types.ts';
import { recapNote, resultNote } from '../still/notes.ts';
import type { RecapNote } from '../still/types.ts';

export const COMMAND_NOTES: Readonly<Record<string, string>> = {
  crash: 'crashes',
  restart: 'restarts',
  pause: 'pauses',
  stall: 'stalls',
  resume: 'resumes',
};

/** Names the state that a server has lost when it restarts, or returns ''. */
export function forgettingText(event: SimEvent): string {
  if (event.command?.name !== 'restart' || event.rejection !== null) return '';
  const { vote, term } = stateLostIn(event);
  return term === null ? (vote === null ? '' : 'forgets its vote') : `forgets term ${term}`;
}

export function eventNotes(event: SimEvent, outcomes: readonly EventOutcome[]): readonly RecapNote[] {
  const status = COMMAND_NOTES[event.command?.name ?? ''];
  const forgetting = forgettingText(event);
  return [
    ...(status ? [recapNote('status', status === 'crashes' ? 'fault' : 'event', status)] : []),
    ...(status === 'restarts' && event.after!.volatile.commitIndex < event.before!.volatile.commitIndex
      ? [recapNote('commitIndex', 'state', `commitIndex resets to ${event.after!.volatile.commitIndex}`)]
      : []),
    ...(forgetting ? [recapNote('other', 'fault', forgetting)] : []),
    // The most important outcome comes last, so that it replaces the others with its topic.
    ...outcomes.toReversed().flatMap((outcome) => actionNote(outcome) ?? resultNote(outcome, event.server) ?? []),
  ];
}

function actionNote(outcome: EventOutcome): RecapNote | null {
  switch (outcome.what) {
    case 'adoptsTerm':
      return outcome.previousRole === 'leader' ? recapNote('role', 'event', 'steps down') : null;
    case 'stepsDownOnRequest':
      return recapNote('role', 'event', 'steps down');
    case 'stepsDownWithoutQuorum':
      return recapNote('role', 'event', 'steps down: no majority', 'steps down');
    case 'stepsDownAfterRemoval':
      return recapNote('role', 'event', 'steps down: not a voter', 'steps down');
    case 'forgetsVote':
      return recapNote('other', 'fault', 'forgets its vote');
    case 'compacts':
      return recapNote('other', 'event', 'takes a snapshot');
    case 'transfersLeadership':
      return recapNote('other', 'event', `starts a transfer to S${outcome.to}`);
    case 'abortsTransfer':
      return recapNote('other', 'rejection', 'aborts the transfer');
    case 'delaysMembershipChange':
      return recapNote('other', 'rejection', 'delays the change');
    case 'abortsChange':
      return recapNote('other', 'rejection', 'aborts the change');
    case 'cannotCommitOlderTerm':
      return recapNote(
        'commit',
        'rejection',
        `can’t advance commitIndex: entry ${outcome.index} is from term ${outcome.term}`,
        'can’t advance commitIndex',
      );
    case 'rejectsRead':
      return recapNote('client', 'rejection', `rejects C${outcome.client}’s read`);
    case 'servesRead':
      return recapNote('client', 'event', `serves C${outcome.client}’s read`);
    case 'skipsCommand':
      // CL-3 detects duplicates.
      return recapNote('client', 'event', `${outcome.rule === 'CL-3' ? 'duplicate' : 'no session'}, not executed`);
    default:
      return null;
  }
}
