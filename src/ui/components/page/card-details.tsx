/** Components for the details of a selected card. */
import { useRef } from 'react';
import { Button, cx } from '../../kit/controls/index.ts';
import { actions } from '../../store/index.ts';
import { readPreference, savePreference } from '../preferences.ts';
import { isMac, useCopy } from '../../hooks/use-copy.ts';
import { SubscriptText } from '../text/SubscriptText.tsx';
import { pageText } from './text.ts';
import styles from './card-details.module.css';

/** One term of a description list, with its description. */
export function Fact({ term, text }: { readonly term: string; readonly text: string }) {
  return (
    <>
      <dt>{term}</dt>
      <dd>
        <SubscriptText text={text} />
      </dd>
    </>
  );
}

/**
 * A button that copies a link whose fragment is `to`. If the clipboard is unavailable, the link appears in a selected
 * text field instead.
 */
export function CopyLink({ to, name }: { readonly to: string; readonly name: string }) {
  const field = useRef<HTMLInputElement>(null);
  // The status is `yes` after a successful copy, and `refused` if the browser blocked it.
  const { copied: copyStatus, copy } = useCopy(field);
  const link = `${actions.getShareBaseUrl()}#${to}`;
  const copyFailed = copyStatus === 'refused';
  return (
    <>
      <Button onClick={() => void copy(link)}>{pageText.copyLink}</Button>
      <p role="status" className={styles.status}>
        {copyStatus === 'yes' && pageText.copied}
        {copyFailed && pageText.copyManually(isMac())}
      </p>
      <input
        ref={field}
        className={cx(styles.link, !copyFailed && 'visually-hidden')}
        tabIndex={copyFailed ? 0 : -1}
        readOnly
        value={link}
        aria-label={name}
        aria-hidden={!copyFailed}
      />
    </>
  );
}

/**
 * A collapsible note for teachers. The user's choice to expand or collapse it carries over to other notes. `shown` sets
 * whether it is expanded by default, so pass false if the note gives away answers.
 */
export function TeacherNote({ text, shown = true }: { readonly text: string; readonly shown?: boolean }) {
  return (
    <details
      className={styles.note}
      open={shown ? readPreference('teachersNote') !== 'folded' : readPreference('teachersNote') === 'open'}
      onToggle={(event) => savePreference('teachersNote', event.currentTarget.open ? 'open' : 'folded')}
    >
      <summary>{pageText.teacher}</summary>
      <p>
        <SubscriptText text={text} />
      </p>
    </details>
  );
}
