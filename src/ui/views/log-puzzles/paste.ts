/** Applies a pasted table of logs to the log editor's form, which has one row for each server. */
import { formatLog, type ParsedLogTable, parseLogs, parseLogTable } from '#narration/log-text.ts';
import { MAX_PUZZLE_ENTRIES } from '#formats/assignment/puzzle.ts';
import { MAX_FORM_SERVERS } from '#formats/cluster-sizes.ts';
import { type LogEditorForm, resizeForm } from './draft.ts';
import { logEditorText } from './text.ts';

export interface PastedLogs {
  /** The updated form, or the original form if the text was rejected. */
  readonly form: LogEditorForm;
  /** The reason that the text was rejected, or '' if it was accepted. */
  readonly problem: string;
  /** Notes on how the text was interpreted. */
  readonly notes: readonly string[];
  /** Another interpretation of ambiguous text, which the user can choose instead. */
  readonly alternative: { readonly label: string; readonly paste: PastedLogs } | null;
}

/**
 * Applies pasted text to the form, or returns null if the text field should insert the text itself. `rowIndex` is the
 * zero-based index of the focused row, and `replacesField` is true if all of that row's text is selected.
 */
export function pasteLogs(
  form: LogEditorForm,
  rowIndex: number,
  text: string,
  replacesField: boolean,
): PastedLogs | null {
  const firstServer = rowIndex + 1;
  const parsed = parseLogTable(text, { firstServer });
  if (!parsed.ok) return rejected(form, parsed.problem);
  const { table } = parsed;
  const paste = applyTable(form, table);
  if (table.ambiguity === 'indexRow') {
    // The first row was read as a log, but it could be a header of log indexes, such as "1 2 3".
    const parsedWithHeader = parseLogTable(text, { firstServer, hasIndexRow: true });
    const headerPaste = parsedWithHeader.ok
      ? applyTable(form, parsedWithHeader.table)
      : rejected(form, parsedWithHeader.problem);
    // A table with one row too many was rejected, but it may fit if its first row is a header.
    const notes = paste.problem === '' ? [...paste.notes, logEditorText.maybeIndexRow(firstServer)] : [];
    return { ...paste, notes, alternative: { label: logEditorText.useAsIndexRow, paste: headerPaste } };
  }
  if (table.ambiguity === 'singleLog') {
    // A line such as "1, 1, 2" could be several logs or one. A field holds one log, so prefer that interpretation.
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

/** Fills in the rows, adding servers if needed. A table of several rows from S1 on also resets the first index. */
function applyTable(form: LogEditorForm, table: ParsedLogTable): PastedLogs {
  const { rows, firstServer, notes } = table;
  const lastServer = firstServer + rows.length - 1;
  if (lastServer > MAX_FORM_SERVERS) return rejected(form, logEditorText.tooManyRows(lastServer, MAX_FORM_SERVERS));
  const firstIndex = table.firstIndex ?? (firstServer === 1 && rows.length > 1 ? 1 : form.firstIndex);
  const { draft, removedRows } = resizeForm(form, Math.max(form.draft.length, lastServer));
  const pastedRows = draft.map((row, i) => {
    const text = rows[i + 1 - firstServer];
    return text === undefined ? row : { ...row, text: normalizeLogText(text), isUneditedExample: false };
  });
  return { form: { draft: pastedRows, removedRows, firstIndex }, problem: '', notes, alternative: null };
}

/**
 * Removes table borders and padding. Text with a problem or a note is left unchanged, so that its row can show the
 * message.
 */
function normalizeLogText(text: string): string {
  const { log, problem, note } = parseLogs([text], { maxEntries: MAX_PUZZLE_ENTRIES, firstIndex: 1 })[0]!;
  return problem === '' && note === '' ? formatLog(log) : text;
}
