/** An example of membership changes for users of the package. A test checks the exported values. */
import {
  committedIndex,
  configurationOf,
  defaultOptions,
  type Input,
  nextConfiguration,
  rules,
  serverFromSpec,
  step,
  voteResult,
} from '../public-api/index.ts';

const options = defaultOptions(3);

// S1 is the leader of {S1, S2, S3} and is asked to add S4. S4 must catch up first, so the configuration stays the same.
let s1 = serverFromSpec({ id: 1, role: 'leader', currentTerm: 1, log: [1, 1], commitIndex: 2 }, options);
s1 = step(s1, { type: 'changeMembers', voters: [1, 2, 3, 4], learners: [] }, options).server;
export const votersDuringCatchUp = configurationOf(s1, options).voters; // S1 to S3

// Once S4 has caught up, S1 appends the entry that makes it a voter. The entry takes effect as soon as it is appended.
const success = { type: 'AppendEntriesResponse', term: 1, success: true, matchIndex: 2, prevLogIndex: 2 } as const;
const unusedRejectionFields = { conflictTerm: 0, conflictIndex: 0, oldTerm: false };
s1 = step(s1, { type: 'message', from: 4, message: { ...success, ...unusedRejectionFields } }, options).server;
export const votersAfterCatchUp = configurationOf(s1, options).voters; // S1 to S4

// S3 is a candidate during the change from {S1, S2, S3} to {S3, S4, S5}. Its entry 2 is C_old,new.
// `voters` is C_new, and `outgoing` is C_old.
const joint = { voters: [3, 4, 5], outgoing: [1, 2, 3] };
const s3 = serverFromSpec({ id: 3, role: 'candidate', currentTerm: 2, log: [1, { term: 1, ...joint }] }, options);
const granted = { type: 'RequestVoteResponse', term: 2, voteGranted: true } as const;
const vote = (from: number): Input => ({ type: 'message', from, message: granted });
const afterVoteOfS4 = step(s3, vote(4), options).server;
const afterVoteOfS2 = step(afterVoteOfS4, vote(2), options).server;
export const roles = [afterVoteOfS4, afterVoteOfS2].map(({ volatile }) => volatile.role.name); // 'candidate', 'leader'

// The same decisions without a server: the result of an election, the highest replicated index, the next configuration.
export const result = voteResult(joint, { 3: true, 4: true, 1: false, 2: false }); // 'lost': no majority of C_old
export const committed = committedIndex(joint, { 1: 7, 2: 7, 3: 5, 4: 9 }); // 5: on a majority of both configurations
const configuration = (...voters: number[]) => ({ voters, outgoing: [], learners: [] });
export const next = nextConfiguration(configuration(1, 2, 3), configuration(3, 4, 5), rules); // `joint`, and no learners
