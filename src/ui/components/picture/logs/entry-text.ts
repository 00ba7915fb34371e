/** The text of log entries in a picture. */
import { fullEntryText, type LogEntryData } from '../../../geometry/logs/cells.ts';
import type { EntryLook } from './EntryShape.tsx';

const MAX_SHORT_VALUE_LENGTH = 3;

/** Returns an entry's command, followed by its shorter forms. */
export function commandTexts(entry: Pick<LogEntryData, 'command' | 'kind' | 'jointPhase'>): readonly string[] {
  const { command, kind, jointPhase } = entry;
  if (kind === 'configuration') {
    const name = fullEntryText(entry);
    if (jointPhase === undefined) return [`config ${name}`, name, 'config'];
    return [name, jointPhase === 'joint' ? 'joint' : 'config'];
  }
  if (command === '') return ['no-op', 'noop'];
  const [key, value = ''] = command.split('=');
  return value.length > MAX_SHORT_VALUE_LENGTH ? [command, `set ${key}`] : [command];
}

export const entryLook = ({ committed, isCommitStatusUnknown }: LogEntryData): EntryLook =>
  committed ? 'committed' : isCommitStatusUnknown ? 'unknown' : 'uncommitted';

/** Describes an entry for screen readers, such as "entry 2, term 1, x=1, committed". */
export function describeEntry(entry: LogEntryData, hidesVerdicts: boolean): string {
  const look = entryLook(entry);
  const status = hidesVerdicts || look === 'unknown' ? '' : look === 'committed' ? ', committed' : ', not committed';
  return `entry ${entry.index}, term ${entry.term}, ${commandTexts(entry)[0]}${status}`;
}
