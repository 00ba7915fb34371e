/** What the page says about the run while it plays. */
import type { EventRow } from '../../../history/describe/types.ts';
import type { ServerId } from '../../../raft/core/types.ts';

export interface CommentaryState {
  readonly eventList: EventListState;
  /** The text of the two ARIA live regions. */
  readonly announcements: { readonly polite: string; readonly alert: string };
  readonly hint: 'crashLeader' | 'none';
}

/** The list of events. */
export interface EventListState {
  readonly filter: 'key' | 'all' | 'faults' | 'refused';
  readonly server: ServerId;
  /** Newest first. */
  readonly rows: readonly EventRow[];
  readonly matching: number;
  readonly total: number;
  /** Rows that wait on top while the reader is at the list. */
  readonly waiting: number;
}

export const initialCommentaryState: CommentaryState = {
  eventList: { filter: 'key', server: 0, rows: [], matching: 0, total: 0, waiting: 0 },
  announcements: { polite: '', alert: '' },
  hint: 'none',
};
