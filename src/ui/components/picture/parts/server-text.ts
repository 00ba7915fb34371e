import type { ServerState } from '../../../../workers/simulation/frame/types.ts';

type Server = Pick<ServerState, 'id' | 'role' | 'status' | 'currentTerm' | 'nonVoterStatus'>;

const ROLES = {
  follower: 'Follower',
  preCandidate: 'Pre-candidate',
  candidate: 'Candidate',
  leader: 'Leader',
} as const;

/** Names a server's role or status, such as "Leader" or "Crashed". */
export function roleLabel({ role, status, nonVoterStatus }: Server): string {
  if (status === 'down') return 'Crashed';
  if (status === 'paused') return `Paused ${ROLES[role].toLowerCase()}`;
  if (role === 'follower' && nonVoterStatus === 'learner') return 'Learner';
  return role === 'follower' && nonVoterStatus === 'none' ? 'Not a member' : ROLES[role];
}

/** Describes a server's symbol for screen readers: "S1, leader, term 2". */
export const describeServer = (server: Server): string =>
  `S${server.id}, ${roleLabel(server).toLowerCase()}, term ${server.currentTerm}`;
