import { useEffect, useState } from 'react';
import type { DraftAnalysis } from './draft.ts';
import { analysisLines, logEditorText } from './text.ts';

/** Wall milliseconds without a key. */
const PAUSE = 1000;

/** The answer in one breath. */
export function analysisSummary({ answer, problems }: DraftAnalysis): string {
  if (answer === null) return problems.map(({ text }) => text).join(' ');
  const { electable, stretches } = answer;
  const fates = analysisLines(stretches).map(
    (stretch) => `${logEditorText.fate[stretch.fate]}: ${logEditorText.about(stretch)}`,
  );
  return [
    `${logEditorText.winners(electable)}.`,
    logEditorText.when(electable),
    logEditorText.votes(electable),
    ...fates,
  ]
    .filter(Boolean)
    .join(' ');
}

/** Says each new answer once nobody has typed for a second; what stood there from the start is there to be read. */
export function AnalysisAnnouncement({ text }: { readonly text: string }) {
  const [said, setSaid] = useState('');
  const [first] = useState(text);
  useEffect(() => {
    if (text === first && said === '') return;
    const timer = setTimeout(() => setSaid(text), PAUSE);
    return () => clearTimeout(timer);
  }, [text, first, said]);
  return (
    <p role="status" className="visually-hidden">
      {said}
    </p>
  );
}
