/** What it means to each role that a timer ran out. */
import { handleCatchUpTimeout } from './catching-up.ts';
import { checkQuorum } from './check-quorum.ts';
import { canCampaign } from './election-timer.ts';
import { campaign } from './elections.ts';
import { refused } from './fired.ts';
import { handleSilenceTimeout } from './loyalty.ts';
import { preCampaign } from './prevote.ts';
import { sendHeartbeats } from './replication.ts';
import { extrasIn } from './state.ts';
import { abortTransfer } from './transfer.ts';
import { report, type Turn } from './turn.ts';
import { type Leader, NOBODY, type Options, type TimerKind } from './types.ts';

const NO_CANDIDATE = refused('LN-1', {});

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
      if (!canCampaign(turn.server, options)) report(turn, NO_CANDIDATE);
      else if (options.preVote === true) preCampaign(turn, options);
      else campaign(turn, options, false);
  }
}

/** A leader has an election timer only for what lies beyond Figure 2. */
function leaderTimeout(turn: Turn, leader: Leader, options: Options): void {
  const leads = extrasIn(leader).transferee === NOBODY ? leader : abortTransfer(turn, leader);
  if (options.checkQuorum === true) checkQuorum(turn, leads, options);
}
