/** What one line of hashicorp/raft, or of Consul, Nomad or Vault, says. A line seldom names the server that wrote it. */
import type { Index, Term } from '../../../raft/core/types.ts';
import type { LinePosition } from '../../observation.ts';

/** A server's Raft id or its Raft address, whichever the line has. */
export type ServerReference = string;

export interface Member {
  readonly id: string;
  readonly address: string;
  readonly isVoter: boolean;
}

/** An event that the timeline shows. `address` is the writer's own, which JSON lines leave out. */
export type RaftEvent =
  | { readonly type: 'start'; readonly members: readonly Member[]; readonly isEmpty: boolean }
  | { readonly type: 'follower'; readonly address: string | null; readonly leader: ServerReference | null }
  /** With pre-vote, the server only proposes `term`, and may never reach it. */
  | { readonly type: 'candidate'; readonly address: string | null; readonly term: Term | null }
  | { readonly type: 'leader'; readonly address: string | null }
  | { readonly type: 'preVoteWon'; readonly term: Term }
  | { readonly type: 'electionWon'; readonly term: Term | null; readonly isAlone: boolean }
  | { readonly type: 'vote'; readonly peer: ServerReference; readonly term: Term }
  | {
      readonly type: 'voteRejected';
      readonly peer: ServerReference;
      readonly isPreVote: boolean;
      readonly reason: string;
    }
  | { readonly type: 'timeout'; readonly peer: ServerReference | null }
  | { readonly type: 'contactLost'; readonly peer: ServerReference }
  | { readonly type: 'transfer'; readonly peer: ServerReference | null }
  | { readonly type: 'leaderElected'; readonly name: string }
  | { readonly type: 'configuration'; readonly members: readonly Member[] }
  | { readonly type: 'conflict'; readonly index: Index }
  | { readonly type: 'snapshot'; readonly index: Index }
  | { readonly type: 'quorumLost' }
  | { readonly type: 'stop' };

/** A fact that helps to tell servers, restarts and clusters apart. */
export type Hint =
  /** The process is starting, and has not started Raft yet. */
  | {
      readonly type: 'boot';
      readonly id?: string;
      readonly name?: string;
      readonly isEmpty?: true;
      readonly isForced?: true;
    }
  | { readonly type: 'peer'; readonly id: string; readonly address: string }
  | { readonly type: 'ownId'; readonly id: string }
  /** A server joined the gossip pool. After a start, the first one is the writer itself. */
  | { readonly type: 'gossipJoin'; readonly name: string }
  | { readonly type: 'serverAdded'; readonly name: string; readonly region: string; readonly address: string }
  | { readonly type: 'bootstrap' | 'emptyLog' | 'usesPreVote' };

export type Statement = RaftEvent | Hint;

export interface Entry<Content extends Statement = Statement> extends LinePosition {
  readonly time: number | null;
  readonly statement: Content;
}

/** The lines that one file has with one origin in their prefix, such as a container's name. */
export interface Source {
  readonly file: number;
  readonly origin: string;
  readonly entries: Entry[];
}
