/**
 * Sessions let a client send a command again and have it executed once (§8, diss. §6.3). They are part of the state machine:
 * it calls these functions as it applies entries, and keeps the sessions in its snapshots (CL-6). A check at the leader's
 * door would not do, since the first copy may lie in the log of another server.
 */
import { actedReportWithFacts, type Fired, rejectedReport } from '../core/reports.ts';
import type { Command, Index } from '../core/types.ts';

/** What a client with a session adds to each command. */
export interface Serial {
  readonly clientId: Index;
  /** Counted from 1 in each session. A command that is sent again keeps its number. */
  readonly sequenceNum: number;
  /** CL-7: the lowest number that the client still wants an answer to. */
  readonly firstUnanswered: number;
}

export interface Session {
  readonly clientId: Index;
  readonly firstUnanswered: number;
  readonly responses: readonly { readonly sequenceNum: number; readonly response: string }[];
}

/** The one that was used longest ago comes first. */
export type Sessions = readonly Session[];

export interface SessionStep {
  readonly sessions: Sessions;
  readonly outcome: 'executed' | 'repeated' | 'expired';
  readonly response: string;
  readonly fired: readonly Fired[];
}

/** Null for the command of a client without a session. */
export function serialOf({ clientId, sequenceNum, firstUnanswered }: Command): Serial | null {
  if (clientId === undefined) return null;
  return { clientId: Number(clientId), sequenceNum: Number(sequenceNum), firstUnanswered: Number(firstUnanswered) };
}

/**
 * CL-2: the entry at `index` opens a session, and its index is the client's id. CL-5: beyond `most` sessions the least
 * recently used expire. No clock has a say, so they expire at the same entry on every server.
 */
export function registerClient(sessions: Sessions, index: Index, most: number): SessionStep {
  const all = [...sessions, { clientId: index, firstUnanswered: 1, responses: [] }];
  const expiries = all.slice(0, -most).flatMap(({ clientId }) => actedReportWithFacts('CL-5', { clientId, most }));
  const fired = [...actedReportWithFacts('CL-2', { clientId: index }), ...expiries];
  return { sessions: all.slice(-most), outcome: 'executed', response: String(index), fired };
}

/**
 * CL-3: calls `execute` unless this command has a response already. CL-4: without its session, nobody can tell whether it
 * has been executed, so it is not.
 */
export function executeOnce(sessions: Sessions, serial: Serial, execute: () => string): SessionStep {
  const { clientId, sequenceNum } = serial;
  const facts = { clientId, sequenceNum };
  const session = sessions.find((one) => one.clientId === clientId);
  if (session === undefined || sequenceNum < session.firstUnanswered) {
    return { sessions, outcome: 'expired', response: '', fired: rejectedReport(session ? 'CL-7' : 'CL-4', facts) };
  }
  const stored = session.responses.find((one) => one.sequenceNum === sequenceNum);
  const response = stored?.response ?? execute();
  const firstUnanswered = Math.max(session.firstUnanswered, serial.firstUnanswered);
  const wanted = session.responses.filter((one) => one.sequenceNum >= firstUnanswered);
  const responses = stored ? wanted : [...wanted, { sequenceNum, response }];
  return {
    sessions: [...sessions.filter((one) => one !== session), { clientId, firstUnanswered, responses }],
    outcome: stored ? 'repeated' : 'executed',
    response,
    fired: stored ? rejectedReport('CL-3', facts) : actedReportWithFacts('CL-3', facts),
  };
}

/** The rules by which a server applies an entry without executing its command. */
export type SkipRule = 'CL-3' | 'CL-4' | 'CL-7';

/**
 * A session opens or expires. A numbered command is executed, repeats an earlier one, is refused because its session has
 * expired, or was abandoned by its client.
 */
export type SessionEvent = 'opens' | 'expires' | 'executes' | 'repeat' | 'refuses' | 'abandoned';

/** What a report of `registerClient` or `executeOnce` means; undefined for any other report. */
export function sessionEventOf({ rule, verdict }: Pick<Fired, 'rule' | 'verdict'>): SessionEvent | undefined {
  switch (rule) {
    case 'CL-2':
      return 'opens';
    case 'CL-3':
      return verdict === 'acted' ? 'executes' : 'repeat';
    case 'CL-4':
      return 'refuses';
    case 'CL-5':
      return 'expires';
    case 'CL-7':
      return 'abandoned';
    default:
      return undefined;
  }
}
