/** The values in a candidate's list of votes, for the views, which import no values from `raft`. */
export { Vote } from '../../raft/core/types.ts';
