import { useEffect, useId, useRef, useState } from 'react';
import { Button, ToggleGroup } from '../../kit/controls/index.ts';
import { formatClock } from '../../../narration/core/numbers.ts';
import { actions, type LinkStart, type ShareLink, useStore } from '../../store/index.ts';
import { markInitialFocus } from '../../kit/focus/initial-focus.ts';
import { isMac, useCopy } from '../../hooks/use-copy.ts';
import { DownloadFallback } from './ExportSection.tsx';
import type { ShareLinkState } from '../../hooks/use-share-link.ts';
import { linkTargetsIn } from './link-targets.ts';
import { shareText } from './text.ts';
import styles from './share.module.css';

/** Where it opens, which changes the link; and the link. */
export function LinkSection(props: {
  readonly opensAt: LinkStart;
  readonly onOpensAt: (opensAt: LinkStart) => void;
  readonly linked: ShareLinkState;
  readonly title: string;
}) {
  const { opensAt, onOpensAt, linked, title } = props;
  const { link, waits } = linked;
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const { copied: outcome, of, copy } = useCopy(field);
  const text = link?.link ?? '';
  // Another link is not the one that was copied.
  const copied = of === text ? outcome : 'no';
  return (
    <>
      <div className={styles.part}>
        <h3>{shareText.opensAt}</h3>
        <LinkTargetPicker opensAt={opensAt} onOpensAt={onOpensAt} />
      </div>
      <div className={styles.part}>
        <label htmlFor={id}>{shareText.link}</label>
        <div className={styles.line}>
          <input
            ref={field}
            id={id}
            className={styles.field}
            readOnly
            value={text}
            aria-busy={waits}
            aria-describedby={`${id}-note`}
            onFocus={(event) => event.currentTarget.select()}
          />
          <Button look="primary" ref={markInitialFocus} unavailable={text === ''} onClick={() => void copy(text)}>
            {copied === 'yes' ? shareText.copied : shareText.copyLink}
          </Button>
          {canSend() && (
            <Button unavailable={text === ''} onClick={() => void send(text, title)}>
              {shareText.send}
            </Button>
          )}
        </div>
        <p id={`${id}-note`} className={styles.note} data-problem={link?.tooLong || undefined}>
          {link ? shareText.inLink(link, opensAt) : waits ? shareText.making : shareText.noLink}
        </p>
        {link?.tooLong && <DownloadFallback />}
        <CopyFeedback copied={copied} />
      </div>
    </>
  );
}

/** What a link can open. */
export function LinkTargetPicker(props: {
  readonly opensAt: LinkStart;
  readonly onOpensAt: (opensAt: LinkStart) => void;
}) {
  const clock = formatClock(useStore((state) => state.clock));
  const places = useStore(linkTargetsIn);
  return (
    <ToggleGroup
      label={shareText.opensAt}
      className={styles.places}
      choices={places.map((value) => ({ value, label: shareText.places[value](clock) }))}
      value={props.opensAt}
      onChange={props.onOpensAt}
    />
  );
}

/** Where others find this page: part of the link, the code and the embed, and not always where it is for its reader. */
export function BaseUrlSection({
  link,
  onChanged,
}: {
  readonly link: ShareLink | null;
  readonly onChanged: () => void;
}) {
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  /** Null while it stands as it is. */
  const [draft, setDraft] = useState<string | null>(null);
  const [problem, setProblem] = useState('');
  const edits = draft !== null;
  useEffect(() => {
    if (edits) field.current?.select();
  }, [edits]);
  const keep = () => {
    const wrong = actions.setShareBaseUrl((draft ?? '').trim());
    setProblem(wrong);
    if (wrong !== '') return field.current?.focus();
    setDraft(null);
    onChanged();
  };
  const page = link ? link.link.slice(0, link.link.indexOf('#')) : actions.getShareBaseUrl();
  const onDisk = link?.link.startsWith('file:');
  const warning = link?.local && !edits ? (onDisk ? shareText.file : shareText.local(link.link)) : '';
  return (
    <form
      className={styles.part}
      onSubmit={(event) => {
        event.preventDefault();
        if (edits) keep();
        else setDraft(actions.getShareBaseUrl() || page);
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || !edits) return;
        // It ends the change, not the dialog around it.
        event.preventDefault();
        setDraft(null);
        setProblem('');
      }}
    >
      <label htmlFor={id}>{shareText.baseUrl}</label>
      <div className={styles.line}>
        <input
          ref={field}
          id={id}
          className={styles.field}
          inputMode="url"
          autoComplete="url"
          spellCheck={false}
          readOnly={!edits}
          value={draft ?? page}
          aria-invalid={problem !== ''}
          aria-describedby={`${id}-note`}
          onChange={(event) => {
            setDraft(event.currentTarget.value);
            setProblem('');
          }}
        />
        <Button type="submit">{edits ? shareText.save : shareText.change}</Button>
      </div>
      <p
        id={`${id}-note`}
        className={styles.note}
        data-problem={problem !== '' || warning !== '' || undefined}
        role={problem ? 'alert' : undefined}
      >
        {problem || warning || (edits ? shareText.baseUrlHelp : shareText.baseUrlNote)}
      </p>
    </form>
  );
}

/** What became of a copy: aloud, and for the eye where a hand is needed. */
export function CopyFeedback({ copied }: { readonly copied: ReturnType<typeof useCopy>['copied'] }) {
  return (
    <p role="status" className={copied === 'refused' ? styles.press : 'visually-hidden'}>
      {copied === 'refused' ? shareText.press(isMac()) : copied === 'yes' ? shareText.copied : ''}
    </p>
  );
}

const canSend = (): boolean => typeof navigator !== 'undefined' && 'share' in navigator;

/** The system's own way; who closes it has changed their mind, and nothing is wrong. */
async function send(url: string, title: string): Promise<void> {
  await navigator.share({ title, url }).catch(() => undefined);
}
