/** Tells verbs, fields, captions and comments apart, by the rules of the notation's own reader. */
import type { Range, Text } from '@codemirror/state';
import { Decoration, type DecorationSet, type EditorView, ViewPlugin } from '@codemirror/view';
import { findSourceLines } from '#formats/scenario/notation/source/source-lines.ts';
import { marginOf } from '#formats/scenario/notation/source/tokens.ts';

type Part = readonly [kind: 'verb' | 'field' | 'caption' | 'comment', from: number, to: number];

export const isJson = (doc: Text): boolean => /^\s*[{[/]/.test(doc.sliceString(0, 200));

export function partsOfLine(raw: string): readonly Part[] {
  const start = marginOf(raw).length;
  if (raw[start] === '|') return [['caption', start, raw.length]];
  const lines = findSourceLines(raw);
  const line = 'problem' in lines ? undefined : lines[0];
  if (line === undefined) return [['comment', start, raw.length]];
  if (line.field !== undefined) return [['field', start, raw.indexOf(':') + 1]];
  const verb = /^(final check|time out|step down|[\p{L}\d]+(?:[-_.][\p{L}\d]+)*)/iu.exec(raw.slice(start))?.[0] ?? '';
  const rest: Part = line.text
    ? ['caption', raw.lastIndexOf(line.text), raw.length]
    : ['comment', line.code.length, raw.length];
  return [['verb', start, start + verb.length], rest];
}

const keysOfJsonLine = (raw: string): readonly Part[] =>
  Array.from(raw.matchAll(/"\w+"(?=\s*:)/g), ({ 0: key, index }) => ['field', index, index + key.length]);

function highlight({ state: { doc }, viewport }: EditorView): DecorationSet {
  const findParts = isJson(doc) ? keysOfJsonLine : partsOfLine;
  const marks: Range<Decoration>[] = [];
  for (let number = doc.lineAt(viewport.from).number; number <= doc.lineAt(viewport.to).number; number++) {
    const line = doc.line(number);
    for (const [kind, from, to] of findParts(line.text))
      if (from < to) marks.push(Decoration.mark({ class: kind }).range(line.from + from, line.from + to));
  }
  return Decoration.set(marks, true);
}

export const highlighting = ViewPlugin.define(
  (view) => ({
    marks: highlight(view),
    update({ docChanged, viewportChanged }) {
      if (docChanged || viewportChanged) this.marks = highlight(view);
    },
  }),
  { decorations: ({ marks }) => marks },
);
