/** What a message in flight says, for the reader who opens it: too much to travel with every frame. */
import type { Entry } from '../../../raft/index.ts';
import { serialOf } from '../../../raft/clients/sessions.ts';
import { readModeOf } from '../../../sim/settings/read-modes.ts';
import { clientCommandText, configurationText, entryText, type Envelope } from '../../../sim/index.ts';
import type { MessageField } from '../protocol.ts';

/** Of a long AppendEntries so many entries are told; the page says how many more there are. */
const MOST_ENTRIES = 12;

/** The fields in the order of Figures 2 and 13, then what reads add. The type and the numbers of requests are left out. */
export function messageFields({ body }: Envelope): readonly MessageField[] {
  return [...ownFields(body), ...given({ round: 'round' in body ? body.round : undefined })];
}

const given = (fields: Readonly<Record<string, MessageField[1] | undefined>>): readonly MessageField[] =>
  Object.entries(fields).flatMap(([name, value]) => (value === undefined ? [] : [[name, value] as const]));

const REMARKS = {
  '': undefined,
  noValue: 'the key has no value',
  repeated: 'duplicate request, so the saved response is returned',
  expired: 'not executed, because the session has expired',
} as const;

function ownFields(body: Envelope['body']): readonly MessageField[] {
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
      return given({ term: body.term, success: body.success, readIndex: body.success ? body.readIndex : undefined });
    case 'ReadIndexRequest':
    case 'TimeoutNowRequest':
      return Object.entries({ term: body.term });
    case 'ClientRequest': {
      const { command, way = 'log', seen } = body;
      const label = command['op'] === 'get' ? readModeOf(way).label : undefined;
      return given({ command: clientCommandText(command), readMode: label, seen, ...serialOf(command) });
    }
    case 'ClientAnswer':
      return given({ ...body.answer, result: body.result || undefined, remark: REMARKS[body.remark ?? ''] });
  }
}

/** Of a long part of a snapshot so many characters are told. */
const MOST_DATA = 60;
const shortened = (data: string): string =>
  data.length > MOST_DATA ? `${data.slice(0, MOST_DATA)}… (${data.length} characters)` : data;

/** `6:3 x=4`: index, term, command. */
function texts(entries: readonly Entry[]): readonly string[] {
  const sent = entries.slice(0, MOST_ENTRIES).map((entry) => {
    return `${entry.index}:${entry.term} ${entryText(entry) || 'no-op'}`;
  });
  return entries.length > MOST_ENTRIES ? [...sent, `and ${entries.length - MOST_ENTRIES} more`] : sent;
}
