/** Determines the text and state of each cell of the log table. */
import type { Index, ServerId, Term } from '../../../raft/core/types.ts';

export interface LogEntryData {
  readonly index: Index;
  readonly term: Term;
  readonly command: string;
  /** If this entry is a duplicate that won't be executed, the index of the original. */
  readonly duplicateOfIndex?: Index | undefined;
  /** Defaults to 'command'. */
  readonly kind?: 'noop' | 'command' | 'configuration';
  /** Set on the two entries of a change by joint consensus. */
  readonly jointPhase?: 'joint' | 'new';
  readonly committed: boolean;
  /** Set for an entry from the starting logs, which may or may not have been committed before the run. */
  readonly isCommitStatusUnknown?: true;
  /** Whether the entry is stored on a majority of the voters. */
  readonly isOnMajority: boolean;
  /** Whether the entry will be overwritten, because its log conflicts with a committed entry. */
  readonly willBeOverwritten: boolean;
}
/**
 * All servers' entries for the indexes `first` to `last`. `rows` is indexed by server id, and holds positions in
 * `entries`, or -1 for no entry.
 */
export interface LogWindowData {
  readonly first: Index;
  readonly last: Index;
  readonly longestLogLength: Index;
  readonly entries: readonly LogEntryData[];
  readonly rows: readonly ArrayLike<number>[];
}
export interface LogColumnLayout {
  readonly columnCount: number;
  /** The distance from one cell to the next, in pixels. */
  readonly columnPitch: number;
  readonly cellWidth: number;
}

/** The space between two cells, in pixels. */
export const CELL_GAP = 5;

/**
 * Shortens a command to fit in a cell: `x=4` becomes x4, `del x` −x, `x+1` x+, `get x` x?, and a no-op becomes a dash.
 */
export function shortCommand(command: string): string {
  if (command === '') return '–';
  const setMatch = /^(\w{1,2})=(-?\w{1,2})$/.exec(command);
  if (setMatch) return `${setMatch[1]}${setMatch[2]}`;
  const deleteMatch = /^del (\S+)$/.exec(command);
  if (deleteMatch) return `−${deleteMatch[1]}`;
  return command.replace(/^get (\S+)$/, '$1?').replace(/\+1$/, '+');
}

/** Shortens a list of members to `S1–3` or `S1,3`. A plus sign stands for learners. */
export function shortConfiguration(members: string): string {
  return members.replace(/, learner.*$/, '+').replaceAll(', S', ',');
}

type EntryContent = Pick<LogEntryData, 'command' | 'kind' | 'duplicateOfIndex' | 'jointPhase'>;

export const JOINT_ENTRY_NAMES = { joint: 'C_old,new', new: 'C_new' } as const;

const configurationEntryText = ({ command, jointPhase }: EntryContent): string =>
  jointPhase ? JOINT_ENTRY_NAMES[jointPhase] : shortConfiguration(command);

/**
 * Returns a text's width in monospace characters. C_old,new counts for less than its length, because its subscript is
 * narrower.
 */
export const widthInCharacters = (text: string): number => (text === JOINT_ENTRY_NAMES.joint ? 5.5 : text.length);
/**
 * Marks a duplicate with an asterisk. Also abbreviates `register`, which would otherwise be too long for any command to
 * be shown in full.
 */
const withDuplicateMark = (text: string, { duplicateOfIndex }: EntryContent): string =>
  text === 'register' ? 'reg' : duplicateOfIndex === undefined ? text : `${text}*`;
/** Returns an entry's text for a cell that has room for the full command. Configurations are always shortened. */
export const fullEntryText = (entry: EntryContent): string =>
  entry.kind === 'configuration' ? configurationEntryText(entry) : withDuplicateMark(entry.command, entry);
export const shortEntryText = (entry: EntryContent): string =>
  entry.kind === 'configuration' ? fullEntryText(entry) : withDuplicateMark(shortCommand(entry.command), entry);

/** 'removed' will be overwritten. 'majority' is uncommitted but on a majority, and 'open' is on fewer servers. */
export type EntryState = 'committed' | 'removed' | 'majority' | 'open';
/**
 * How safe an entry is. Without `showsVerdicts`, an entry that will be overwritten is not marked. A lesson turns that
 * off while the mark would reveal an answer.
 */
export function entryState(
  { committed, isOnMajority, willBeOverwritten }: LogEntryData,
  showsVerdicts = true,
): EntryState {
  if (committed) return 'committed';
  if (willBeOverwritten && showsVerdicts) return 'removed';
  return isOnMajority ? 'majority' : 'open';
}

/**
 * Returns the state to describe in text. An entry from the starting logs is not called uncommitted, unless it will be
 * removed.
 */
export const spokenEntryState = ({ isCommitStatusUnknown }: LogEntryData, state: EntryState): EntryState | 'starting' =>
  isCommitStatusUnknown && state !== 'removed' ? 'starting' : state;

export function entryAt(window: LogWindowData, server: ServerId, index: Index): LogEntryData | undefined {
  if (index < window.first || index > window.last) return undefined;
  return window.entries[window.rows[server]?.[index - window.first] ?? -1];
}

/**
 * Whether the server's commitIndex covers an entry in the window that isn't committed. The commitIndex marker is then
 * drawn in the danger color.
 */
export function hasUnsafeCommitIndex(window: LogWindowData, id: ServerId, commitIndex: Index): boolean {
  for (let index = window.first; index <= Math.min(commitIndex, window.last); index++) {
    const entry = entryAt(window, id, index);
    if (entry && !entry.committed) return true;
  }
  return false;
}
