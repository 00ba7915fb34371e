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
export function DescriptionItem({ term, text }: { readonly term: string; readonly text: string }) {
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
      <Button onClick={() => void copy(link)}>{pageText.copyLink}</Button>
      <p role="status" className={styles.status}>
        {copyStatus === 'copied' && pageText.copied}
        {copyFailed && pageText.copyManually(isMac())}
      </p>
      <input
        ref={field}
        className={cx(styles.link, !copyFailed && 'visually-hidden')}
        tabIndex={copyFailed ? 0 : -1}
        readOnly
        value={link}
        aria-label={accessibleName}
        aria-hidden={!copyFailed}
      />
    </>
  );
}

/**
 * A collapsible note for teachers. The user's choice to expand or collapse it carries over to other notes. A note that
 * gives away answers should not be open by default.
 */
export function TeacherNote({
  text,
  isOpenByDefault = true,
}: {
  readonly text: string;
  readonly isOpenByDefault?: boolean;
}) {
  return (
    <details
      className={styles.note}
      open={isOpenByDefault ? readPreference('teachersNote') !== 'folded' : readPreference('teachersNote') === 'open'}
      onToggle={(event) => savePreference('teachersNote', event.currentTarget.open ? 'open' : 'folded')}
    >
      <summary>{pageText.teacherNoteTitle}</summary>
      <p>
        <SubscriptText text={text} />
      </p>
    </details>
  );
}
