/** What stands in the form, and what is made of it. */
import type { Index, ServerId, Term } from '../../../raft/core/types.ts';
import {
  type Electability,
  electabilityOf,
  entrySafetyRanges,
  type ServerLog,
  type StartingLogProblem,
  impossibleLogsText,
  findLogProblems,
  type EntrySafetyRange,
  withCurrentTerms,
} from '../../../narration/safety/impossible-logs.ts';
import { parseLogs } from '../../../narration/log-text.ts';

export interface DraftRow {
  /** Its log as it was typed. */
  readonly text: string;
  /** Its log is that of an example still. */
  readonly isExample: boolean;
  /** Null: the first term for all in which the logs can be, from the latest of them on. */
  readonly term: Term | null;
  readonly down: boolean;
}

/** S1 stands first. */
export type LogsDraft = readonly DraftRow[];

/** As for a new run. */
export const DRAFT_SIZES = { least: 1, most: 9 };
/** The entries that fit in a row. */
export const MAX_DRAFT_ENTRIES = 12;

export const createDraftRow = (text: string): DraftRow => ({ text, isExample: false, term: null, down: false });
const example = (logs: readonly string[]): LogsDraft =>
  logs.map((text) => ({ ...createDraftRow(text), isExample: true }));

const FIGURE_7 = [
  '1 1 1 4 4 5 5 6 6 6',
  '1 1 1 4 4 5 5 6 6',
  '1 1 1 4',
  '1 1 1 4 4 5 5 6 6 6 6',
  '1 1 1 4 4 5 5 6 6 6 7 7',
  '1 1 1 4 4 4 4',
  '1 1 1 2 2 2 3 3 3 3 3',
];

/** The server at the top of Figure 7 is S1, (a) to (f) are S2 to S7. Of Figure 8 it is (c). */
export const exampleDrafts = {
  figure7: example(FIGURE_7),
  figure8: example(['1 2 4', '1 2', '1 2', '1', '1 3']),
} satisfies Record<string, LogsDraft>;

export interface LogEditorForm {
  readonly draft: LogsDraft;
  /** What was typed for servers that are not there now: it comes back with them. */
  readonly spare: LogsDraft;
  /** The index of the first entry in each row. */
  readonly firstIndex: Index;
}

export const createEditorForm = (draft: LogsDraft): LogEditorForm => ({ draft, spare: [], firstIndex: 1 });
export const createEmptyForm = (size: number): LogEditorForm => resizeForm(createEditorForm([]), size);

/** Servers come and go at the end. */
export function resizeForm({ draft, spare, firstIndex }: LogEditorForm, size: number): LogEditorForm {
  const all = [...draft, ...spare];
  return {
    draft: Array.from({ length: size }, (_, i) => all[i] ?? createDraftRow('')),
    spare: all.slice(size),
    firstIndex,
  };
}

/** Either what can be said of the logs, or why nothing can. */
export interface DraftAnalysis {
  readonly holders: readonly ServerLog[];
  readonly answer: { readonly electable: Electability; readonly stretches: readonly EntrySafetyRange[] } | null;
  /** At most one for each server, in the order of the servers. There is an answer only if this is empty. */
  readonly problems: readonly DraftProblem[];
  /** By server: how an ambiguous text was read, or ''. */
  readonly notes: readonly string[];
}

export interface DraftProblem {
  /** `text`: a log that cannot be read. */
  readonly kind: StartingLogProblem['kind'] | 'text';
  readonly text: string;
  readonly server: ServerId;
  /** The entry to mark; 0 for none. */
  readonly index: Index;
}

export function analyzeDraft(draft: LogsDraft, firstIndex: Index = 1): DraftAnalysis {
  const currentTerms = draft.map(({ term }) => term);
  const parsed = parseLogs(
    draft.map(({ text }) => text),
    { maxEntries: MAX_DRAFT_ENTRIES, firstIndex, currentTerms },
  );
  const holders = withCurrentTerms(
    parsed.map(({ log }) => log),
    currentTerms,
  );
  const notes = parsed.map(({ note }) => note);
  // A conflict between the readable parts of the logs is certain. Counting votes takes the whole logs.
  const isReadable = parsed.every(({ problem }) => problem === '');
  const impossible = findLogProblems(holders)
    .filter(({ kind }) => isReadable || kind !== 'unwon')
    .map(toLogProblem);
  const problems = parsed.flatMap(({ problem: text }, i): readonly DraftProblem[] =>
    text === ''
      ? impossible.filter(({ server }) => server === i + 1)
      : [{ kind: 'text', text, server: i + 1, index: 0 }],
  );
  if (problems.length > 0) return { holders, answer: null, problems, notes };
  const electable = electabilityOf(holders, (id) => draft[id - 1]!.down);
  return { holders, answer: { electable, stretches: entrySafetyRanges(holders) }, problems, notes };
}

/** A conflict between two logs is shown at the later server. */
function toLogProblem(why: StartingLogProblem): DraftProblem {
  const about = { kind: why.kind, text: impossibleLogsText(why) };
  if (why.kind === 'mismatch') return { ...about, server: why.servers[1], index: why.differs };
  if (why.kind === 'twoLeaders') return { ...about, server: why.servers[1], index: why.begins[1] };
  return { ...about, server: why.server, index: why.index };
}

/** What was typed last is there again when the page is opened again, for as many servers as are asked for now. */
let kept = createEditorForm([]);
export const loadEditorForm = (size: number): LogEditorForm => resizeForm(kept, size);
export const saveEditorForm = (form: LogEditorForm): LogEditorForm => (kept = form);
