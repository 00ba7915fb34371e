import { type KeyboardEvent, type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { Button, recoverFocus, IconButton, icons } from '../../kit/controls/index.ts';
import { actions } from '../../store/index.ts';
import headlineStyles from '../headline/Headline.module.css';
import { HeadlineSentences, Logo } from '../headline/HeadlineText.tsx';
import { isMac } from '../../hooks/use-copy.ts';
import { pageText } from './text.ts';
import styles from './OverlayPage.module.css';

const backToRun = () => actions.setPage('run');
const openSearch = () => actions.openDialog('search');

/** A full-screen page with its own headline. It covers the run without changing it, and Escape returns to the run. */
export function OverlayPage(props: {
  readonly title: string;
  readonly subtitle: string;
  /** Links to other pages, shown next to the back button. */
  readonly navigation?: ReactNode;
  /** Returns true if it handled Escape, in which case the page stays open. The function's identity must be stable. */
  readonly onEscape?: () => boolean;
  readonly children: ReactNode;
}) {
  const { title, subtitle, navigation, onEscape, children } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const element = dialog.current!;
    element.showModal();
    // If no dialog or popover has the focus, keep the key away from the hidden run and move the focus to this page.
    const captureStrayKey = (event: globalThis.KeyboardEvent) => {
      if (event.target instanceof Element && event.target.closest('dialog, [popover]')) return;
      event.stopPropagation();
      if (event.key === 'Escape' && onEscape?.()) event.preventDefault();
      element.focus();
    };
    window.addEventListener('keydown', captureStrayKey, true);
    return () => {
      window.removeEventListener('keydown', captureStrayKey, true);
      element.close();
      recoverFocus();
    };
  }, [onEscape]);
  const onKeyDown = (event: KeyboardEvent) => {
    // The run's shortcuts don't apply on this page. A child that needs Escape for itself has already stopped the event.
    event.stopPropagation();
    // On a Mac, Ctrl + K is a text editing shortcut.
    const isSearch = event.key.toLowerCase() === 'k' && (isMac() ? event.metaKey : event.ctrlKey) && !event.altKey;
    if (event.key !== 'Escape' && !isSearch) return;
    event.preventDefault();
    if (isSearch) openSearch();
    else if (!onEscape?.()) backToRun();
  };
  return (
    <dialog
      ref={dialog}
      className={styles.page}
      aria-label={title}
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onClose={({ currentTarget }) => !currentTarget.open && backToRun()}
    >
      <header className={headlineStyles.headline}>
        <span className={headlineStyles.mark}>
          <Logo />
        </span>
        <HeadlineSentences text={title} detail={subtitle} />
        <div className={headlineStyles.navigation}>
          <IconButton
            label={pageText.searchAll}
            tooltip={pageText.searchTooltip(isMac())}
            variant="headline"
            onClick={openSearch}
          >
            <icons.Search />
          </IconButton>
          {navigation}
          <Button variant="headline" className={headlineStyles.strong} onClick={backToRun} aria-label={pageText.back}>
            <span className={styles.long}>{pageText.back}</span>
            <span className={styles.short}>{pageText.backShort}</span>
            <kbd className={styles.key}>Esc</kbd>
          </Button>
        </div>
      </header>
      {children}
    </dialog>
  );
}

/**
 * Calls `load` and returns its result, along with a function that retries. The result is undefined while loading, and
 * null if loading failed. The identity of `load` must be stable.
 */
export function useAsyncResult<Result>(
  load: () => Promise<Result>,
): readonly [result: Result | null | undefined, retry: () => void] {
  const [result, setResult] = useState<Result | null | undefined>(undefined);
  const retry = useCallback(() => {
    load().then(setResult, () => setResult(null));
  }, [load]);
  useEffect(retry, [retry]);
  return [result, retry];
}

/** The message that a page shows while its content loads, with a retry button if loading failed. */
export function PageLoadStatus(props: {
  readonly text: string;
  readonly failed: boolean;
  readonly onRetry: () => void;
}) {
  return (
    <div className={styles.waiting} role="status">
      <p>{props.text}</p>
      {props.failed && <Button onClick={props.onRetry}>{pageText.retry}</Button>}
    </div>
  );
}
