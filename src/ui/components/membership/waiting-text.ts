/** What the change of the members that a leader has been asked for waits for, as a sentence; '' for nothing. */
import { serverNames } from '../../../narration/index.ts';
import type { State } from '../../store/index.ts';

type Change = NonNullable<State['members']['change']>;

const waitText: Readonly<Record<NonNullable<Change['waitsFor']>, (change: Change) => string>> = {
  'MC-4': () => 'It waits until the leader knows that the previous change is committed (MC-4).',
  'MC-5': ({ leader }) => `It waits until S${leader}'s commitIndex reaches an entry from its own term (MC-5).`,
  'MC-7': ({ catchUp }) => {
    const servers = catchUp?.servers ?? [];
    return `It waits until ${serverNames(servers)} ${servers.length === 1 ? 'is' : 'are'} level with the log (MC-7).`;
  },
  'LT-1': ({ leader }) => `It waits until S${leader} has handed over, or has given that up (LT-1).`,
};

export const membershipWaitText = (change: Change): string =>
  change.waitsFor === null ? '' : waitText[change.waitsFor](change);
