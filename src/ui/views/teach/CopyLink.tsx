import { useRef } from 'react';
import { Button } from '../../kit/controls/index.ts';
import { actions } from '../../store/index.ts';
import { isMac, manualCopyHint, useCopy } from '../../hooks/use-copy.ts';
import { teachText } from './text.ts';
import styles from './InstructorNotes.module.css';

/**
 * A button that copies a link with the given URL fragment. If the clipboard is unavailable, the link appears in a
 * selected text field instead.
 */
export function CopyLink({ fragment, accessibleName }: { readonly fragment: string; readonly accessibleName: string }) {
  const field = useRef<HTMLInputElement>(null);
  const { copyStatus, copy } = useCopy(field);
  const link = `${actions.getShareBaseUrl()}#${fragment}`;
  const copyFailed = copyStatus === 'blocked';
  return (
    <>
      <Button onClick={() => void copy(link)}>{teachText.copyLink}</Button>
      <p role="status">
        {copyStatus === 'copied' && teachText.copied}
        {copyFailed && manualCopyHint(isMac())}
      </p>
      <input
        ref={field}
        className={copyFailed ? styles.link : 'visually-hidden'}
        tabIndex={copyFailed ? 0 : -1}
        readOnly
        value={link}
        aria-label={accessibleName}
        aria-hidden={!copyFailed}
      />
    </>
  );
}
