/** What a message in flight says, for the reader who opens it: too much to travel with every frame. */
import type { Entry } from '../raft/index.ts';
import { commandText, configurationText, entryText, type Envelope } from '../sim/index.ts';
import type { MessageField } from './protocol.ts';

/** Of a long AppendEntries so many entries are told; the page says how many more there are. */
const MOST_ENTRIES = 12;

/** The fields in the order of Figures 2 and 13; the type and, for what clients send, their numbering are left out. */
export function messageFields({ body }: Envelope): readonly MessageField[] {
  switch (body.type) {
    case 'RequestVoteRequest': {
      const { term, candidateId, lastLogIndex, lastLogTerm } = body;
      return Object.entries({ term, candidateId, lastLogIndex, lastLogTerm });
    }
    case 'RequestVoteResponse':
      return Object.entries({ term: body.term, voteGranted: body.voteGranted });
    case 'AppendEntriesRequest': {
      const { term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit } = body;
      return Object.entries({ term, leaderId, prevLogIndex, prevLogTerm, 'entries[]': texts(entries), leaderCommit });
    }
    case 'AppendEntriesResponse': {
      const { term, success, matchIndex, prevLogIndex, conflictTerm, conflictIndex, oldTerm } = body;
      if (success) return Object.entries({ term, success, matchIndex });
      if (oldTerm) return Object.entries({ term, success });
      const refusal = { term, success, prevLogIndex };
      return Object.entries(conflictIndex > 0 ? { ...refusal, conflictTerm, conflictIndex } : refusal);
    }
    case 'InstallSnapshotRequest': {
      const { term, leaderId, lastIncludedIndex, lastIncludedTerm, lastConfig, offset, data, done } = body;
      return Object.entries({
        term,
        leaderId,
        lastIncludedIndex,
        lastIncludedTerm,
        lastConfig: configurationText(lastConfig),
        offset,
        data: shortened(data),
        done,
      });
    }
    case 'InstallSnapshotResponse': {
      const { term, lastIncludedIndex, received, installed, oldTerm } = body;
      if (oldTerm) return Object.entries({ term, installed });
      return Object.entries({ term, lastIncludedIndex, received, installed });
    }
    case 'PreVoteRequest': {
      const { term, candidateId, lastLogIndex, lastLogTerm } = body;
      return Object.entries({ term, candidateId, lastLogIndex, lastLogTerm });
    }
    case 'PreVoteResponse':
      return Object.entries({ term: body.term, voteGranted: body.voteGranted });
    case 'ReadIndexResponse':
      return Object.entries({ term: body.term, success: body.success, readIndex: body.readIndex });
    case 'ReadIndexRequest':
    case 'TimeoutNowRequest':
      return Object.entries({ term: body.term });
    case 'ClientRequest':
      return [['command', commandText(body.command)]];
    case 'ClientAnswer': {
      const { status } = body.answer;
      if (status === 'notLeader') return Object.entries({ status, leaderId: body.answer.leaderId });
      return Object.entries(status === 'applied' ? { status, result: body.result } : { status });
    }
  }
}

/** Of a long part of a snapshot so many characters are told. */
const MOST_DATA = 60;
const shortened = (data: string): string =>
  data.length > MOST_DATA ? `${data.slice(0, MOST_DATA)}… (${data.length} characters)` : data;

/** `6:3 x=4`: index, term, command. */
function texts(entries: readonly Entry[]): readonly string[] {
  const told = entries.slice(0, MOST_ENTRIES).map((entry) => {
    return `${entry.index}:${entry.term} ${entryText(entry) || 'no-op'}`;
  });
  return entries.length > MOST_ENTRIES ? [...told, `and ${entries.length - MOST_ENTRIES} more`] : told;
}
