import { useEffect, useState } from 'react';
import type { DraftAnalysis } from './draft.ts';
import { analysisLines, logEditorText } from './text.ts';

/** The analysis is announced after this many milliseconds without typing. */
const ANNOUNCE_DELAY_MS = 1000;

/** Returns the whole analysis as one paragraph, for screen readers. */
export function analysisSummary({ answer, problems }: DraftAnalysis): string {
  if (answer === null) return problems.map(({ text }) => text).join(' ');
  const { electable: electability, ranges } = answer;
  // A range's `fate` says whether its entries are safe, may be lost, or will be deleted.
  const safetyLines = analysisLines(ranges).map(
    (range) => `${logEditorText.fate[range.fate]}: ${logEditorText.describeRange(range)}`,
  );
  return [
    `${logEditorText.winners(electability)}.`,
    logEditorText.when(electability),
    logEditorText.votes(electability),
    ...safetyLines,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Announces each new analysis once the user stops typing. The initial analysis is not announced. */
export function AnalysisAnnouncement({ text }: { readonly text: string }) {
  const [announcedText, setAnnouncedText] = useState('');
  const [initialText] = useState(text);
  useEffect(() => {
    if (text === initialText && announcedText === '') return;
    const timer = setTimeout(() => setAnnouncedText(text), ANNOUNCE_DELAY_MS);
    return () => clearTimeout(timer);
  }, [text, initialText, announcedText]);
  return (
    <p role="status" className="visually-hidden">
      {announcedText}
    </p>
  );
}
