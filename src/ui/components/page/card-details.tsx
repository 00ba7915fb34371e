/** What an opened card is made of. */
import { useRef } from 'react';
import { Button, cx } from '../../kit/controls/index.ts';
import { actions } from '../../store/index.ts';
import { readPreference, savePreference } from '../preferences.ts';
import { isMac, useCopy } from '../../hooks/use-copy.ts';
import { SubscriptText } from '../text/SubscriptText.tsx';
import { pageText } from './text.ts';
import styles from './card-details.module.css';

/** A term of a list and what is said of it. */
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

/** A readable link, by what stands behind its `#`; where the clipboard refuses, the link itself, selected. */
export function CopyLink({ to, name }: { readonly to: string; readonly name: string }) {
  const field = useRef<HTMLInputElement>(null);
  const { copied, copy } = useCopy(field);
  const link = `${actions.getShareBaseUrl()}#${to}`;
  const refused = copied === 'refused';
  return (
    <>
      <Button onClick={() => void copy(link)}>{pageText.copyLink}</Button>
      <p role="status" className={styles.said}>
        {copied === 'yes' && pageText.copied}
        {refused && pageText.copyByHand(isMac())}
      </p>
      <input
        ref={field}
        className={cx(styles.link, !refused && 'visually-hidden')}
        tabIndex={refused ? 0 : -1}
        readOnly
        value={link}
        aria-label={name}
        aria-hidden={!refused}
      />
    </>
  );
}

/**
 * For whoever teaches it. A reader who folds it finds the next one folded too. `shown`: open for whoever has neither
 * opened nor folded one, so not where it would tell a student the answers.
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
