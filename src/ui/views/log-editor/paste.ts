/** Applies a pasted table of logs to the form. */
import { formatLog, type ParsedLogTable, parseLogs, parseLogTable } from '../../../narration/log-text.ts';
import { type LogEditorForm, MAX_DRAFT_ENTRIES, resizeForm, DRAFT_SIZES } from './draft.ts';
import { logEditorText } from './text.ts';

export interface PastedLogs {
  /** Unchanged if the text was rejected. */
  readonly form: LogEditorForm;
  /** Why the text was rejected; '' if it was not. */
  readonly problem: string;
  /** Sentences about how the text was read. */
  readonly notes: readonly string[];
  /** A second way to read the text, which the user can choose. */
  readonly alternative: { readonly label: string; readonly paste: PastedLogs } | null;
}

/**
 * `at`: the position of the row that has the focus, from 0. `replacesField`: all of that row's text is selected.
 * Null for text that the field can take as if it were typed.
 */
export function pasteLogs(form: LogEditorForm, at: number, text: string, replacesField: boolean): PastedLogs | null {
  const firstServer = at + 1;
  const parsed = parseLogTable(text, { firstServer });
  if (!parsed.ok) return rejected(form, parsed.problem);
  const { table } = parsed;
  const paste = applyTable(form, table);
  if (table.ambiguity === 'indexRow') {
    const withHeader = parseLogTable(text, { firstServer, hasIndexRow: true });
    const other = withHeader.ok ? applyTable(form, withHeader.table) : rejected(form, withHeader.problem);
    // The first row may be one too many for the form.
    const notes = paste.problem === '' ? [...paste.notes, logEditorText.maybeIndexRow(firstServer)] : [];
    return { ...paste, notes, alternative: { label: logEditorText.useAsIndexRow, paste: other } };
  }
  if (table.ambiguity === 'singleLog') {
    // A field holds one log, so that reading comes first here.
    if (!replacesField || paste.problem !== '') return null;
    const oneLog = applyTable(form, {
      ...table,
      rows: [text.trim()],
      notes: [logEditorText.readAsOneLog(firstServer)],
    });
    return { ...oneLog, alternative: { label: logEditorText.splitIntoLogs(table.rows.length), paste } };
  }
  const isOneRow = table.rows.length === 1 && table.firstServer === firstServer && !/[\r\n]/.test(text.trim());
  return isOneRow ? null : paste;
}

const rejected = (form: LogEditorForm, problem: string): PastedLogs => ({
  form,
  problem,
  notes: [],
  alternative: null,
});

/** Adds servers if the table needs them. Several rows from S1 on are a new table, which starts at its own first index. */
function applyTable(form: LogEditorForm, table: ParsedLogTable): PastedLogs {
  const { rows, firstServer, notes } = table;
  const lastServer = firstServer + rows.length - 1;
  if (lastServer > DRAFT_SIZES.most) return rejected(form, logEditorText.tooManyRows(lastServer, DRAFT_SIZES.most));
  const firstIndex = table.firstIndex ?? (firstServer === 1 && rows.length > 1 ? 1 : form.firstIndex);
  const { draft, spare } = resizeForm(form, Math.max(form.draft.length, lastServer));
  const pasted = draft.map((row, i) => {
    const text = rows[i + 1 - firstServer];
    return text === undefined ? row : { ...row, text: tidy(text), isExample: false };
  });
  return { form: { draft: pasted, spare, firstIndex }, problem: '', notes, alternative: null };
}

/** Drops borders and padding. A text with a problem or a note stays as it is, so that the row can show the message. */
function tidy(text: string): string {
  const { log, problem, note } = parseLogs([text], { maxEntries: MAX_DRAFT_ENTRIES, firstIndex: 1 })[0]!;
  return problem === '' && note === '' ? formatLog(log) : text;
}
