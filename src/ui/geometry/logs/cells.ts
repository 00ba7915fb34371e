/** The logs as columns of cells: how many fit, which are seen, and what each cell says (design §4.3). */
import type { Index, ServerId, Term } from '../../../raft/core/types.ts';

export interface LogEntryData {
  readonly index: Index;
  readonly term: Term;
  readonly command: string;
  /** The earlier entry of which it is a copy that is not executed. */
  readonly repeats?: Index | undefined;
  /** Left out, a command. */
  readonly kind?: 'noop' | 'command' | 'configuration';
  /** Set on the two entries of a change by joint consensus. */
  readonly jointPhase?: 'joint' | 'new';
  readonly committed: boolean;
  readonly historyUnknown?: true;
  readonly majority: boolean;
  readonly doomed: boolean;
}
/** Cells of all servers for the indices `first` to `last`; `rows` holds positions in `entries`, -1 for none. */
export interface LogWindowData {
  readonly first: Index;
  readonly last: Index;
  readonly longest: Index;
  readonly entries: readonly LogEntryData[];
  readonly rows: readonly ArrayLike<number>[];
}
export interface LogColumnLayout {
  readonly columns: number;
  /** Pixels from one cell to the next, and of the cell itself. */
  readonly pitch: number;
  readonly cell: number;
}

const NARROWEST = 44;
export const MAX_CELL_WIDTH = 88;
const TERM_ONLY = 34;
export const CELL_GAP = 4;
/** Widths of one digit of the term and one letter of the command, and what stands around them. */
const DIGIT = 8;
const LETTER = 7.9;
const BETWEEN = 6;
const PADDING = 14;

/** Width that the text of a cell asks for; 0 letters = term only. */
export function cellWidth(term: Term, letters: number): number {
  return String(term).length * DIGIT + (letters > 0 ? BETWEEN + letters * LETTER : 0) + PADDING;
}

/** All columns are equally wide: 44 to 88 px by the widest content, then stretched a little to fill the room. */
export function columnLayout(room: number, entries: readonly LogEntryData[], termsOnly: boolean): LogColumnLayout {
  let wanted = termsOnly ? TERM_ONLY : NARROWEST;
  for (const entry of entries)
    wanted = Math.max(wanted, cellWidth(entry.term, termsOnly ? 0 : widthInLetters(shortEntryText(entry))));
  // Steps of four pixels: a digit more in one cell does not shift every column.
  const cell = Math.min(MAX_CELL_WIDTH, Math.ceil(wanted / 4) * 4);
  const columns = Math.max(1, Math.floor((room + CELL_GAP) / (cell + CELL_GAP)));
  const pitch = Math.floor((room + CELL_GAP) / columns);
  return {
    columns,
    pitch: Math.min(pitch, MAX_CELL_WIDTH + CELL_GAP),
    cell: Math.min(pitch, MAX_CELL_WIDTH + CELL_GAP) - CELL_GAP,
  };
}

/** A command in a cell: `x=4` is x4, `del x` is −x, `x+1` is x+, `get x` is x?, a no-op is a dash. */
export function shortCommand(command: string): string {
  if (command === '') return '–';
  const set = /^(\w{1,2})=(-?\w{1,2})$/.exec(command);
  if (set) return `${set[1]}${set[2]}`;
  const remove = /^del (\S+)$/.exec(command);
  if (remove) return `−${remove[1]}`;
  return command.replace(/^get (\S+)$/, '$1?').replace(/\+1$/, '+');
}

/** Shortens a list of members to `S1–3` or `S1,3`. A plus sign stands for learners. */
export function shortConfiguration(members: string): string {
  return members.replace(/, learner.*$/, '+').replaceAll(', S', ',');
}

type EntryContent = Pick<LogEntryData, 'command' | 'kind' | 'repeats' | 'jointPhase'>;

export const JOINT_ENTRY_NAMES = { joint: 'C_old,new', new: 'C_new' } as const;

const configurationEntryText = ({ command, jointPhase }: EntryContent): string =>
  jointPhase ? JOINT_ENTRY_NAMES[jointPhase] : shortConfiguration(command);

/** How many letters of the monospace font a text is wide. The subscript of C_old,new is set more tightly. */
export const widthInLetters = (text: string): number => (text === JOINT_ENTRY_NAMES.joint ? 5.5 : text.length);
/** A copy has a star. One long word would make every cell short, so `register` never stands whole. */
const withDuplicateMark = (text: string, { repeats }: EntryContent): string =>
  text === 'register' ? 'reg' : repeats === undefined ? text : `${text}*`;
/** What an entry says, where there is room for commands as they are written; members are written in short everywhere. */
export const fullEntryText = (entry: EntryContent): string =>
  entry.kind === 'configuration' ? configurationEntryText(entry) : withDuplicateMark(entry.command, entry);
export const shortEntryText = (entry: EntryContent): string =>
  entry.kind === 'configuration' ? fullEntryText(entry) : withDuplicateMark(shortCommand(entry.command), entry);

export type EntryState = 'committed' | 'removed' | 'majority' | 'open';
/** How safe an entry is. Without `showsVerdicts`, an entry that will be overwritten is not marked. */
export function entryState({ committed, majority, doomed }: LogEntryData, showsVerdicts = true): EntryState {
  if (committed) return 'committed';
  if (doomed && showsVerdicts) return 'removed';
  return majority ? 'majority' : 'open';
}

/** The state to put in words. An entry from the starting logs is not called uncommitted, unless it will be removed. */
export const spokenEntryState = ({ historyUnknown }: LogEntryData, state: EntryState): EntryState | 'starting' =>
  historyUnknown && state !== 'removed' ? 'starting' : state;

export function entryAt(window: LogWindowData, server: ServerId, index: Index): LogEntryData | undefined {
  if (index < window.first || index > window.last) return undefined;
  return window.entries[window.rows[server]?.[index - window.first] ?? -1];
}

/** True when the server takes an entry of the window for committed that is not (the bar is then a danger bar). */
export function hasUnsafeCommitIndex(window: LogWindowData, id: ServerId, commitIndex: Index): boolean {
  for (let index = window.first; index <= Math.min(commitIndex, window.last); index++) {
    const entry = entryAt(window, id, index);
    if (entry && !entry.committed) return true;
  }
  return false;
}
