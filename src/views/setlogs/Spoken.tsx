import { useEffect, useState } from 'react';
import type { Judgement } from './draft.ts';
import { lines, words } from './words.ts';

/** Wall milliseconds without a key. */
const PAUSE = 1000;

/** The answer in one breath. */
export function spokenOf({ answer, problems }: Judgement): string {
  if (answer === null) return problems.map(({ text }) => text).join(' ');
  const { electable, stretches } = answer;
  const fates = lines(stretches).map((stretch) => `${words.fate[stretch.fate]}: ${words.about(stretch)}`);
  return [`${words.winners(electable)}.`, words.when(electable), words.votes(electable), ...fates]
    .filter(Boolean)
    .join(' ');
}

/** Says each new answer once nobody has typed for a second; what stood there from the start is there to be read. */
export function Spoken({ text }: { readonly text: string }) {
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
