/** Finds the parser's doubts about a story's lines that its run doesn't settle. */
import * as v from 'valibot';
import { eventsFrom, type History, worldAt } from '#history/index.ts';
import { isSkipped, listActions } from '#history/steps/actions.ts';
import type { Log } from '#raft/core/log.ts';
import { normalizeWrite } from '../../expectations/clients.ts';
import { entriesWithCompacted } from '../../expectations/compacted-entries.ts';
import { includesEntry } from '../../expectations/entries.ts';
import { findExpectation } from '../../expectations/index.ts';
import type { TextProblem } from '../../file/problem.ts';
import type { FileExpect } from '../../file/types.ts';
import { serverId } from '../../values/schemas.ts';
import type { ParsedStory } from '../parser.ts';
import { parseScenarioText } from '../read.ts';
import type { SourceLine } from '../source/source-lines.ts';

/** `endings` has the history of each of the story's endings. */
export function findDoubts(text: string, endings: readonly { readonly history: History }[]): readonly TextProblem[] {
  const story = parseScenarioText(text);
  if (!('doubts' in story)) return [];
  const open = story.doubts.filter(({ line, unlessTrue, unlessStored }) => {
    if (unlessTrue) return historiesAfter(line, story, endings).some((history) => !areTrue(unlessTrue, history));
    if (unlessStored)
      return historiesAfter(line, story, endings).some((history) => !hasStored(history, ...unlessStored));
    return true;
  });
  return open.map(({ line, note }) => ({ line: line.number, column: line.column, path: '', problem: note }));
}

/** Returns a view of the moment just after the line: one for each ending if it is a final check, and none if it is skipped. */
function historiesAfter(
  line: SourceLine,
  { parts }: ParsedStory,
  endings: readonly { readonly history: History }[],
): readonly History[] {
  const partIndex = parts.findIndex(({ steps }) => steps.some((step) => step.line === line));
  if (partIndex < 0) return endings.flatMap(({ history }) => (listActions(history).some(isSkipped) ? [] : history));
  const { history } = endings[Math.max(0, partIndex - 1)]!;
  const steps = [...(partIndex > 0 ? parts[0]!.steps : []), ...parts[partIndex]!.steps];
  const end = steps.findLastIndex((step) => step.line === line) + 1;
  const actionCount = steps.slice(0, end).filter(({ fields }) => 'do' in fields).length;
  const actions = listActions(history);
  if (actions.length < actionCount || actions.slice(0, actionCount).some(isSkipped)) return [];
  const next = actions[actionCount];
  return [{ ...history, world: next ? worldAt(history, next.start) : history.end }];
}

const areTrue = (checks: readonly FileExpect[], history: History): boolean =>
  checks.flatMap(Object.entries).every(([name, value]) => {
    const expectation = findExpectation(name)!;
    const parsed = v.safeParse(expectation.schema, value);
    return parsed.success && expectation.check(history, parsed.output as never) === '';
  });

function hasStored(history: History, server: string, entry: string): boolean {
  const logs = new Set<Log>();
  for (const { id, after } of eventsFrom(history, 0)) {
    if (id >= history.world.events) break;
    if (after?.id === serverId(server)) logs.add(after.persistent.log);
  }
  return [...logs].some((log) =>
    includesEntry(entriesWithCompacted(history, serverId(server), log), normalizeWrite(entry)),
  );
}
