/** Handles an expired timer according to the server's role. */
import { handleCatchUpTimeout } from './membership/catch-up.ts';
import { checkQuorum } from './roles/check-quorum.ts';
import { canCampaign } from './roles/election-timer.ts';
import { campaign } from './elections/candidate.ts';
import { rejectedReport } from './core/reports.ts';
import { handleSilenceTimeout } from './roles/leader-stickiness.ts';
import { preCampaign } from './elections/prevote.ts';
import { sendHeartbeats } from './replication/leader.ts';
import { extrasIn } from './core/state.ts';
import { abortTransfer } from './elections/leadership-transfer.ts';
import { report, type Turn } from './core/turn.ts';
import { type Leader, NOBODY, type Options, type TimerKind } from './core/types.ts';

const CANNOT_CAMPAIGN = rejectedReport('LN-1', {});

export function handleTimeout(turn: Turn, timer: TimerKind, options: Options): void {
  const { role } = turn.server.volatile;
  switch (timer) {
    case 'heartbeat':
      if (role.name === 'leader') sendHeartbeats(turn, options);
      break;
    case 'silence':
      if (role.name === 'leader') handleCatchUpTimeout(turn, role, options);
      else handleSilenceTimeout(turn, options);
      break;
    case 'election':
      if (role.name === 'leader') leaderTimeout(turn, role, options);
      if (!options.rules.campaigns(role.name)) return;
      if (!canCampaign(turn.server, options)) report(turn, CANNOT_CAMPAIGN);
      else if (options.preVote === true) preCampaign(turn, options);
      else campaign(turn, options, false);
  }
}

/** A leader uses its election timer only to abort a leadership transfer and for CheckQuorum. */
function leaderTimeout(turn: Turn, leader: Leader, options: Options): void {
  const updatedLeader = extrasIn(leader).transferee === NOBODY ? leader : abortTransfer(turn, leader);
  if (options.checkQuorum === true) checkQuorum(turn, updatedLeader, options);
}
