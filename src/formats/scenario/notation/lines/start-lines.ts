/** Reads `start` lines. A starting leader becomes the steps that elect it and give each server its log. */
import type { ServerId, Term } from '#raft/core/types.ts';
import type { ParseResult } from '#sim/util/validation.ts';
import type { FileExpect, FileServer } from '../../file/types.ts';
import type { Cast } from '../cast.ts';
import type { LineStep } from '../links.ts';
import { checkSlots } from '../patterns/check-slots.ts';
import { explainMismatch } from '../patterns/mismatch.ts';
import { matchPhrase, phrase } from '../patterns/patterns.ts';
import type { Token } from '../source/tokens.ts';

export interface ServerStart {
  readonly line: number;
  readonly role?: string;
  readonly term?: Term;
  readonly log?: readonly Term[];
  readonly vote?: ServerId;
}

/** By server. */
export type Starts = ReadonlyMap<ServerId, ServerStart>;

const PARTS =
  '[[and] (in|at|of|with) term {term}] [(with|and) ([an] empty log {log=empty}|[a] log {log})] [[and] [having] voted for {serverOrNone}]';
const START_PHRASES = [
  phrase(
    null,
    'start S1 as leader in term 3 with log 1 3',
    `start ({each}|others|rest) [as [a] {role}|down {role=down}] ${PARTS}`,
    `{each} (is|are|starts as) [a] {role} ${PARTS}`,
  ),
];

export const isStartLine = (tokens: readonly Token[], cast: Cast): boolean =>
  tokens[0]?.word === 'start' || matchPhrase(START_PHRASES, tokens, () => checkSlots(cast)).ok;

/** Several lines can describe one server, if they don't say the same thing twice. */
export function readStartLine(
  tokens: readonly Token[],
  cast: Cast,
  line: number,
  earlier: Starts,
): ParseResult<{ starts: Starts }> {
  const match = matchPhrase(START_PHRASES, tokens, () => checkSlots(cast));
  if (!match.ok) {
    const isLearner = /^learners?$/.test(tokens[match.position]?.word ?? '');
    const learnerProblem =
      'Every server starts as a voter. Leave a learner out of “servers”, and add it with “add … as learner”.';
    return { ok: false, problem: isLearner ? learnerProblem : explainMismatch(match, tokens, cast.names) };
  }
  const { each, role, term, log, serverOrNone: vote } = match.values;
  const stated = Object.entries({ role, term, log: log === 'empty' ? [] : log, vote }).filter(
    ([, value]) => value != null,
  );
  if (stated.length === 0)
    return { ok: false, problem: `Say how it starts, as in “start ${cast.names[0]} in term 3 with log 1 3”.` };
  const [onlyTerm = 0, secondTerm] = Array.isArray(log) ? (log as Term[]) : [];
  if (
    term === undefined &&
    secondTerm === undefined &&
    onlyTerm > 100 &&
    [...earlier.values()].every((other) => other.role !== 'leader')
  )
    return {
      ok: false,
      problem: `“${onlyTerm}” could be one term or several. Put spaces between the terms, or add “in term ${onlyTerm}”.`,
    };
  const starts = new Map(earlier);
  for (const id of (each as ServerId[] | undefined) ??
    cast.names.flatMap((_, i) => (earlier.has(i + 1) ? [] : i + 1))) {
    const known = earlier.get(id);
    const [repeated] = stated.find(([name]) => known && name in known) ?? [];
    const name = cast.names[id - 1]!;
    const advice = repeated === 'role' && role === 'down' ? ` To crash it after the start, write “crash ${name}”.` : '';
    if (repeated)
      return { ok: false, problem: `Line ${known!.line} already gives the ${repeated} of ${name}.${advice}` };
    starts.set(id, { ...known, ...Object.fromEntries(stated), line });
  }
  return { ok: true, starts };
}

export interface StartStep {
  readonly line: number;
  readonly step?: LineStep;
  readonly expect?: FileExpect;
}

export type ExpandedStart =
  | { readonly ok: true; readonly initial: Readonly<Record<string, FileServer>>; readonly steps: readonly StartStep[] }
  /** The problem calls the servers S1, S2 and so on. */
  | { readonly ok: false; readonly line: number; readonly problem: string };

const MAX_TIMEOUTS = 10;

/** The steps end with checks of everything that the lines state, so a start that Raft can't reach fails. */
export function expandStart(starts: Starts, serverCount: number, hasNoop: boolean): ExpandedStart {
  const [firstLeader, secondLeader] = [...starts].filter(([, { role }]) => role === 'leader');
  const [leader, leaderStart] = firstLeader ?? [0, undefined];
  if (secondLeader)
    return {
      ok: false,
      line: secondLeader[1].line,
      problem: `Only one server can start as leader. Start with the older one, and then write “elect S${secondLeader[0]}”.`,
    };
  // Without a leader, no term is its own.
  const leaderTerm = leaderStart ? (leaderStart.term ?? leaderStart.log?.at(-1) ?? 1) : NaN;
  const leaderLog = leaderStart ? (leaderStart.log ?? (hasNoop ? [leaderTerm] : [])) : [];
  const ownCount = leaderLog.filter((term) => term === leaderTerm).length;
  const leaderProblem =
    leaderTerm < 1 || leaderLog.some((term, i) => term > leaderTerm || term < (leaderLog[i - 1] ?? 1))
      ? 'A leader’s term is at least 1, and the terms in its log never decrease or exceed it.'
      : leaderStart && hasNoop && ownCount === 0
        ? `A new leader appends a no-op entry, so the log of S${leader} must end with ${leaderTerm}. For leaders without one, add the line “options: no noop”.`
        : '';
  if (leaderProblem) return { ok: false, line: leaderStart!.line, problem: leaderProblem };

  const initial: Record<string, FileServer> = {};
  const voters: ServerId[] = [];
  const followersByLength = new Map<number, ServerId[]>();
  const laterSteps: StartStep[] = [];
  const checks: StartStep[] = [];
  for (let id = 1; id <= serverCount; id++) {
    const stated = starts.get(id);
    const { line, role, vote, log = leaderLog } = stated ?? leaderStart ?? { line: 0 };
    const term = stated?.term ?? Math.max(leaderTerm || 0, log.at(-1) ?? 0) + Number(role === 'candidate');
    const isReplicated = log.includes(leaderTerm);
    if (isReplicated && (term < leaderTerm || log.some((entry, i) => entry !== leaderLog[i])))
      return {
        ok: false,
        line,
        problem: `S${id} has entries of term ${leaderTerm}, so it must be in that term or a later one, and its log must be a beginning of the leader’s.`,
      };
    const votesInElection =
      leaderStart !== undefined && (isReplicated || (term === leaderTerm && role !== 'candidate'));
    const isAsked = votesInElection && (stated?.vote === undefined || vote === leader || term > leaderTerm);
    const timeouts =
      isReplicated && (term > leaderTerm || stated?.role === 'candidate')
        ? term - leaderTerm
        : Number(stated?.role === 'candidate');
    if (timeouts > MAX_TIMEOUTS)
      return {
        ok: false,
        line,
        problem: `S${id} would have to time out ${timeouts} times. Give it a log without entries of term ${leaderTerm}.`,
      };
    const firstTerm = isAsked || id === leader ? leaderTerm - 1 : term - timeouts;
    const firstLog = log.filter((entry) => !isReplicated || entry < leaderTerm);
    const firstVote = !isAsked && timeouts === 0 && stated?.vote !== undefined && { votedFor: `S${stated.vote}` };
    if (firstTerm > 0 || firstLog.length > 0)
      initial[`S${id}`] = { currentTerm: firstTerm, log: firstLog as never, ...firstVote };
    if (isAsked && id !== leader) voters.push(id);
    if (isReplicated && id !== leader)
      followersByLength.set(log.length, [...(followersByLength.get(log.length) ?? []), id]);
    for (let i = 0; i < timeouts; i++) laterSteps.push({ line, step: { name: 'timeout', args: { server: id } } });
    if (stated?.role === 'down') laterSteps.push({ line, step: { name: 'crash', args: { server: id } } });
    if (stated === undefined || (leaderStart === undefined && timeouts === 0)) continue;
    const expected = { currentTerm: term, log, votedFor: stated.vote, role: stated.role };
    for (const [name, value] of Object.entries(expected))
      if (value !== undefined) checks.push({ line, expect: { [name]: { [`S${id}`]: value } } });
  }
  if (leaderStart === undefined) return { ok: true, initial, steps: [...laterSteps, ...checks] };
  const { line } = leaderStart;
  if (voters.length === 0 && serverCount > 1)
    return {
      ok: false,
      line,
      problem: `No other server can vote for S${leader} in term ${leaderTerm}, because each one starts in another term, as a candidate or with another vote. Start a majority in term ${leaderTerm}.`,
    };

  const unlessAll = (servers: readonly ServerId[]): readonly ServerId[] =>
    servers.length === serverCount - 1 ? [] : servers;
  const replications = [...followersByLength]
    .sort(([a], [b]) => a - b)
    .map(([length, to]) => ({
      name: 'replicate',
      args: { to: unlessAll(to), upTo: length < leaderLog.length ? length : 0 },
    }));
  // A second round tells the followers what the first one has committed.
  const isCommitted = 1 + (followersByLength.get(leaderLog.length)?.length ?? 0) > serverCount / 2;
  const steps: readonly LineStep[] = [
    { name: 'elect', args: { server: leader, via: unlessAll(voters) } },
    ...Array.from({ length: ownCount - Number(hasNoop) }, () => ({ name: 'write', args: {} })),
    ...replications,
    ...(isCommitted ? replications.slice(-1) : []),
  ];
  return { ok: true, initial, steps: [...steps.map((step) => ({ line, step })), ...laterSteps, ...checks] };
}
