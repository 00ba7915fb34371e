import { type KeyboardEvent, type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { Button, recoverFocus, IconButton, icons } from '../../kit/controls/index.ts';
import { actions } from '../../store/index.ts';
import headline from '../headline/Headline.module.css';
import { HeadlineSentences, Logo } from '../headline/HeadlineText.tsx';
import { isMac } from '../../hooks/use-copy.ts';
import { pageText } from './text.ts';
import styles from './OverlayPage.module.css';

const toRun = () => actions.setPage('run');
const toSearch = () => actions.openDialog('search');

/** A page over the run, which is kept as it is: a headline, what the page shows, and Escape leads back (design §7a). */
export function OverlayPage(props: {
  readonly title: string;
  readonly sentence: string;
  /** Other pages, beside the way back. */
  readonly navigation?: ReactNode;
  /** True where Escape had something to stop, so that the page stays. It must not change. */
  readonly onEscape?: () => boolean;
  readonly children: ReactNode;
}) {
  const { title, sentence, navigation, onEscape, children } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const element = dialog.current!;
    element.showModal();
    // A key that finds the focus nowhere belongs to what lies on top, never to what is hidden.
    const listen = (event: globalThis.KeyboardEvent) => {
      if (event.target instanceof Element && event.target.closest('dialog, [popover]')) return;
      event.stopPropagation();
      if (event.key === 'Escape' && onEscape?.()) event.preventDefault();
      element.focus();
    };
    window.addEventListener('keydown', listen, true);
    return () => {
      window.removeEventListener('keydown', listen, true);
      element.close();
      recoverFocus();
    };
  }, [onEscape]);
  const onKeyDown = (event: KeyboardEvent) => {
    // Escape is the dialog's; whoever has another use for it has stopped it. Keys of the run below mean nothing here.
    event.stopPropagation();
    // On a Mac, Ctrl + K is the text field's own.
    const isSearch = event.key.toLowerCase() === 'k' && (isMac() ? event.metaKey : event.ctrlKey) && !event.altKey;
    if (event.key !== 'Escape' && !isSearch) return;
    event.preventDefault();
    if (isSearch) toSearch();
    else if (!onEscape?.()) toRun();
  };
  return (
    <dialog
      ref={dialog}
      className={styles.page}
      aria-label={title}
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onClose={({ currentTarget }) => !currentTarget.open && toRun()}
    >
      <header className={headline.headline}>
        <span className={headline.mark}>
          <Logo />
        </span>
        <HeadlineSentences text={title} support={sentence} />
        <div className={headline.navigation}>
          <IconButton label={pageText.searchAll} tip={pageText.searchTip(isMac())} look="headline" onClick={toSearch}>
            <icons.Search />
          </IconButton>
          {navigation}
          <Button look="headline" className={headline.strong} onClick={toRun} aria-label={pageText.back}>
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

/** What was asked for once it is there: undefined until then, null when it did not come. `ask` must not change. */
export function useLoaded<Answer>(
  ask: () => Promise<Answer>,
): readonly [answer: Answer | null | undefined, again: () => void] {
  const [answer, setAnswer] = useState<Answer | null | undefined>(undefined);
  const again = useCallback(() => {
    ask().then(setAnswer, () => setAnswer(null));
  }, [ask]);
  useEffect(again, [again]);
  return [answer, again];
}

/** While a page waits for its content, and when that did not come. */
export function PageLoadStatus(props: {
  readonly text: string;
  readonly failed: boolean;
  readonly onAgain: () => void;
}) {
  return (
    <div className={styles.waiting} role="status">
      <p>{props.text}</p>
      {props.failed && <Button onClick={props.onAgain}>{pageText.again}</Button>}
    </div>
  );
}
