/** What stands in the form, and what is made of it. */
import type { Index, ServerId, Term } from '../../raft/types.ts';
import {
  type Electable,
  electableAmong,
  fatesOf,
  type Holder,
  type Impossible,
  impossibleText,
  problemsIn,
  type Stretch,
  withCurrentTerms,
} from '../../narration/logs.ts';
import { parseLogs } from '../../narration/log-text.ts';

export interface Row {
  /** Its log as it was typed. */
  readonly text: string;
  /** Its log is that of an example still. */
  readonly isExample: boolean;
  /** Null: the first term for all in which the logs can be, from the latest of them on. */
  readonly term: Term | null;
  readonly down: boolean;
}

/** S1 stands first. */
export type Draft = readonly Row[];

/** As for a new run. */
export const SIZES = { least: 1, most: 9 };
/** The entries that fit in a row. */
export const MAX_ENTRIES = 12;

export const rowWith = (text: string): Row => ({ text, isExample: false, term: null, down: false });
const example = (logs: readonly string[]): Draft => logs.map((text) => ({ ...rowWith(text), isExample: true }));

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
export const examples = {
  figure7: example(FIGURE_7),
  figure8: example(['1 2 4', '1 2', '1 2', '1', '1 3']),
} satisfies Record<string, Draft>;

export interface Form {
  readonly draft: Draft;
  /** What was typed for servers that are not there now: it comes back with them. */
  readonly spare: Draft;
  /** The index of the first entry in each row. */
  readonly firstIndex: Index;
}

export const formWith = (draft: Draft): Form => ({ draft, spare: [], firstIndex: 1 });
export const emptied = (size: number): Form => resized(formWith([]), size);

/** Servers come and go at the end. */
export function resized({ draft, spare, firstIndex }: Form, size: number): Form {
  const all = [...draft, ...spare];
  return { draft: Array.from({ length: size }, (_, i) => all[i] ?? rowWith('')), spare: all.slice(size), firstIndex };
}

/** Either what can be said of the logs, or why nothing can. */
export interface Judgement {
  readonly holders: readonly Holder[];
  readonly answer: { readonly electable: Electable; readonly stretches: readonly Stretch[] } | null;
  /** At most one for each server, in the order of the servers. There is an answer only if this is empty. */
  readonly problems: readonly LogProblem[];
  /** By server: how an ambiguous text was read, or ''. */
  readonly notes: readonly string[];
}

export interface LogProblem {
  /** `text`: a log that cannot be read. */
  readonly kind: Impossible['kind'] | 'text';
  readonly text: string;
  readonly server: ServerId;
  /** The entry to mark; 0 for none. */
  readonly index: Index;
}

export function judge(draft: Draft, firstIndex: Index = 1): Judgement {
  const currentTerms = draft.map(({ term }) => term);
  const parsed = parseLogs(
    draft.map(({ text }) => text),
    { maxEntries: MAX_ENTRIES, firstIndex, currentTerms },
  );
  const holders = withCurrentTerms(
    parsed.map(({ log }) => log),
    currentTerms,
  );
  const notes = parsed.map(({ note }) => note);
  // A conflict between the readable parts of the logs is certain. Counting votes takes the whole logs.
  const isReadable = parsed.every(({ problem }) => problem === '');
  const impossible = problemsIn(holders)
    .filter(({ kind }) => isReadable || kind !== 'unwon')
    .map(toLogProblem);
  const problems = parsed.flatMap(({ problem: text }, i): readonly LogProblem[] =>
    text === ''
      ? impossible.filter(({ server }) => server === i + 1)
      : [{ kind: 'text', text, server: i + 1, index: 0 }],
  );
  if (problems.length > 0) return { holders, answer: null, problems, notes };
  const electable = electableAmong(holders, (id) => draft[id - 1]!.down);
  return { holders, answer: { electable, stretches: fatesOf(holders) }, problems, notes };
}

/** A conflict between two logs is shown at the later server. */
function toLogProblem(why: Impossible): LogProblem {
  const about = { kind: why.kind, text: impossibleText(why) };
  if (why.kind === 'mismatch') return { ...about, server: why.servers[1], index: why.differs };
  if (why.kind === 'twoLeaders') return { ...about, server: why.servers[1], index: why.begins[1] };
  return { ...about, server: why.server, index: why.index };
}

/** What was typed last is there again when the page is opened again, for as many servers as are asked for now. */
let kept = formWith([]);
export const keptForm = (size: number): Form => resized(kept, size);
export const keep = (form: Form): Form => (kept = form);
