import type { Term } from '../../raft/core/types.ts';
import type { Envelope } from '../state/envelope.ts';
import type { MessageKind, MessageSummary } from '../state/types.ts';

/** Classifies a message for display. An AppendEntries rejection is either `oldTerm` (AE-1) or `mismatch` (AE-2). */
export function messageKind({ body }: Pick<Envelope, 'body'>): MessageKind {
  switch (body.type) {
    case 'RequestVoteRequest':
      return 'voteRequest';
    case 'RequestVoteResponse':
      return body.voteGranted ? 'voteGranted' : 'voteRefused';
    case 'AppendEntriesRequest':
      return body.entries.length === 0 ? 'heartbeat' : 'append';
    case 'AppendEntriesResponse':
      // 'stored' is an acknowledgment, and `oldTerm` means that the request had a stale term.
      if (body.success) return 'stored';
      return body.oldTerm ? 'oldTerm' : 'mismatch';
    case 'InstallSnapshotRequest':
      return 'snapshot';
    case 'InstallSnapshotResponse':
      if (body.installed) return 'stored';
      // `snapshotPart` acknowledges a chunk of a snapshot that is not installed yet.
      return body.oldTerm ? 'oldTerm' : 'snapshotPart';
    case 'PreVoteRequest':
      return 'preVoteRequest';
    case 'PreVoteResponse':
      return body.voteGranted ? 'preVoteGranted' : 'preVoteRefused';
    case 'TimeoutNowRequest':
      return 'timeoutNow';
    case 'ReadIndexRequest':
      return 'readIndexRequest';
    case 'ReadIndexResponse':
      return body.success ? 'readIndexGranted' : 'readIndexRefused';
    case 'ClientRequest':
      return 'clientRequest';
    case 'ClientResponse':
      return 'clientAnswer';
  }
}

export function summarizeMessage(envelope: Envelope): MessageSummary {
  return { kind: messageKind(envelope), from: envelope.from, to: envelope.to, ...clientOfMessage(envelope) };
}

export const clientOfMessage = ({ body }: Envelope): Pick<MessageSummary, 'client'> =>
  'client' in body ? { client: body.client } : {};

/** Returns the term that a message carries, or 0 for client messages. */
export function messageTerm({ body }: Envelope): Term {
  return 'term' in body ? body.term : 0;
}
