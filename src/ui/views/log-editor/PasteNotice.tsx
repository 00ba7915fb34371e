import { useEffect, useRef } from 'react';
import { Button } from '../../kit/controls/index.ts';
import type { PastedLogs } from './paste.ts';
import { logEditorText } from './text.ts';
import styles from './LogEditor.module.css';

interface Props {
  /** The last change, if it was a paste. */
  readonly paste: PastedLogs | null;
  readonly onChoose: (alternative: PastedLogs) => void;
}

/** Says how pasted text was read or why it was rejected, and offers the other reading of ambiguous text. */
export function PasteNotice({ paste, onChoose }: Props) {
  const text = paste?.problem ? logEditorText.notPasted(paste.problem) : (paste?.notes.join(' ') ?? '');
  const alternative = paste?.alternative;
  const element = useRef<HTMLDivElement>(null);
  // The paste may have been in a row further down.
  useEffect(() => {
    if (text !== '') element.current!.scrollIntoView({ block: 'nearest' });
  }, [text]);
  return (
    <div ref={element} className={styles.pasteNotice} aria-live="polite">
      {text !== '' && (
        <p className={styles.notice}>
          {text}
          {alternative && <Button onClick={() => onChoose(alternative.paste)}>{alternative.label}</Button>}
        </p>
      )}
    </div>
  );
}
