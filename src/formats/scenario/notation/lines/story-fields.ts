/** Reads the lines such as `title:` and `question:` into the fields of a file or of its steps. */
import { isFigureSetting } from '../../figure-setting.ts';
import { readShowNames } from './show-lines.ts';
import type { SourceLine } from '../source/source-lines.ts';

/** A step as a file has it. */
export interface DraftStep {
  readonly fields: Record<string, unknown>;
  readonly line: SourceLine;
  /** The lines of the fields that have a line of their own, by the field's path within the step. */
  readonly fieldLines: Map<string, SourceLine>;
  /** See `ScenarioStep`. A file has no such field. */
  appendCount?: number;
}

export const draftStep = (line: SourceLine, fields: Record<string, unknown>): DraftStep => ({
  fields,
  line,
  fieldLines: new Map(),
});

interface DraftQuestion {
  readonly answers: Record<string, unknown>[];
  until?: string;
}

/** Returns '' or the line's problem. */
export function addStoryField(file: Record<string, unknown>, { field, text }: SourceLine): string {
  if (field === 'task' || field === 'section') file[`${field}s`] = [...((file[`${field}s`] ?? []) as string[]), text];
  else if (Object.hasOwn(file, field!)) return `“${field}” is set twice.`;
  else if (text !== '') file[field!] = text;
  return '';
}

/** Returns '' or the line's problem. */
export function addFigureField(file: Record<string, unknown>, { tokens, text }: SourceLine): string {
  if ('figure' in file) return '“figure” is set twice.';
  const setting = tokens.map(({ word }) => word).join(' ');
  if (text !== '' || !isFigureSetting(setting))
    return 'After “figure:”, write “sequence”, “panels”, “pair” or “film”. “panels” can be followed by “row”, “grid” or “column”.';
  file['figure'] = setting;
  return '';
}

/** Adds the line's names to those of the file or of a step. Returns '' or the line's problem. */
export function addShowField({ fields, fieldLines }: Omit<DraftStep, 'line'>, line: SourceLine): string {
  const names = readShowNames(line.tokens);
  if (line.text !== '') return '“show” can’t have a caption. Start a comment with “#”.';
  if (names.length === 0) return 'After “show:”, name what the figure should show, as in “show: C1, x, logs”.';
  const earlier = (fields['show'] ?? []) as readonly string[];
  if (earlier.length === 0) fieldLines.set('show', line);
  for (const i of names.keys()) fieldLines.set(`show.${earlier.length + i}`, line);
  fields['show'] = [...earlier, ...names];
  return '';
}

/** Adds the field to the last of `steps` that is not a check, or to a new step. Returns '' or the line's problem. */
export function addStepField(steps: DraftStep[], line: SourceLine): string {
  const { field, text } = line;
  let step = steps.findLast(({ fields }) => !('expect' in fields));
  const set = (name: string, value: unknown): string => {
    const isTaken = step !== undefined && (name in step.fields || (name === 'note' && 'ask' in step.fields));
    if (isTaken && name !== 'note' && name !== 'ask' && name !== 'label')
      return `“${field}” is set twice for this step.`;
    if (step === undefined || isTaken) steps.push((step = draftStep(line, {})));
    step.fields[name] = value;
    step.fieldLines.set(name, line);
    return '';
  };
  if (field === undefined) return set('panel', false);
  if (field === 'panel') return text === '' ? set('panel', true) : set('note', text);
  if (text === '') return `“${field}” needs its text after a colon.`;
  if (field === 'question') return set('ask', { question: text, answers: [] });
  if (field === 'focus') return set('focus', parseFocus(text));
  if (field === 'headline' || field === 'shorten' || field === 'label') return set(field, text);

  const question = step?.fields['ask'] as DraftQuestion | undefined;
  if (question === undefined)
    return `“${field}” belongs to a question. Put a line such as “question: Who wins?” before it.`;
  const { answers } = question;
  if (field === 'until') question.until = text;
  else if (field !== 'because') answers.push({ text, ...(field === 'right' && { right: true }) });
  else if (answers.length === 0 || 'because' in answers.at(-1)!)
    return '“because” explains one answer. Put a “right” or a “wrong” line before it.';
  else answers.at(-1)!['because'] = text;
  step!.fieldLines.set(
    field === 'until' ? 'ask.until' : `ask.answers.${answers.length - 1}${field === 'because' ? '.because' : ''}`,
    line,
  );
  return '';
}

/** Returns '' if the step has no question, or a complete one. */
export function questionProblem({ fields }: DraftStep): string {
  const answers = (fields['ask'] as DraftQuestion | undefined)?.answers;
  const isComplete = answers === undefined || (answers.length >= 2 && answers.some((answer) => answer['right']));
  return isComplete
    ? ''
    : 'A question needs two answers or more, and one must be right. Add lines such as “right: Yes” and “wrong: No”.';
}

/** The views, or the JSON of a whole focus. The schema reports text that is neither. */
function parseFocus(text: string): unknown {
  if (!text.startsWith('{')) return { views: text.split(/[\s,]+/).filter((view) => view !== 'and') };
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
