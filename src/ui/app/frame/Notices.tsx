/** Sentences of the page itself, beside what its views say. */
import { useEffect, useState } from 'react';
import { Button, IconButton, icons } from '../../kit/controls/index.ts';
import { actions, useStore, type Notice } from '../../store/index.ts';
import { modeLineText, type KeyboardMode } from '../keyboard/modes.ts';
import styles from './Notices.module.css';
import { appText } from '../text.ts';

/** What concerns the whole run stands under the headline until it is answered; it stops nothing. */
export function NoticeBars() {
  const continuable = useStore((state) => state.previousRun);
  const stopped = useStore((state) => state.phase === 'stopped');
  const presenting = useStore((state) => state.presenting);
  if (stopped) return <Stopped />;
  if (!continuable || presenting) return null;
  return (
    <section className={styles.bar} data-bar="" aria-label={appText.continueRegion}>
      <p>{appText.continueOffer(continuable.at, continuable.commands, continuable.notes ?? 0)}</p>
      <Button look="primary" onClick={actions.continuePreviousRun}>
        {appText.continueRun}
      </Button>
      <Button onClick={actions.discardPreviousRun}>{appText.startNew}</Button>
    </section>
  );
}

function Stopped() {
  return (
    <section className={styles.bar} data-bar="" role="alert">
      <p>{appText.stopped(useStore((state) => state.clock))}</p>
      <Button look="primary" onClick={actions.restartWorker}>
        {appText.restart}
      </Button>
    </section>
  );
}

/** Says what a key waits for, or why it did nothing. */
export function KeyboardModeLine({ mode }: { readonly mode: KeyboardMode }) {
  return (
    <p role="status" className={styles.line}>
      {modeLineText(mode)}
    </p>
  );
}

/** Milliseconds for which a sentence that asks for nothing stands, unless the reader is at it. */
const READING = 8000;

/**
 * Sentences that belong to no place on the page: over the foot of the stage, and problems under the headline like a bar.
 * `passing`: where there is no room for them, all of them go by themselves.
 */
export function Notices({ passing = false }: { readonly passing?: boolean }) {
  const notices = useStore((state) => state.notices);
  return (
    <ul className={styles.notices} aria-label={appText.notices} aria-live="polite">
      {notices.map((notice) => (
        <NoticeItem key={notice.id} notice={notice} passing={passing} />
      ))}
    </ul>
  );
}

function NoticeItem({
  notice: { id, tone, text, button },
  passing,
}: {
  readonly notice: Notice;
  readonly passing: boolean;
}) {
  const [held, setHeld] = useState(false);
  useEffect(() => {
    if (((tone === 'problem' || button) && !passing) || held) return undefined;
    const timer = window.setTimeout(() => actions.dismissNotice(id), READING);
    return () => clearTimeout(timer);
  }, [id, tone, button, held, passing]);
  return (
    <li
      data-tone={tone}
      data-act={button ? '' : undefined}
      onPointerEnter={() => setHeld(true)}
      onPointerLeave={() => setHeld(false)}
      onFocus={() => setHeld(true)}
      onBlur={() => setHeld(false)}
    >
      <p>{text}</p>
      {button && <Button onClick={button.run}>{button.label}</Button>}
      <IconButton
        label={`${appText.dismiss}: ${text}`}
        tip={appText.dismiss}
        look="quiet"
        onClick={() => actions.dismissNotice(id)}
      >
        <icons.Cross />
      </IconButton>
    </li>
  );
}

/** What is said aloud: the run politely, a broken property or lost work at once (design §5.4). */
export function LiveRegions() {
  return (
    <div className={styles.spoken}>
      <p role="status" className="visually-hidden">
        {useStore((state) => state.announcements.polite)}
      </p>
      <p role="alert" className="visually-hidden">
        {useStore((state) => state.announcements.alert)}
      </p>
    </div>
  );
}
