/** The names of a server's roles and statuses. A server that has crashed is down until it restarts. */
export const SERVER_LABELS = {
  follower: 'Follower',
  preCandidate: 'Pre-candidate',
  candidate: 'Candidate',
  leader: 'Leader',
  learner: 'Learner',
  nonMember: 'Not a member',
  down: 'Down',
  paused: 'Paused',
} as const;
