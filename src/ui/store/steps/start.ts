/** Applies the changes of the Steps list's first row. This loads on demand, because it parses logs. */
import { MAX_FORM_SERVERS } from '#formats/cluster-sizes.ts';
import { sortDisabledRules } from '#raft/disabled-rules/index.ts';
import { OPTIONS, toRunOptions } from '#sim/settings/options.ts';
import { DEFAULT_READ_MODE } from '#sim/settings/read-modes.ts';
import { withCurrentTermsFilledIn } from '#sim/starting-logs/validity.ts';
import { inferVotedFor } from '#sim/starting-logs/votes.ts';
import type { Run } from '#sim/state/types.ts';
import type { ParseResult } from '#sim/util/validation.ts';
import { type StartChanges, startOptionsOf } from './start-options.ts';
import { omittedEntriesText, parseLogs } from '#sim/starting-logs/parser/logs.ts';
import { parseLogTable } from '#sim/starting-logs/parser/table.ts';

export const ONLY_STEPS_KEPT =
  'The new start has the steps of this branch, without other branches or bookmarks. Undo brings them back.';
export const LIVE_CAPTIONS_REMOVED = 'The captions of the live part were removed with it. Undo brings them back.';
const TERM_FORGOTTEN =
  'With this rule off, a server doesn’t read its term from disk, so the starting term has no effect.';
const MAX_ENTRIES = 40;

/** `notes` says how the logs were read, where they could mean something else. */
export function changedStart(run: Run, changes: StartChanges): ParseResult<{ start: Run; notes: readonly string[] }> {
  const { initial: oldInitial = [], options: oldOptions, ...rest } = run;
  const typed = changes.logs === undefined ? undefined : parseTypedLogs(changes.logs);
  if (typed?.ok === false) return typed;
  const servers = Math.max(changes.servers ?? oldOptions.servers, typed?.logs.length ?? 0);
  const keepsLogs = typed === undefined && changes.term === undefined && servers === oldOptions.servers;
  const logs = Array.from(
    { length: servers },
    (_, i) => (typed ? typed.logs[i] : oldInitial.find(({ id }) => id === i + 1)?.log) ?? [],
  );
  const initial = keepsLogs
    ? oldInitial
    : toInitialServers(
        logs,
        changes.term ?? (oldInitial.some(({ log }) => log.length > 0) ? 0 : startOptionsOf(run).term),
      );
  const { readMode = DEFAULT_READ_MODE, disabledRules = [] } = { ...oldOptions, ...changes };
  const values = { ...oldOptions, ...changes.options };
  const formFields: readonly string[] = ['readMode', 'disabledRules', ...OPTIONS.map(({ id }) => id)];
  const options = {
    ...(Object.fromEntries(
      Object.entries(oldOptions).filter(([name]) => !formFields.includes(name)),
    ) as Run['options']),
    servers,
    ...toRunOptions(OPTIONS.flatMap(({ id }) => (values[id] ? id : []))),
    ...(readMode !== DEFAULT_READ_MODE && { readMode }),
    ...(disabledRules.length > 0 && { disabledRules: sortDisabledRules(disabledRules) }),
  };
  const start: Run = { ...rest, options, ...(initial.length > 0 && { initial }), clock: 'manual', commands: [] };
  const forgetsTerm = disabledRules.includes('forgetsTerm') && initial.length > 0;
  return { ok: true, start, notes: [...(typed?.notes ?? []), ...(forgetsTerm ? [TERM_FORGOTTEN] : [])] };
}

function toInitialServers(logs: readonly (readonly number[])[], minTerm: number): NonNullable<Run['initial']> {
  if (minTerm === 0 && logs.every(({ length }) => length === 0)) return [];
  const states = withCurrentTermsFilledIn(logs).map(({ currentTerm, log }, i) => ({
    id: i + 1,
    currentTerm: Math.max(minTerm, currentTerm),
    log,
  }));
  return states.map((state) => ({ ...state, votedFor: inferVotedFor(state, states) }));
}

function parseTypedLogs(text: string): ParseResult<{ logs: readonly (readonly number[])[]; notes: readonly string[] }> {
  if (text.trim() === '') return { ok: true, logs: [], notes: [] };
  const parsed = parseLogTable(text);
  if (!parsed.ok) return parsed;
  const { rows, firstServer, firstIndex, notes, ambiguity } = parsed.table;
  const texts = [...Array.from({ length: firstServer - 1 }, () => ''), ...rows];
  if (texts.length > MAX_FORM_SERVERS)
    return { ok: false, problem: `These are logs for ${texts.length} servers. The limit is ${MAX_FORM_SERVERS}.` };
  if (ambiguity !== null)
    return {
      ok: false,
      problem: 'This text can be read in two ways. Start each log with its server, as in “S1: 1 1 2”.',
    };
  const logs = parseLogs(texts, { maxEntries: MAX_ENTRIES, firstIndex: firstIndex ?? 1 });
  const problem = logs.find((log) => log.problem !== '')?.problem;
  if (problem !== undefined) return { ok: false, problem };
  const allNotes = [...notes, omittedEntriesText(firstIndex ?? 1), ...logs.map(({ note }) => note)];
  return { ok: true, logs: logs.map(({ log }) => log), notes: allNotes.filter(Boolean) };
}
