/** Handles an expired timer according to the server's role. */
import { handleCatchUpTimeout } from './membership/catch-up.ts';
import { checkQuorum } from './roles/check-quorum.ts';
import { canCampaign } from './roles/election-timer.ts';
import { campaign } from './elections/candidate.ts';
import { rejectedReport } from './core/reports.ts';
import { handleSilenceTimeout } from './roles/leader-stickiness.ts';
import { preCampaign } from './elections/prevote.ts';
import { sendHeartbeats } from './replication/leader.ts';
import { leaderExtrasOf } from './core/state.ts';
import { abortTransfer } from './elections/leadership-transfer.ts';
import { addReport, type StepContext } from './core/step-context.ts';
import { type Leader, NOBODY, type Options, type TimerKind } from './core/types.ts';

const CANNOT_CAMPAIGN = rejectedReport('LN-1', {});

export function handleTimeout(context: StepContext, timer: TimerKind, options: Options): void {
  const { role } = context.server.volatile;
  switch (timer) {
    case 'heartbeat':
      if (role.name === 'leader') sendHeartbeats(context, options);
      break;
    case 'silence':
      // This timer lasts the minimum election timeout. It times a catch-up round, or a lack of contact with the leader.
      if (role.name === 'leader') handleCatchUpTimeout(context, role, options);
      else handleSilenceTimeout(context, options);
      break;
    case 'election':
      if (role.name === 'leader') handleLeaderElectionTimeout(context, role, options);
      // `campaigns` is false for a leader. The `false` passed to `campaign` means no leadership transfer.
      if (!options.rules.campaigns(role.name)) return;
      if (!canCampaign(context.server, options)) addReport(context, CANNOT_CAMPAIGN);
      else if (options.preVote === true) preCampaign(context, options);
      else campaign(context, options, false);
  }
}

/** A leader uses its election timer only to abort a leadership transfer and for CheckQuorum. */
function handleLeaderElectionTimeout(context: StepContext, leader: Leader, options: Options): void {
  const updatedLeader = leaderExtrasOf(leader).transferee === NOBODY ? leader : abortTransfer(context, leader);
  if (options.checkQuorum === true) checkQuorum(context, updatedLeader, options);
}
